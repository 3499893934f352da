// The home page follows its sources: the packages, the published figures and the README.
import { expect, test } from "vitest";
import { compare, shownComparisons } from "../src/home/comparisons.ts";
import { layers, withoutScope } from "../src/home/layers.ts";
import { excerptOf } from "../src/home/excerpts.ts";
import { publishedPackages } from "../src/reference/packages.ts";

test("each published package is in one layer", () => {
  const published = publishedPackages().map(({ name }) => withoutScope(name));
  expect(layers.flatMap(({ names }) => names).toSorted()).toEqual(published.toSorted());
});

test.each([
  ["win", true],
  ["loss", false],
  ["tie", false],
] as const)("a %s counts as ahead: %s", (outcome, isAhead) => {
  const other = { label: "etcd", value: 100, isOtherSystem: true };
  const figure = { title: "Latency", unit: "ms", isRate: false, value: 100, other, outcome };
  expect(compare(figure)).toMatchObject({ isAhead, isTie: outcome === "tie" });
});

test("the shown benchmarks include some that Quorate loses", () => {
  expect(shownComparisons().map(({ isAhead }) => isAhead)).toContain(false);
});

test.each(["en", "zh-cn"] as const)(
  "the FAQ and the README supply their sections: %s",
  (locale) => {
    const { rows } = excerptOf("docs/faq.md", "Is it for me?", locale);
    expect(rows).toContainEqual([expect.any(String), expect.stringContaining("etcd")]);
    expect(excerptOf("README.md", "Try it", locale).commands[0]).toMatch(/ demo --once$/);
  },
);
