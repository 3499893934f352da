// Spreads a burst of small tasks over several turns of the event loop.
//
// One event, such as the confirmation of a leader, can release thousands of waiting reads. In one
// turn, they would block the node for so long that it would lose its leadership.

import type { Clock } from "../clock.ts";

/** After tasks of this total duration, the event loop handles its other inputs. */
const SLICE_MS = 10;

export class TimeSlicer {
  readonly #clock: Clock;
  #usedMs = 0;
  /** Resolves when the newest waiting task has run. Undefined if no task waits. */
  #newest: Promise<void> | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs a task after all earlier tasks, if possible at once. If the task returns a promise, later
   * tasks do not wait for that promise.
   */
  run<Value>(task: () => Value | Promise<Value>): Value | Promise<Value> {
    const mustWait = this.#newest !== undefined || this.#usedMs >= SLICE_MS;
    return mustWait ? this.#runLater(task) : this.#runNow(task);
  }

  /** With a queue of callbacks, a task would see the `AsyncLocalStorage` of another caller. */
  async #runLater<Value>(task: () => Value | Promise<Value>): Promise<Value> {
    const previous = this.#newest;
    const own = Promise.withResolvers<void>();
    this.#newest = own.promise;
    try {
      await previous;
      if (this.#usedMs >= SLICE_MS) await this.#nextSlice();
      return this.#runNow(task);
    } finally {
      if (this.#newest === own.promise) this.#newest = undefined;
      own.resolve();
    }
  }

  async #nextSlice(): Promise<void> {
    await new Promise<void>((resolve) => this.#clock.defer(resolve));
    this.#usedMs = 0;
  }

  #runNow<Result>(task: () => Result): Result {
    const startMs = this.#clock.now();
    try {
      return task();
    } finally {
      this.#usedMs += this.#clock.now() - startMs;
    }
  }
}
