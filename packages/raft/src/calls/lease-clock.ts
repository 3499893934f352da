// Decides whether a lease covers a read that begins now.
//
// The monotonic clock may stop while a machine is suspended, or while a virtual machine is moved or
// restored. The other nodes continue to commit. If the holder of a lease trusted its monotonic
// clock, it would then serve stale reads. The wall clock reveals the missing time.

import type { Clock } from "@quorate/contracts";
import type { ReadLease } from "@quorate/core";
import { READ_LEASE_MS } from "@quorate/core/internal";
import type { Consistency } from "../api.ts";

/** Wall clocks count whole milliseconds, so a smaller difference between the clocks is noise. */
const MARGIN_MS = 2;

type Clocks = Pick<Clock, "now" | "wallTime">;

/** Compares the monotonic clock with the wall clock whenever a lease read needs the time. */
export class LeaseClock {
  readonly #clock: Clocks;
  /** Wall time minus monotonic time, as measured at the start or after the latest disagreement. */
  #offsetMs: number;
  #distrustedUntilMs: number;

  constructor(clock: Clocks) {
    this.#clock = clock;
    this.#offsetMs = offsetOf(clock);
    // A lease may be older than this object, and the machine may have been suspended since.
    this.#distrustedUntilMs = clock.now() + READ_LEASE_MS;
  }

  /**
   * Returns true if a read of this level may use the lease. One check is enough, however late the
   * query runs: the read has begun, and need not see writes that are committed from now on.
   */
  covers(lease: ReadLease, consistency: Consistency): boolean {
    const needsNoClock = lease.until === Number.POSITIVE_INFINITY;
    return needsNoClock || (consistency === "lease" && this.#now() < lease.until);
  }

  /**
   * Returns monotonic time in milliseconds, plus any time that the monotonic clock has missed.
   *
   * If the clocks disagree by more than the margin, returns Infinity until every earlier lease has
   * expired. Setting the wall clock has the same effect.
   */
  #now(): number {
    // Read the monotonic clock first, so that a suspension between the two readings counts as
    // missed time.
    const nowMs = this.#clock.now();
    const missedMs = this.#clock.wallTime() - nowMs - this.#offsetMs;
    if (Math.abs(missedMs) > MARGIN_MS) {
      this.#offsetMs = offsetOf(this.#clock);
      this.#distrustedUntilMs = this.#clock.now() + READ_LEASE_MS;
    }
    if (nowMs < this.#distrustedUntilMs) return Number.POSITIVE_INFINITY;
    return nowMs + Math.max(0, missedMs);
  }
}

/**
 * Reads the wall clock first, so that a suspension between the two readings counts as missed time
 * in the next comparison.
 */
function offsetOf(clock: Clocks): number {
  const wallMs = clock.wallTime();
  return wallMs - clock.now();
}
