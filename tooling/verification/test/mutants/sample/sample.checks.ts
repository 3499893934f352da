// The tests of the sample. Only the runner for mutants loads them.
import { describe, expect, test } from "vitest";
import { greet, larger, signal, testedUnreliably } from "./sample.ts";

test("greet", () => expect(greet()).toBe("hello"));

describe("larger", () => {
  test.each([
    [1, 2],
    [2, 1],
  ])("of %d and %d", (a, b) => expect(larger(a, b)).toBe(2));
});

test("signal", async () => {
  await expect(new Promise<void>((resolve) => signal(resolve))).resolves.toBeUndefined();
});

// Stryker sets the id of the current test only in its first run, which has no mutant.
test("passes only in the first run", () => {
  testedUnreliably();
  expect(Reflect.get(globalThis, "__stryker__").currentTestId).toBeDefined();
});
