// A comment or a line of Markdown may have 100 columns, but not 101.
import { expect, test } from "vitest";
import { width } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const padded = (start: string, columns: number) => start.padEnd(columns, "x");

test.each([
  ["a.ts", (columns: number) => `\n${padded("// ", columns)}`],
  ["a.ts", (columns: number) => `/**\n${padded(" * ", columns)}\n */`],
  ["a.ts", (columns: number) => `\n${padded("f(); // ", columns)}`],
  ["a.md", (columns: number) => `\n${padded("- ", columns)}`],
  ["a.sh", (columns: number) => `\n${padded("# ", columns)}`],
])("only a line of more than 100 columns is reported: %s, form %#", (path, text) => {
  expect(findingsIn(width, { [path]: text(100) })).toEqual([]);
  expect(findingsIn(width, { [path]: text(101) })).toEqual([expect.stringContaining(`${path}:2 `)]);
});

test("table rows and the targets of links may be wider", () => {
  const text = `${padded("| ", 150)} |\nSee [this](${padded("", 150)}).`;
  expect(findingsIn(width, { "a.md": text })).toEqual([]);
});
