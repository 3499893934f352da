// JSON may have only integers that are returned exactly as they were written.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findInexactInteger } from "../../src/json/exact-integers.ts";

test.each([
  ["9007199254740993", 0],
  ["-9007199254740993", 0],
  // Exact as a double, but JavaScript writes it as 1152921504606847000.
  ['{"a": [1, 1152921504606846976]}', 10],
  ['["\\\\\\"9007199254740993", 9007199254740993]', 25],
  [`1${"0".repeat(400)}`, 0],
])("%j is rejected at position %i", (json, position) => {
  expect(findInexactInteger(json)?.position).toBe(position);
});

test.each([
  "9007199254740992",
  "150000000000000000",
  "0.1",
  "-0",
  "3.14159265358979323846",
  "6.02214076e23",
  "1234567890123456789.5",
  "[1e-12345678901234567, 12345678901234567e3]",
  '"9007199254740993"',
  '{"9007199254740993":1}',
])("%s is accepted", (json) => {
  expect(findInexactInteger(json)).toBeUndefined();
});

test("whatever JavaScript writes is accepted", () => {
  fc.assert(
    fc.property(fc.jsonValue(), (value) => findInexactInteger(JSON.stringify(value)) === undefined),
  );
  fc.assert(
    fc.property(
      fc.double({ noNaN: true }),
      (value) => findInexactInteger(`${value}`) === undefined,
    ),
  );
});

test("a long string full of escapes is scanned", () => {
  expect(
    findInexactInteger(
      JSON.stringify(["\\".repeat(500_000), 1]).replace("1]", "9007199254740993]"),
    ),
  ).toBeDefined();
});
