// Each kind of unwanted syntax is found where it stands.
import { expect, test } from "vitest";
import { syntax } from "../../../src/tidy/rules/code.ts";
import { findingsIn } from "../fixtures.ts";

test.each([
  "const here = import.meta.url;",
  "class A { private b = 1; }",
  "class A { private b() {} }",
  "class A { private static b = 1; }",
  "class A { b!: number; }",
  "class A { @logged b() {} }",
])("rejects %s", (text) => {
  expect(findingsIn(syntax, { "packages/core/src/a.ts": `\n${text}\n` })).toEqual([
    expect.stringContaining("packages/core/src/a.ts:2 "),
  ]);
});

test.each([
  "export const a = 1;",
  "class A { #b = 1; protected c = 2; }",
  "class A { private constructor() {} }",
  "const a = b !== c;",
  "declare global { interface Window {} }",
  'const text = "any enum namespace private";',
])("accepts %s", (text) => {
  expect(findingsIn(syntax, { "packages/core/src/a.ts": text })).toEqual([]);
});
