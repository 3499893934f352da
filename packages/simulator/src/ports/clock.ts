// The clock of one process, with its own origin and rate. It continues while the process is paused,
// and stops while the machine is suspended.

import type { Clock } from "@quorate/contracts";
import type { Process } from "./process.ts";

/** The wall time at which the monotonic clock was 0. */
export const EPOCH_MS = 1_700_000_000_000;

/** The tolerance for rounding errors in the time of a timer, in ms. */
const ROUNDING_MS = 1e-3;

/** A monotonic clock that may run fast or slow, and a wall clock with the same rate. */
export class ProcessClock implements Clock {
  readonly #process: Process;
  /** The virtual time at which the clock showed `#originMs`. */
  #startedMs: number;
  #originMs: number;
  #rate: number;
  /**
   * The lowest value that `now` may return. A timer raises it to its due time, so that a rounding
   * error does not make the timer look early to its callback.
   */
  #floorMs: number;
  #readings = 0;
  /** The virtual time at which the machine was suspended. Undefined while the machine runs. */
  #suspendedMs: number | undefined;
  /** The total time of all suspensions. Only the wall clock includes it. */
  #missedMs = 0;
  /** The reading at which the latest suspension ended. */
  #wokeAtMs = -Infinity;

  /** `originMs` is the first reading. `rate` is the ms of this clock per ms of virtual time. */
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

  /** Returns the wall time, which includes past suspensions of the machine. */
  wallTime(): number {
    return EPOCH_MS + this.#reading() + this.#missedMs;
  }

  #reading(): number {
    const worldMs = this.#suspendedMs ?? this.#process.nowMs;
    return this.#originMs + (worldMs - this.#startedMs) * this.#rate;
  }

  /** Stops the monotonic clock. */
  suspend(): void {
    this.#suspendedMs ??= this.#process.nowMs;
  }

  /** Continues the monotonic clock from the reading at which it stopped. */
  wake(): void {
    if (this.#suspendedMs === undefined) return;
    const missedMs = this.#process.nowMs - this.#suspendedMs;
    this.#startedMs += missedMs;
    this.#missedMs += missedMs * this.#rate;
    this.#suspendedMs = undefined;
    this.#wokeAtMs = this.#reading();
  }

  /** Returns true if the clock has stood still at the reading `atMs` or at a later one. */
  wasSuspendedSince(atMs: number): boolean {
    return this.#wokeAtMs >= atMs;
  }

  /** Returns the virtual time at which the clock shows `atMs`, if it keeps running as it does. */
  virtualTimeOf(atMs: number): number {
    return this.#startedMs + (atMs - this.#originMs) / this.#rate;
  }

  schedule(atMs: number, callback: () => void): () => void {
    const arm = () => this.#process.post(Math.max(0, (atMs - this.now()) / this.#rate), onTimer);
    const onTimer = (): void => {
      // A timer that fired during a pause can still be cancelled.
      if (event.isCancelled) return;
      // The timer is early if the machine was suspended meanwhile, or if the clock has slowed down.
      // Wait again, so that the clock does not jump.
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

  /** Ends the drift and any suspension. The clock runs at the rate of virtual time from now on. */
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
      // A node defers both the turns of its loop and the chunks of a snapshot. Only a turn reads
      // the clock. The checkers must not inspect the node after a chunk, which runs between two
      // turns.
      return this.#readings > before;
    });
  }
}
