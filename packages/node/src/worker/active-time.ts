// Measures the time during which both threads were running. The leader derives `elapsedMs` from
// this.
//
// Lock holders can't renew their locks while either thread is blocked. If that time were counted,
// locks would expire right after the pause, while their renewals were still queued in the channel.

import type { Clock } from "@quorate/contracts";

export class ActiveTime {
  /**
   * The maximum time counted for a single pause. A running worker sends at least two batches within
   * this interval.
   */
  maxPauseMs = 0;
  readonly #clock: Clock;
  #contactAtMs: number;
  #countedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#contactAtMs = clock.now();
  }

  /** The total active time, which is monotonic and never advances faster than the clock. */
  get ms(): number {
    return this.#countedUntil(this.#clock.now());
  }

  /** Called whenever this thread receives a batch from the worker. */
  onContact(): void {
    const nowMs = this.#clock.now();
    this.#countedMs = this.#countedUntil(nowMs);
    this.#contactAtMs = nowMs;
  }

  #countedUntil(nowMs: number): number {
    return this.#countedMs + Math.min(nowMs - this.#contactAtMs, this.maxPauseMs);
  }
}
