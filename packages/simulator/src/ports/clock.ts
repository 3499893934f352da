// A per-process clock with its own origin and rate. It keeps running while the process is paused,
// but stops while the host is suspended.

import type { Clock } from "@quorate/contracts";
import type { Process } from "./process.ts";

/** The wall-clock time that corresponds to a monotonic reading of 0. */
export const EPOCH_MS = 1_700_000_000_000;

/** How early a timer can appear to fire because of rounding errors, in milliseconds. */
const ROUNDING_MS = 1e-3;

/** A monotonic clock that may run fast or slow, plus a wall clock that runs at the same rate. */
export class ProcessClock implements Clock {
  readonly #process: Process;
  /** The virtual time at which this clock read `#originMs`. */
  #startedMs: number;
  #originMs: number;
  #rate: number;
  /**
   * The lowest value that `now` may return. When a timer fires, this is raised to the timer's
   * deadline, so that rounding errors can't make the callback think it's running early.
   */
  #floorMs: number;
  #readings = 0;
  /** The virtual time at which the host was suspended, or undefined if it's running. */
  #suspendedMs: number | undefined;
  /**
   * Total time spent suspended, which counts towards the wall clock but not the monotonic clock.
   */
  #missedMs = 0;
  /** The monotonic reading when the host last resumed from suspension. */
  #wokeAtMs = -Infinity;

  /**
   * `originMs` is the initial reading, and `rate` is how many milliseconds this clock advances per
   * millisecond of virtual time.
   */
  constructor(
    process: Process,
    { originMs, rate }: { readonly originMs: number; readonly rate: number },
  ) {
    this.#process = process;
    this.#startedMs = process.world.nowMs;
    this.#originMs = originMs;
    this.#floorMs = originMs;
    this.#rate = rate;
  }

  now(): number {
    this.#readings += 1;
    this.#floorMs = Math.max(this.#floorMs, this.#reading());
    return this.#floorMs;
  }

  /** Returns the wall-clock time, which includes any time the host previously spent suspended. */
  wallTime(): number {
    return EPOCH_MS + this.#reading() + this.#missedMs;
  }

  #reading(): number {
    const worldMs = this.#suspendedMs ?? this.#process.nowMs;
    return this.#originMs + (worldMs - this.#startedMs) * this.#rate;
  }

  /** Stops the monotonic clock until `wake` is called. */
  suspend(): void {
    this.#suspendedMs ??= this.#process.nowMs;
  }

  /** Restarts the monotonic clock from where it stopped. */
  wake(): void {
    if (this.#suspendedMs === undefined) return;
    const missedMs = this.#process.nowMs - this.#suspendedMs;
    this.#startedMs += missedMs;
    this.#missedMs += missedMs * this.#rate;
    this.#suspendedMs = undefined;
    this.#wokeAtMs = this.#reading();
  }

  /** Returns true if the clock has been through a suspension at or after the reading `atMs`. */
  wasSuspendedSince(atMs: number): boolean {
    return this.#wokeAtMs >= atMs;
  }

  /**
   * Returns the virtual time at which the clock will read `atMs`, assuming it keeps running at its
   * current rate.
   */
  virtualTimeOf(atMs: number): number {
    return this.#startedMs + (atMs - this.#originMs) / this.#rate;
  }

  schedule(atMs: number, callback: () => void): () => void {
    const arm = () => this.#process.post(Math.max(0, (atMs - this.now()) / this.#rate), onTimer);
    const onTimer = (): void => {
      // If the timer came due while the process was paused, it may have been cancelled since.
      if (event.isCancelled) return;
      // The timer fires early if the host was suspended or the clock slowed down after it was set.
      // Reschedule it rather than making the clock jump forward.
      if (this.#reading() < atMs - ROUNDING_MS) {
        event = arm();
        return;
      }
      this.#floorMs = Math.max(this.#floorMs, atMs);
      callback();
    };
    let event = arm();
    return () => {
      event.isCancelled = true;
    };
  }

  /**
   * Removes any drift and ends any suspension, so that the clock keeps pace with virtual time from
   * now on.
   */
  healRate(): void {
    this.wake();
    this.#originMs = this.now();
    this.#startedMs = this.#process.nowMs;
    this.#rate = 1;
  }

  defer(callback: () => void): void {
    this.#process.postTurn(() => {
      const before = this.#readings;
      callback();
      // Nodes use `defer` both for main loop iterations and for snapshot chunks. The checkers must
      // only inspect a node after a loop iteration, so we need to tell the two apart: only a loop
      // iteration reads the clock.
      return this.#readings > before;
    });
  }
}
