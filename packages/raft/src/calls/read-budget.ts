// Limits the reads that a lease serves without a turn of the event loop.
//
// Such a read resolves at once. A caller that polls with `while (!(await isDone()))` would never
// let the loop run, and so would prevent the very write that it waits for.

import type { Clock } from "@quorate/contracts";

const BUDGET_MS = 5;
/** The limit for a virtual clock, which stands still during such a loop. */
const MAX_READS = 4096;

export class ReadBudget {
  readonly #clock: Clock;
  #reads = 0;
  #endMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts a read. Returns false if it must wait for the next turn of the event loop. */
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
