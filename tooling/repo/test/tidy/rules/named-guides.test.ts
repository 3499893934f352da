// Paths of guides that have moved are found.
import { expect, test } from "vitest";
import { namedGuides } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const check = (text: string) => findingsIn(namedGuides, { "docs/use/a.md": "", "a.yml": text });

test.each(["# See docs/use/a.md.", "../../docs/use/a.md", "https://example.org/docs/b.md"])(
  "%s names no missing guide",
  (text) => {
    expect(check(text)).toEqual([]);
  },
);

test.each(["# See docs/a.md.", "../../docs/a.md"])("%s names a missing guide", (text) => {
  expect(check(text)).toEqual([expect.stringContaining("a.yml:1 docs/a.md doesn't exist")]);
});
