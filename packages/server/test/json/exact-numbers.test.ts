// JSON may have only numbers that keep their value when they're parsed.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findInexactNumber } from "../../src/json/exact-numbers.ts";

test.each([
  ["9007199254740993", 0],
  ["-9007199254740993", 0],
  // Exact as a double, but JavaScript writes it as 1152921504606847000.
  ['{"a": [1, 1152921504606846976]}', 10],
  ['["\\\\\\"9007199254740993", 9007199254740993]', 25],
  [`1${"0".repeat(400)}`, 0],
  ["[12.000000000000000345]", 1],
  ["123456789.123456789", 0],
  ["1234567890123456789.5", 0],
  ["9007199254740993.0", 0],
  ["9.007199254740993e15", 0],
  ["1e-400", 0],
  ["-1e999", 0],
])("%j is rejected at position %i", (json, position) => {
  expect(findInexactNumber(json)?.position).toBe(position);
});

test.each([
  "9007199254740992",
  "150000000000000000",
  "0.1",
  "-0",
  "0.10000000000000001",
  "12.500000000000000000000",
  "1000000000000000000000",
  "[0e999, -0.00000000000000000000, 1E+300, 4.9406564584124654e-324]",
  "6.02214076e23",
  '"9007199254740993"',
  '{"9007199254740993":1}',
])("%s is accepted", (json) => {
  expect(findInexactNumber(json)).toBeUndefined();
});

test("whatever JavaScript writes is accepted", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => findInexactNumber(JSON.stringify(value)) === undefined),
  );
  await fc.assert(
    fc.property(fc.double({ noNaN: true }), (value) => findInexactNumber(`${value}`) === undefined),
  );
});

test("a long string full of escapes is scanned", () => {
  expect(
    findInexactNumber(JSON.stringify(["\\".repeat(500_000), 1]).replace("1]", "9007199254740993]")),
  ).toBeDefined();
});
