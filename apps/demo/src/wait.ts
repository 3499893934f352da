// Waits for a condition, with a deadline whose error names the condition.

import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";

/** Name, deadline and polling interval of a condition. */
export type WaitOptions = {
  /** Completes the sentence "waited for …". */
  readonly what: string;
  readonly withinMs: number;
  /** Default 20 ms. */
  readonly everyMs?: number;
  readonly signal?: AbortSignal | undefined;
};

/** Resolves with the first value of `probe` that is not undefined. Rejects with `QUORATE_DEMO_TIMEOUT`. */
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
        message: `Waited ${withinMs} ms in vain for ${what}.`,
        hint: "The machine may be too busy for the election timeout; otherwise this is a defect.",
      });
    }
    await delay(everyMs);
  }
}

/** Resolves after `ms`, at once if that is negative, or when `signal` is aborted. */
export function delayUnless(signal: AbortSignal, ms: number): Promise<void> {
  return delay(Math.max(0, ms), undefined, { signal }).catch(() => {});
}
