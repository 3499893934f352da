// A clock for tests. Its time stands still until the test moves it, so a test of a long timeout
// takes no real time and gives the same result on every machine.

import { type Clock, QuorateError, systemClock } from "@quorate/contracts";
import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";

export type VirtualClockOptions = {
  /**
   * The turns of the real event loop that must pass without a deferred callback before time moves
   * on. One turn completes all promise callbacks. Raise the number if the code under test needs
   * several turns, for example to read the body of a `Response`. Default 1, at least 1.
   */
  readonly idleTurns?: number;
};

type Timer = { readonly atMs: number; readonly callback: () => void };

const optionsSchema = schema.exactObject<VirtualClockOptions>({
  idleTurns: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * A `Clock` that starts at 0 and moves only when one of its methods moves it.
 *
 * Timers fire on whole milliseconds, in the order of their times. Timers with the same time fire in
 * the order in which they were scheduled. Deferred callbacks run before time moves, or else at the
 * end of the current turn of the real event loop.
 */
export class VirtualClock implements Clock {
  readonly #idleTurns: number;
  #nowMs = 0;
  #wallOffsetMs = 0;
  /** Sorted: the timer that fires next comes first. */
  readonly #timers: Timer[] = [];
  readonly #deferred: (() => void)[] = [];
  #deferredTotal = 0;

  constructor(options: VirtualClockOptions = {}) {
    check(optionsSchema, {
      name: "",
      value: options,
      hint: "Correct this option of VirtualClock.",
    });
    this.#idleTurns = options.idleTurns ?? 1;
  }

  /** The times of all timers that have neither fired nor been cancelled, in ascending order. */
  get dueTimesMs(): readonly number[] {
    return this.#timers.map(({ atMs }) => atMs);
  }

  now(): number {
    return this.#nowMs;
  }

  wallTime(): number {
    return this.#nowMs + this.#wallOffsetMs;
  }

  schedule(atMs: number, callback: () => void): () => void {
    const timer = { atMs: Math.ceil(atMs), callback };
    const previous = this.#timers.findLastIndex((other) => other.atMs <= timer.atMs);
    this.#timers.splice(previous + 1, 0, timer);
    return () => {
      this.#remove(timer);
    };
  }

  defer(callback: () => void): void {
    if (this.#deferred.length === 0) systemClock.defer(() => this.#runDeferred());
    this.#deferred.push(callback);
    this.#deferredTotal += 1;
  }

  /**
   * Moves time forward by `ms` and fires the timers that become due. Promise callbacks and deferred
   * callbacks complete before each step in time, and before this method resolves.
   */
  async run(ms: number): Promise<void> {
    checkArgument(schema.duration, "ms", ms);
    const endMs = this.#nowMs + ms;
    do {
      await this.#idle();
    } while (this.#fireNext(endMs));
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  /** Like `run`, for code without promises: no promise callback runs until this method returns. */
  runSync(ms: number): void {
    checkArgument(schema.duration, "ms", ms);
    const endMs = this.#nowMs + ms;
    do {
      while (this.#deferred.length > 0) this.#runDeferred();
    } while (this.#fireNext(endMs));
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  /**
   * Moves time forward until the promise settles, and passes on its value or its rejection.
   *
   * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if the promise is pending and no timer is left.
   */
  async settle<Value>(promise: Promise<Value>): Promise<Value> {
    const state = { isSettled: false };
    void Promise.allSettled([promise]).finally(() => {
      state.isSettled = true;
    });
    do {
      await this.#idle();
      if (state.isSettled) return promise;
    } while (this.#fireNext(Number.POSITIVE_INFINITY));
    throw new QuorateError({
      code: "QUORATE_ARGUMENT_INVALID",
      message: `The promise is still pending at ${this.#nowMs} ms, with no timer left.`,
      hint: "Pass this clock to the code under test. If that code waits for IO, raise idleTurns.",
    });
  }

  /**
   * Moves time forward without firing a timer, as if the process were paused or busy. The timers
   * that became due fire late, when the clock runs again.
   */
  skip(ms: number): void {
    checkArgument(schema.duration, "ms", ms);
    this.#nowMs += ms;
  }

  /** Like `skip`, but then fires the timers that became due, as at the end of a pause. */
  async jump(ms: number): Promise<void> {
    this.skip(ms);
    await this.run(0);
  }

  /** Moves only the wall clock, forward or back, as if the machine were suspended or adjusted. */
  moveWallTime(ms: number): void {
    checkArgument(schema.number, "ms", ms);
    this.#wallOffsetMs += ms;
  }

  /**
   * Moves to the time of the earliest timer, and fires all timers that are due then. Returns false
   * and does nothing if no timer is due by `endMs`.
   */
  #fireNext(endMs: number): boolean {
    const [first] = this.#timers;
    if (first === undefined || first.atMs > endMs) return false;
    this.#nowMs = Math.max(this.#nowMs, first.atMs);
    const due = this.#timers.filter(({ atMs }) => atMs <= this.#nowMs);
    for (const timer of due) {
      // An earlier callback may have cancelled this timer.
      if (this.#remove(timer)) timer.callback();
    }
    return true;
  }

  /** Returns false if the timer has already fired or been cancelled. */
  #remove(timer: Timer): boolean {
    const position = this.#timers.indexOf(timer);
    if (position >= 0) this.#timers.splice(position, 1);
    return position >= 0;
  }

  #runDeferred(): void {
    for (const callback of this.#deferred.splice(0)) callback();
  }

  /** Resolves when only a timer can make the code under test continue. */
  async #idle(): Promise<void> {
    let quietTurns = 0;
    while (quietTurns < this.#idleTurns) {
      const totalBefore = this.#deferredTotal;
      await new Promise<void>((resolve) => systemClock.defer(resolve));
      quietTurns = this.#deferredTotal === totalBefore ? quietTurns + 1 : 0;
    }
  }
}
