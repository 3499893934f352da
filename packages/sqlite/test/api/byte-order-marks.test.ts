// A byte order mark in SQL is whitespace, as it is to SQLite.

import { expect, it } from "vitest";
import { checksumsOf, importedChecksums } from "../../src/calls/step-checksums.ts";
import { categoryOf } from "../../src/sql/categories.ts";
import { tokensOf } from "../../src/sql/tokens.ts";

it("doesn't hide a keyword", () => {
  expect(categoryOf("\uFEFFbegin")).toBe("transaction");
  expect([...tokensOf("\uFEFFBEGIN;\uFEFF '\uFEFF'")]).toEqual([
    { text: "begin", index: 1 },
    { text: ";", index: 6 },
    { text: "'\uFEFF'", index: 9 },
  ]);
});

it("doesn't hide the steps that an imported file has run", () => {
  const plain = ["create table t (a)", "drop table t"];
  const marked = plain.map((sql) => `\uFEFF${sql}`);
  const headerOf = (steps: string[]) => ({ userVersion: 2, applicationId: checksumsOf(steps)[1] });

  expect(importedChecksums(marked, headerOf(plain))).toEqual(checksumsOf(plain));
  expect(importedChecksums(plain, headerOf(marked))).toEqual(checksumsOf(marked));
  expect(importedChecksums(plain.toReversed(), headerOf(plain))).toEqual([]);
});
