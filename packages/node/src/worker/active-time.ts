// Measures the time in which both threads have run. It is the source of `elapsedMs` on a leader.
//
// While either thread is blocked, no holder can renew its lock. If that time counted, the first
// turn after the pause would expire the claims whose renewals wait in the channel.

import type { Clock } from "@quorate/contracts";

export class ActiveTime {
  /** The most that one pause counts. A running worker sends at least two batches in this time. */
  maxPauseMs = 0;
  readonly #clock: Clock;
  #contactAtMs: number;
  #countedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#contactAtMs = clock.now();
  }

  /** Never decreases, and never runs faster than the clock. */
  get ms(): number {
    return this.#countedUntil(this.#clock.now());
  }

  /** Called when this thread has received a batch from the worker. */
  onContact(): void {
    const nowMs = this.#clock.now();
    this.#countedMs = this.#countedUntil(nowMs);
    this.#contactAtMs = nowMs;
  }

  #countedUntil(nowMs: number): number {
    return this.#countedMs + Math.min(nowMs - this.#contactAtMs, this.maxPauseMs);
  }
}
