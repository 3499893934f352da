// Lets `toEqual` recognise equal bytes at once. Vitest compares them as the properties of an
// object, which takes about a second for each megabyte.
import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";

/** Undefined leaves the decision to vitest, so no comparison changes its result. */
function areSameBytes(actual: unknown, expected: unknown): true | undefined {
  return actual instanceof Uint8Array && isDeepStrictEqual(actual, expected) ? true : undefined;
}

expect.addEqualityTesters([areSameBytes]);
