// The clock of one process, with its own origin and rate. It continues while the process is paused, and stops while the
// machine is suspended.

import type { Clock } from "@quorate/contracts";
import type { Process } from "./process.ts";

/** The wall time at which the monotonic clock was 0. */
export const EPOCH_MS = 1_700_000_000_000;

/** A timer may be early by this much, in ms: the sums behind it are rounded. */
const ROUNDING_MS = 1e-3;

/** A monotonic clock that may run fast or slow, and a wall clock beside it. */
export class ProcessClock implements Clock {
  readonly #process: Process;
  /** When the clock showed `#originMs`. */
  #startedMs: number;
  #originMs: number;
  #rate: number;
  /** A timer that fires is not early by the clock that its callback reads, whatever rounding does. */
  #floorMs: number;
  #readings = 0;
  /** In ms of the world; undefined unless the machine is suspended. */
  #suspendedMs: number | undefined;
  /** Time during suspensions, which the monotonic clock lacks. */
  #missedMs = 0;

  /** `originMs`: the first reading. `rate`: milliseconds of this clock in one millisecond of the world. */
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

  /** Runs at the same rate, and does not stop when the machine is suspended. */
  wallTime(): number {
    return EPOCH_MS + this.#reading() + this.#missedMs;
  }

  #reading(): number {
    return (
      this.#originMs +
      ((this.#suspendedMs ?? this.#process.world.nowMs) - this.#startedMs) * this.#rate
    );
  }

  /** Stops the monotonic clock. */
  suspend(): void {
    this.#suspendedMs ??= this.#process.world.nowMs;
  }

  /** The monotonic clock goes on from where it stopped. */
  wake(): void {
    if (this.#suspendedMs === undefined) return;
    const missedMs = this.#process.world.nowMs - this.#suspendedMs;
    this.#startedMs += missedMs;
    this.#missedMs += missedMs * this.#rate;
    this.#suspendedMs = undefined;
  }

  schedule(atMs: number, callback: () => void): () => void {
    const arm = () => this.#process.post(Math.max(0, (atMs - this.now()) / this.#rate), onTimer);
    const onTimer = (): void => {
      // A timer that fired during a pause can still be cancelled.
      if (event.isCancelled) return;
      // The machine was suspended since, or its clock has become slower. The clock must not jump.
      if (this.#reading() < atMs - ROUNDING_MS) {
        event = arm();
        return;
      }
      this.#floorMs = Math.max(this.#floorMs, atMs);
      callback();
    };
    let event = arm();
    return () => void (event.isCancelled = true);
  }

  /** From now on it runs with true time. */
  healRate(): void {
    this.wake();
    this.#originMs = this.now();
    this.#startedMs = this.#process.world.nowMs;
    this.#rate = 1;
  }

  defer(callback: () => void): void {
    this.#process.postTurn(() => {
      const before = this.#readings;
      callback();
      // A turn of a node's loop reads the clock. The next slice of a snapshot, which a node defers too, does not: it runs
      // between two turns, where the checkers must not look.
      return this.#readings > before;
    });
  }
}
