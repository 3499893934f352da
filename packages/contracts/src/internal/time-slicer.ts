// Spreads a burst of small tasks across multiple event loop turns.
//
// A single event, such as confirming leadership, can unblock thousands of pending reads. Running
// them all in one turn would stall the node long enough for it to lose leadership.

import type { Clock } from "../clock.ts";

/** How long tasks can run in total before we yield to the event loop. */
const SLICE_MS = 10;

export class TimeSlicer {
  readonly #clock: Clock;
  #usedMs = 0;
  /** Resolves once the most recently queued task has run. Undefined if the queue is empty. */
  #newest: Promise<void> | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs a task after all previously queued tasks, or immediately if possible. If the task returns
   * a promise, later tasks don't wait for it to settle.
   */
  run<Value>(task: () => Value | Promise<Value>): Value | Promise<Value> {
    const mustWait = this.#newest !== undefined || this.#usedMs >= SLICE_MS;
    return mustWait ? this.#runLater(task) : this.#runNow(task);
  }

  /**
   * Queues a task by chaining promises. With a plain callback queue, the task would run in another
   * caller's `AsyncLocalStorage` context.
   */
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
