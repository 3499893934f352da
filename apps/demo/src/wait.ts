// Polls until a condition is met, with a timeout error that says what we were waiting for.

import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";

/** What to wait for, how long to wait, and how often to poll. */
export type WaitOptions = {
  /** Describes the condition, worded to complete the sentence "Timed out while waiting for …". */
  readonly what: string;
  readonly withinMs: number;
  /** The polling interval. Defaults to 20 ms. */
  readonly everyMs?: number;
  readonly signal?: AbortSignal | undefined;
};

/**
 * Polls `probe` and resolves with the first result that isn't undefined. Rejects with
 * `QUORATE_DEMO_TIMEOUT` after `withinMs`.
 */
export async function until<Value>(
  options: WaitOptions,
  probe: () => Promise<Value | undefined> | Value | undefined,
): Promise<Value> {
  const { what, withinMs, everyMs = 20, signal } = options;
  const deadlineMs = performance.now() + withinMs;
  for (;;) {
    signal?.throwIfAborted();
    const value = await probe();
    if (value !== undefined) return value;
    if (performance.now() >= deadlineMs) {
      throw new QuorateError<string>({
        code: "QUORATE_DEMO_TIMEOUT",
        message: `Timed out after ${withinMs} ms while waiting for ${what}.`,
        hint:
          "This host may be too busy to meet the election timeout. If it's idle, please report " +
          "this as a bug.",
      });
    }
    await delay(everyMs);
  }
}

/**
 * Resolves after `ms` milliseconds, or as soon as `signal` aborts. Negative delays are treated as
 * 0.
 */
export function delayUnless(signal: AbortSignal, ms: number): Promise<void> {
  return delay(Math.max(0, ms), undefined, { signal }).catch(() => {});
}
