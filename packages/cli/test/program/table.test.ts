// A table keeps its columns and rows even if a cell has wide characters or control characters.

import { expect, test } from "vitest";
import { tableText } from "../../src/program/table.ts";

async function linesOf(cell: string) {
  return (await tableText(["ADDRESS", "TERM"], [[cell, 1]])).split("\n");
}

test("wide characters take two columns, and combining marks none", async () => {
  expect(await linesOf("節点サーバ:1")).toEqual(["ADDRESS       TERM", "節点サーバ:1  1", ""]);
  expect(await linesOf("cafe\u0301:1")).toEqual(["ADDRESS  TERM", "cafe\u0301:1   1", ""]);
});

test("an emoji made of several code points takes two columns", async () => {
  const emoji = "\u{1F469}\u200D\u{1F4BB}";
  expect(await linesOf(emoji)).toEqual(["ADDRESS  TERM", `${emoji}       1`, ""]);
});

test("a cell can neither add a row nor control the terminal", async () => {
  expect(await linesOf("a\nn9")).toEqual(["ADDRESS  TERM", "a\uFFFDn9     1", ""]);
  expect(await linesOf("\u001b[31m\u009b")).toEqual(["ADDRESS  TERM", "\uFFFD[31m\uFFFD   1", ""]);
});
