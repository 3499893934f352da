// docs/raft.md and its translation are generated from the stories. `vitest run -u` writes them.
import { expect, test } from "vitest";
import { chaptersAsMarkdown } from "../src/learn/markdown.ts";
import { readText } from "../src/site/repository.ts";

test("docs/raft.md has the text of the stories", async () => {
  await expect(chaptersAsMarkdown("en")).toMatchFileSnapshot("../../../docs/raft.md");
});

test("docs/raft.zh-CN.md has the Chinese text of the stories", async () => {
  // `pnpm stamp-translations` writes this last line.
  const stamp = /<!-- translates .* -->/.exec(readText("docs/raft.zh-CN.md"))?.[0];
  const translation = `${chaptersAsMarkdown("zh-cn")}\n${stamp}\n`;
  await expect(translation).toMatchFileSnapshot("../../../docs/raft.zh-CN.md");
});
