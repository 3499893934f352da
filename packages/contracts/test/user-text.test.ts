// Tests that users' text can't forge a line, control a terminal or fill a log.

import { describe, expect, test } from "vitest";
import {
  describeThrown,
  escapeLine,
  shortDetailsOf,
  shortenFields,
  shortenText,
} from "../src/internal/index.ts";

const attack = "tea\nFORGED\r\u001b[2J\u009b\u0085\u2028\u2029\n    at FORGED (x.ts:1:1)";
const huge = "x".repeat(1_000_000);

const shapes: Record<string, (text: string) => unknown> = {
  "a message": (text) => new Error(text),
  "a name": (text) => Object.assign(new Error("failed"), { name: text }),
  "a cause": (text) => new Error("failed", { cause: new Error(text) }),
  "a cause that isn't an error": (text) => new Error("failed", { cause: text }),
  "an aggregated error": (text) => new AggregateError([new Error(text), text], "failed"),
  "a property": (text) => Object.assign(new Error("failed"), { input: { text } }),
  "a property's name": (text) => Object.assign(new Error("failed"), { [text]: 1 }),
  "a thrown string": (text) => text,
  "a thrown object": (text) => ({ text }),
  "a thrown symbol": (text) => Symbol(text),
};

describe.each(Object.entries(shapes))("text in %s", (_name, shape) => {
  test("is printed, but can't start a line or control a terminal", () => {
    const printed = describeThrown(shape(attack));
    expect(printed).toMatch(/tea\\nFORGED.+\\u001b\[2J\\u009b\\u0085\\u2028\\u2029/);
    expect(printed).not.toMatch(/^\s*(?:at )?FORGED|[^\P{Cc}\n]|[\u2028\u2029]/mu);
  });

  test("is shortened", () => {
    expect(describeThrown(shape(huge)).length).toBeLessThan(10_000);
  });
});

test("an error and its cause keep their stack frames, one on each line", () => {
  expect(describeThrown(new Error("outer", { cause: new TypeError("inner") }))).toMatch(
    /^Error: outer\n {4}at .*user-text\.test\.ts[^]*\n {2}cause: TypeError: inner\n {6}at /,
  );
});

test("an error that is its own cause, or has a getter that throws, can be printed", () => {
  const error = new Error("loop");
  error.cause = error;
  expect(describeThrown(error)).toMatch(/cause: …$/);
  const get = (): never => expect.unreachable();
  expect(describeThrown(Object.defineProperty(new Error("x"), "cause", { get }))).toBe(
    "(a value that can't be printed)",
  );
});

test("an escaped line of JSON parses to the same value", () => {
  expect(JSON.parse(escapeLine(JSON.stringify(attack)))).toBe(attack);
});

test("a shortened text keeps its start and end", () => {
  expect(shortenText(`key "${huge}" is too long`)).toMatch(
    /^key "x{1495}… \(998118 characters omitted\) …x{387}" is too long$/,
  );
});

test("shortening ends even if an object refers to itself many times", () => {
  const items: unknown[] = [];
  items.push(...Array.from({ length: 1000 }, () => items));
  expect(JSON.stringify(shortenFields({ items })).length).toBeLessThan(200_000);
});

test("only the details of Quorate's own errors are shortened", () => {
  const details = { item: huge };
  expect(shortDetailsOf({ code: "SOLD_OUT", details })).toBe(details);
  const rejected = { code: "QUORATE_PRECONDITION", details: { rejection: details } };
  expect(shortDetailsOf(rejected)).toBe(rejected.details);
  expect(shortDetailsOf({ code: "QUORATE_BUSY", details })).toEqual({ item: shortenText(huge) });
});
