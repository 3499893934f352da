// Adds a fast path to `toEqual` for byte arrays. Vitest normally compares them property by
// property, which takes about a second per megabyte.
import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";

/**
 * Returning undefined falls back to Vitest's own comparison, so the fast path never changes a
 * result.
 */
function areSameBytes(actual: unknown, expected: unknown): true | undefined {
  return actual instanceof Uint8Array && isDeepStrictEqual(actual, expected) ? true : undefined;
}

expect.addEqualityTesters([areSameBytes]);
