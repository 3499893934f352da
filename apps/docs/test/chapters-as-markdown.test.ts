// docs/raft.md and its translation are generated from the stories. `vitest run -u` writes them.
import { expect, test } from "vitest";
import { stamped } from "../../../tooling/tidy/src/documents.ts";
import { chaptersAsMarkdown } from "../src/learn/markdown.ts";

const source = chaptersAsMarkdown("en");

test("docs/raft.md has the text of the stories", async () => {
  await expect(source).toMatchFileSnapshot("../../../docs/raft.md");
});

test("docs/raft.zh-CN.md has the Chinese text of the stories", async () => {
  const translation = stamped({ source, translation: chaptersAsMarkdown("zh-cn") });
  await expect(translation).toMatchFileSnapshot("../../../docs/raft.zh-CN.md");
});
