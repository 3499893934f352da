// Tracks calls that are waiting for a repair to make progress.

import { type Clock, QuorateError } from "@quorate/contracts";

export class Waiters {
  readonly #clock: Clock;
  readonly #waiting = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Resolves when `wake` is next called or the deadline passes. Rejects with `QUORATE_ABORTED` if
   * the signal is aborted.
   */
  async next(deadlineMs: number, signal?: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => resolve();
    const cancelTimer = this.#clock.schedule(deadlineMs, end);
    this.#waiting.add(end);
    signal?.addEventListener("abort", end);
    if (signal?.aborted !== true) await promise;
    signal?.removeEventListener("abort", end);
    this.#waiting.delete(end);
    cancelTimer();
    if (signal?.aborted !== true) return;
    const message = "the call was aborted";
    throw new QuorateError({ code: "QUORATE_ABORTED", message, cause: signal.reason });
  }

  wake(): void {
    for (const end of this.#waiting) end();
  }
}
