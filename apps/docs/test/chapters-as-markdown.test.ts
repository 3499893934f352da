// docs/raft.md and its translation are generated from the stories. `vitest run -u` writes them.
import { expect, test } from "vitest";
import { chaptersAsMarkdown } from "../src/learn/markdown.ts";
import { picturesIn } from "../src/learn/pictures.ts";
import { svgOf } from "../src/learn/svg.ts";
import { filesIn, readText } from "../src/site/repository.ts";

test("docs/raft.md has the text of the stories", async () => {
  await expect(chaptersAsMarkdown("en")).toMatchFileSnapshot("../../../docs/raft.md");
});

test("docs/raft.zh-CN.md has the Chinese text of the stories", async () => {
  // `pnpm stamp-translations` writes this last line.
  const stamp = /<!-- translates .* -->/.exec(readText("docs/raft.zh-CN.md"))?.[0];
  const translation = `${chaptersAsMarkdown("zh-cn")}\n${stamp}\n`;
  await expect(translation).toMatchFileSnapshot("../../../docs/raft.zh-CN.md");
});

const pictures = [...picturesIn("en"), ...picturesIn("zh-cn")];

test.for(pictures)("$path shows its step", async ({ path, moment }) => {
  await expect(svgOf(moment)).toMatchFileSnapshot(`../../../${path}`);
});

test("each picture belongs to exactly one step", () => {
  const paths = pictures.map(({ path }) => path);
  expect(filesIn("docs/raft-pictures").toSorted()).toEqual(paths.toSorted());
});
