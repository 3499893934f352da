// Tests that a real shell reads each quoted word back unchanged.

import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { shellWord } from "../src/internal/index.ts";

function argumentsOf(words: string): string[] {
  const output = execFileSync("bash", ["-c", `printf '%s\\0' ${words}`], { encoding: "utf8" });
  return output.split("\0").slice(0, -1);
}

test.each([
  "old data",
  "it's",
  '"a"',
  "$HOME",
  "`id`",
  "~",
  "*",
  "a;b",
  "a\\b",
  "",
  "a'\\\n\u001b",
])("%j stays one argument", (text) => {
  expect(argumentsOf(shellWord(text, "path"))).toEqual([text]);
});

test("an ordinary path isn't quoted", () => {
  expect(shellWord("/var/lib/数据-1.db", "path")).toBe("/var/lib/数据-1.db");
});

test("a leading dash isn't taken for an option", () => {
  expect(argumentsOf(shellWord("-a b", "path"))).toEqual(["./-a b"]);
  expect(argumentsOf(shellWord("-a b", "operand"))).toEqual(["--", "-a b"]);
});
