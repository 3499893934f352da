// Compares the two clocks of a process with the true time.
//
// The monotonic clock stops during a suspension. If the wall clock is also set back, no clock of
// the process shows that its lock has expired, and only the token protects its work.

import type { Clock } from "@quorate/contracts";
import type { NodeContext } from "@quorate/simulator";

type Reading = { readonly trueMs: number; readonly monotonicMs: number; readonly wallMs: number };
type Process = Pick<NodeContext<never>, "clock" | "trueMs">;

/** The lowest speed that drift alone can give a clock. A slower clock has missed time. */
const MIN_SPEED = 0.94;

export class Witness {
  /** The clock of the process. It records each reading of the wall clock. */
  readonly clock: Clock;
  readonly #process: Process;
  readonly #ttlMs: number;
  #readings: readonly Reading[] = [];

  constructor(process: Process, ttlMs: number) {
    const { clock } = process;
    this.#process = process;
    this.#ttlMs = ttlMs;
    this.clock = {
      now: () => clock.now(),
      wallTime: () => this.#read().wallMs,
      schedule: (atMs, callback) => clock.schedule(atMs, callback),
      defer: (callback) => clock.defer(callback),
    };
  }

  /** Returns true if both clocks have missed time since a renewal may have been sent. */
  hasMissedTime(): boolean {
    const now = this.#read();
    return this.#readings.some(({ trueMs, monotonicMs, wallMs }) => {
      const shownMs = Math.max(now.monotonicMs - monotonicMs, now.wallMs - wallMs);
      return shownMs + 1 < MIN_SPEED * (now.trueMs - trueMs);
    });
  }

  #read(): Reading {
    const { clock, trueMs } = this.#process;
    const now = { trueMs: trueMs(), monotonicMs: clock.now(), wallMs: clock.wallTime() };
    const recent = this.#readings.filter(
      (each) => now.monotonicMs - each.monotonicMs < this.#ttlMs,
    );
    this.#readings = [...recent, now];
    return now;
  }
}
