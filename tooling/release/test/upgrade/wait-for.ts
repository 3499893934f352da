// Waits for something to happen in a cluster of real processes.

import { messageOf } from "@quorate/contracts";
import { vi } from "vitest";

/** The timeout is generous because CI runs several suites at once. */
export const patienceMs = 120_000;

/** Retries `expectation` until it stops throwing. On timeout, the error quotes its last failure. */
export function waitFor<Value>(
  what: string,
  expectation: () => Value | Promise<Value>,
): Promise<Value> {
  return vi.waitFor(expectation, { timeout: patienceMs, interval: 100 }).catch((error: unknown) => {
    throw new Error(`timed out waiting for ${what}: ${messageOf(error)}`);
  });
}
