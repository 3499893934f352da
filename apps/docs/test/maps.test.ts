// Every copy of the map has the parts of the home page, which `home.test.ts` keeps complete.
import { expect, test } from "vitest";
import { layers } from "../src/home/layers.ts";
import { readText } from "../src/site/repository.ts";

test.each(["ARCHITECTURE.md", "packages/README.md"])(
  "%s links each package in its group's row",
  (file) => {
    const lines = readText(file).split("\n");
    for (const layer of layers) {
      const [title] = layer.en;
      const row = lines.find((line) => line.startsWith(`| ${title} |`));
      expect(row?.match(/(?<=\[`)[^`]+/g)).toEqual(layer.names);
    }
  },
);

test("the picture shows each package", () => {
  const picture = readText("docs/packages.svg");
  const names = layers.flatMap((layer) => layer.names);
  expect(names.filter((name) => !picture.includes(`>${name}<`))).toEqual([]);
});

test("packages/README.md gives the purpose of each package", () => {
  const [, purposes] = readText("packages/README.md").split("## What each package does");
  expect(purposes?.match(/(?<=\[`)[^`]+/g)).toEqual(layers.flatMap((layer) => layer.names));
});
