// Polls for a condition. If the deadline passes, the error names the condition.

import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";

/** Name, deadline and polling interval of a condition. */
export type WaitOptions = {
  /** The condition, as the end of the sentence "Timed out while waiting for …". */
  readonly what: string;
  readonly withinMs: number;
  /** Default 20 ms. */
  readonly everyMs?: number;
  readonly signal?: AbortSignal | undefined;
};

/**
 * Resolves with the first value of `probe` that is not undefined. Rejects with
 * `QUORATE_DEMO_TIMEOUT`.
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
          "The machine may be too busy to meet the election timeout. " +
          "If it is idle, please report this as a defect.",
      });
    }
    await delay(everyMs);
  }
}

/** Resolves after `ms`, or earlier if `signal` aborts. A negative time counts as 0. */
export function delayUnless(signal: AbortSignal, ms: number): Promise<void> {
  return delay(Math.max(0, ms), undefined, { signal }).catch(() => {});
}
