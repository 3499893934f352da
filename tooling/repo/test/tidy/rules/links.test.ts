// Links that break in a published README, paths of guides that have moved, and guides that an index
// omits are found.
import { expect, test } from "vitest";
import { indexedGuides, namedGuides, relativeLinks } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

test.each(["[a](../docs/a.md)", "[a](https://example.org/a)", "`call[name](/a/)`"])(
  "%s is accepted",
  (text) => {
    expect(findingsIn(relativeLinks, { "a.md": text })).toEqual([]);
  },
);

test.each(["[a](/docs/a.md)", "[a]: /docs/a.md"])("%s is reported", (text) => {
  expect(findingsIn(relativeLinks, { "a.md": text })).toEqual([
    "a.md:1 write the link to /docs/a.md relative to this file",
  ]);
});

const check = (text: string) => findingsIn(namedGuides, { "docs/use/a.md": "", "a.yml": text });

test.each(["# See docs/use/a.md.", "../../docs/use/a.md", "https://example.org/docs/b.md"])(
  "%s names no missing guide",
  (text) => {
    expect(check(text)).toEqual([]);
  },
);

test.each(["# See docs/a.md.", "../../docs/a.md"])("%s names a missing guide", (text) => {
  expect(check(text)).toEqual(["a.yml:1 docs/a.md does not exist: see docs/README.md"]);
});

test("a guide that an index omits is reported", () => {
  const files = {
    "docs/README.md": "[a](a.md) [b](use/b.md)",
    "docs/README.zh-CN.md": "[a](a.zh-CN.md)",
    "docs/a.md": "",
    "docs/a.zh-CN.md": "",
    "docs/use/b.md": "",
  };
  expect(findingsIn(indexedGuides, files)).toEqual([
    "docs/README.zh-CN.md:1 add a link to docs/use/b.md",
  ]);
});
