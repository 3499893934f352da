// The limit is a rate: one exception in a thousand lines is fine, ten are not.
import { expect, test } from "vitest";
import { plainEnglish } from "../../src/rules/texts.ts";
import { findingsIn, lines } from "../fixtures.ts";

const check = (text: string) => findingsIn(plainEnglish, { "packages/core/src/a.ts": lines(990) + text });

test.each(["// The log tells the term.\n", "// What a peer holds.\n", "/** Nobody leads. */\n"])(
  "finds a habit that occurs in ten of a thousand lines: %s",
  (line) => {
    expect(check(line.repeat(10))).toHaveLength(10);
    expect(check(line)).toEqual([]);
  },
);

test("leaves code and tests alone", () => {
  expect(check("const told = 1;\n".repeat(10))).toEqual([]);
  expect(findingsIn(plainEnglish, { "packages/core/test/a.test.ts": "// Nobody leads.\n" })).toEqual([]);
});

test("looks at documents too", () => {
  expect(findingsIn(plainEnglish, { "README.md": "The node hears a leader.\n" })).toHaveLength(1);
});

test("looks at texts in sources, but not at names", () => {
  const withCode = (line: string) => {
    const code = `const text = "the node has a leader";\n`.repeat(100) + line.repeat(10);
    return findingsIn(plainEnglish, { "packages/core/src/a.ts": code });
  };
  expect(withCode("const text = `the node hears ${leader}`;\n")).toHaveLength(10);
  expect(withCode("const text = `the leader is ${told}`;\n")).toEqual([]);
});
