// Waits for a condition, with a deadline that is long enough for a busy machine.

import { vi } from "vitest";

/** Tries again until the expectation holds, for at most a minute. */
export function eventually<Value>(expectation: () => Value | Promise<Value>): Promise<Value> {
  return vi.waitFor(expectation, { timeout: 60_000, interval: 5 });
}
