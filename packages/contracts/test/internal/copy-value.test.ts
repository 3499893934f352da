// A copy equals its original, and shares no plain data with it.
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { copyValue } from "../../src/internal/copy-value.ts";

test("a change of the original does not reach the copy, at any depth", () => {
  const around = (bytes: Buffer) => ({
    list: [new Map([[bytes, new Set([bytes])]])],
    bare: Object.assign(Object.create(null), { bytes, date: new Date(1) }),
  });
  const bytes = Buffer.of(1);
  const copy = copyValue(around(bytes));
  bytes.fill(2);
  expect(copy).toStrictEqual(around(Buffer.of(1)));
});

test.each([new Error("no such key"), new URL("file:///"), () => {}, null])(
  "%s is passed on as it is",
  (value) => expect(copyValue([value])[0]).toBe(value),
);

test.each(["({})", "[]", "new Map()", "new Set()", "new Date(1)", "new ArrayBuffer(1)"])(
  "%s of another realm is copied",
  (source) => {
    const value: unknown = runInNewContext(source);
    expect(copyValue(value)).not.toBe(value);
  },
);

test("a cycle stays a cycle", () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const copy = copyValue(cycle);
  expect(copy[0]).toBe(copy);
});

test("hostile JSON neither overflows the stack nor sets a prototype", () => {
  const json = `{"__proto__": ${"[".repeat(20_000)}${"]".repeat(20_000)}}`;
  expect(Object.getPrototypeOf(copyValue(JSON.parse(json)))).toBe(Object.prototype);
});
