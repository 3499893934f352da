// Pages that are shared between products must name the ones they apply to, in a fixed form.
import { expect, test } from "vitest";
import { appliesTo } from "../../../src/tidy/rules/products.ts";
import { findingsIn } from "../fixtures.ts";

const check = (path: string, text: string) => findingsIn(appliesTo, { [path]: `# A\n\n${text}` });

test.each([
  ["docs/deploy/a.md", "**Applies to:** SQLite.\n"],
  ["docs/operate/a.md", "**Applies to:** the library, tables and locks.\n\nText.\n"],
  ["docs/reference/a.zh-CN.md", "**适用于**：Raft 库、表。\n"],
  ["docs/tables/a.md", "Text.\n"],
])("%s can start with %j", (path, text) => {
  expect(check(path, text)).toEqual([]);
});

test.each([
  ["is missing", "Text.\n"],
  ["is missing from an empty page", ""],
  ["comes after the introduction", "Text.\n\n**Applies to:** tables.\n"],
  ["runs into the introduction", "**Applies to:** tables.\nText.\n"],
  ["names an unknown product", "**Applies to:** tables and queues.\n"],
  ["doesn't name a product", "**Applies to:** .\n"],
  ["is out of order", "**Applies to:** SQLite and tables.\n"],
])("a line that %s is reported", (_, text) => {
  expect(check("docs/explanation/a.md", text)).toEqual([expect.stringContaining("a.md:3 write")]);
});

test("a translation needs the line in its own language", () => {
  const findings = check("docs/deploy/a.zh-CN.md", "**Applies to:** tables.\n");
  expect(findings).toEqual([expect.stringContaining("适用于")]);
});

test("a section's line has to use the same form", () => {
  const text = "**Applies to:** tables.\n\n## B\n\n**Applies to:** everything.\n";
  expect(check("docs/deploy/a.md", text)).toEqual([expect.stringContaining("a.md:7 write")]);
});
