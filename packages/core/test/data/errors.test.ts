// Tests the core's error classes and the helpers that throw them.
import { expect, test } from "vitest";
import { assert, invalid, required } from "../../src/data/errors.ts";
import { InvariantViolation, RaftOptionsError } from "../../src/index.ts";

test("an invalid argument error has a code and a hint, and says that nothing happened", () => {
  const error = invalid("size is 0", "use 1 or more");
  expect(error).toBeInstanceOf(RaftOptionsError);
  expect(error).toMatchObject({
    name: "RaftOptionsError",
    code: "QUORATE_OPTIONS_INVALID",
    message: "size is 0",
    hint: "use 1 or more",
    outcome: "none",
  });
});

test("an invariant violation has its own name and code", () => {
  expect(new InvariantViolation("two leaders")).toMatchObject({
    name: "InvariantViolation",
    code: "QUORATE_INVARIANT_VIOLATED",
    message: "two leaders",
  });
});

test("an assertion only throws its message if the condition is false", () => {
  expect(() => assert(true, () => "two leaders")).not.toThrow();
  expect(() => assert(false, () => "two leaders")).toThrow(new InvariantViolation("two leaders"));
});

test("a required value can be anything except undefined", () => {
  expect(required(0, "the term")).toBe(0);
  expect(() => required(undefined, "the term")).toThrow(
    new InvariantViolation("the term is missing"),
  );
});
