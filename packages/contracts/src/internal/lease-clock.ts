// The time for lease reads. The monotonic clock of a machine may stop while the machine is suspended, or while a virtual
// machine is moved or restored, although other machines continue. The wall clock then shows the difference.

import type { CompleteOptions } from "@quorate/core";
import type { Clock } from "../clock.ts";
import * as shape from "./shape.ts";

/** The smallest margin, in ms: wall clocks count whole milliseconds. */
const MIN_MARGIN_MS = 2;

/** Compares the two clocks of a machine whenever a lease read asks for the time. */
export class LeaseClock {
  readonly #clock: Clock;
  readonly #minTimeoutMs: number;
  readonly #marginMs: number;
  /** Wall time less monotonic time when the clocks were last set against each other. */
  #offsetMs: number;
  #distrustedUntilMs = Number.NEGATIVE_INFINITY;

  /** The margin is what leases leave unused: the share `maxClockDrift` of the minimum election timeout. */
  constructor(clock: Clock, options: Pick<CompleteOptions, "timing" | "reads">) {
    shape.checkArgument(shape.port("a clock", "now", "wallTime"), "clock", clock);
    shape.checkArgument(
      shape.object({ timing: shape.anyObject, reads: shape.anyObject }),
      "options",
      options,
    );
    const { timing, reads } = options;
    const [minTimeoutMs] = timing.electionTimeoutMs;
    this.#clock = clock;
    this.#minTimeoutMs = minTimeoutMs;
    this.#marginMs = Math.max(MIN_MARGIN_MS, minTimeoutMs * reads.maxClockDrift);
    this.#offsetMs = offsetOf(clock);
  }

  /**
   * Returns the monotonic milliseconds that decide whether a lease is valid, including what the monotonic clock has missed.
   * If the clocks disagree by more than the margin, returns Infinity for one minimum election timeout: by then, every lease
   * from before has ended. A stepped wall clock has the same effect.
   */
  now(): number {
    // Before the wall clock, so that a suspension between the two readings shows.
    const nowMs = this.#clock.now();
    const missedMs = this.#clock.wallTime() - nowMs - this.#offsetMs;
    if (Math.abs(missedMs) > this.#marginMs) {
      this.#distrustedUntilMs = nowMs + this.#minTimeoutMs;
      this.#offsetMs = offsetOf(this.#clock);
    }
    return nowMs < this.#distrustedUntilMs
      ? Number.POSITIVE_INFINITY
      : nowMs + Math.max(0, missedMs);
  }
}

/** Reads the wall clock first, so that a suspension between the two readings shows at the next comparison. */
function offsetOf(clock: Clock): number {
  const wallMs = clock.wallTime();
  return wallMs - clock.now();
}
