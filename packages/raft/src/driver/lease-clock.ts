// The time against which a leader checks its lease.
//
// The monotonic clock may stop while a machine is suspended, or while a virtual machine is moved or
// restored. The other nodes continue and may elect a new leader. If the old leader trusted its
// monotonic clock, it would then serve stale reads. The wall clock reveals the missing time.

import type { Clock } from "@quorate/contracts";
import type { CompleteOptions } from "@quorate/core";

/** The smallest margin. Wall clocks count whole milliseconds, so a smaller difference is noise. */
const MIN_MARGIN_MS = 2;

/** Compares the monotonic clock with the wall clock whenever a lease read needs the time. */
export class LeaseClock {
  readonly #clock: Clock;
  readonly #minTimeoutMs: number;
  /** The part of the minimum election timeout that a lease leaves unused for clock drift. */
  readonly #marginMs: number;
  /** Wall time minus monotonic time, as measured at the start or after the latest disagreement. */
  #offsetMs: number;
  #distrustedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, { timing, reads }: Pick<CompleteOptions, "timing" | "reads">) {
    const [minTimeoutMs] = timing.electionTimeoutMs;
    this.#clock = clock;
    this.#minTimeoutMs = minTimeoutMs;
    this.#marginMs = Math.max(MIN_MARGIN_MS, minTimeoutMs * reads.maxClockDrift);
    this.#offsetMs = offsetOf(clock);
  }

  /**
   * Returns monotonic time in milliseconds, plus any time that the monotonic clock has missed.
   *
   * If the clocks disagree by more than the margin, returns Infinity for one minimum election
   * timeout. By then, every earlier lease has expired. Setting the wall clock has the same effect.
   */
  now(): number {
    // Read the monotonic clock first, so that a suspension between the two readings counts as
    // missed time.
    const nowMs = this.#clock.now();
    const missedMs = this.#clock.wallTime() - nowMs - this.#offsetMs;
    if (Math.abs(missedMs) > this.#marginMs) {
      this.#distrustedUntilMs = nowMs + this.#minTimeoutMs;
      this.#offsetMs = offsetOf(this.#clock);
    }
    if (nowMs < this.#distrustedUntilMs) return Number.POSITIVE_INFINITY;
    return nowMs + Math.max(0, missedMs);
  }
}

/**
 * Reads the wall clock first, so that a suspension between the two readings counts as missed time
 * in the next comparison.
 */
function offsetOf(clock: Clock): number {
  const wallMs = clock.wallTime();
  return wallMs - clock.now();
}
