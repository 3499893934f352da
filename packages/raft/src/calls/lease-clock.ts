// Decides whether a read that starts now is covered by the lease.
//
// The monotonic clock can stop while a host is suspended, or while a VM is migrated or restored.
// Other nodes keep committing in the meantime, so a leaseholder that trusted its monotonic clock
// alone would serve stale reads. We use the wall clock to detect the missing time.

import type { Clock } from "@quorate/contracts";
import type { ReadLease } from "@quorate/core";
import { READ_LEASE_MS } from "@quorate/core/internal";
import type { Consistency } from "../api.ts";

/**
 * The wall clock only has millisecond resolution, so differences up to this size are treated as
 * noise.
 */
const MARGIN_MS = 2;

type Clocks = Pick<Clock, "now" | "wallTime">;

/** Cross-checks the monotonic clock against the wall clock on every lease read. */
export class LeaseClock {
  readonly #clock: Clocks;
  /**
   * Wall-clock time minus monotonic time, measured at startup and again whenever the clocks
   * disagree.
   */
  #offsetMs: number;
  #distrustedUntilMs: number;

  constructor(clock: Clocks) {
    this.#clock = clock;
    this.#offsetMs = offsetOf(clock);
    // Distrust any lease that predates this object, since the host may have been suspended after it
    // was granted.
    this.#distrustedUntilMs = clock.now() + READ_LEASE_MS;
  }

  /**
   * Returns true if a read at this consistency level can use the lease. There's no need to check
   * again if the query runs later, because a read doesn't have to see writes that commit after it
   * starts.
   */
  covers(lease: ReadLease, consistency: Consistency): boolean {
    const needsNoClock = lease.until === Number.POSITIVE_INFINITY;
    return needsNoClock || (consistency === "lease" && this.#now() < lease.until);
  }

  /**
   * Returns the monotonic time in milliseconds, plus any time that the monotonic clock has missed.
   *
   * If the two clocks disagree by more than the margin, this returns Infinity until all existing
   * leases have expired. That also happens if the wall clock is adjusted.
   */
  #now(): number {
    // Read the monotonic clock first, so that being suspended between the two readings counts as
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
 * Measures the offset between the clocks. The wall clock is read first, so that being suspended
 * between the two readings shows up as missed time in the next comparison.
 */
function offsetOf(clock: Clocks): number {
  const wallMs = clock.wallTime();
  return wallMs - clock.now();
}
