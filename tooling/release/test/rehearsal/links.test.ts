// A link of a published document is broken unless it leads to a file and a heading of the
// repository.
import { root } from "@quorate/repo/workspace";
import { expect, test } from "vitest";
import { brokenLinks } from "../../src/rehearsal/links.ts";
import { testRepository as at } from "../../src/rehearsal/rehearsal.ts";

const broken = (target: string) =>
  brokenLinks(`## Use \`it\`\n[x](${target})`, { checkout: root, commits: ["c"] });

test.each([
  "#use-it",
  "https://example.org",
  `${at}/blob/c/packages/core#quoratecore`,
  `${at}/raw/c/docs/pictures/core.svg`,
])("%s resolves", (target) => {
  expect(broken(target)).toEqual([]);
});

test.each([
  "#gone",
  "../core",
  `${at}/blob/c/GONE.md`,
  `${at}/blob/d/README.md`,
  `${at}/blob/c/README.md#gone`,
  `${at}/blob/c/node_modules`,
  `${at}/blob/c/docs/pictures/core.svg`,
])("%s is broken", (target) => {
  expect(broken(target)).toEqual([target]);
});
