// Limits how many lease reads can be served without yielding to the event loop.
//
// Lease reads resolve immediately, so a caller that polls with `while (!(await isDone()))` would
// starve the event loop and block the very write that it's waiting for.

import type { Clock } from "@quorate/contracts";

const BUDGET_MS = 5;
/** A fallback limit for virtual clocks, which don't advance during a busy loop. */
const MAX_READS = 4096;

export class ReadBudget {
  readonly #clock: Clock;
  #reads = 0;
  #endMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Counts a read against the budget. Returns false if the read has to wait for the next turn of
   * the event loop.
   */
  take(): boolean {
    const nowMs = this.#clock.now();
    if (this.#reads === 0) {
      this.#clock.defer(() => {
        this.#reads = 0;
      });
      this.#endMs = nowMs + BUDGET_MS;
    }
    this.#reads += 1;
    return nowMs < this.#endMs && this.#reads <= MAX_READS;
  }
}
