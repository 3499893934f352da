// A fake clock for tests. Time only moves when the test advances it, so tests that involve long
// timeouts finish instantly and give the same result on every host.

import { type Clock, QuorateError, systemClock } from "@quorate/contracts";
import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";

export type VirtualClockOptions = {
  /**
   * The number of real event loop turns that must pass without a deferred callback before time
   * advances. One turn is enough to run all pending promise callbacks. Increase this if the code
   * under test needs more, for example to read a `Response` body. Defaults to 1, which is also the
   * minimum.
   */
  readonly idleTurns?: number;
};

type Timer = { readonly atMs: number; readonly callback: () => void };

const optionsSchema = schema.exactObject<VirtualClockOptions>({
  idleTurns: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * A `Clock` that starts at 0 and only advances when you tell it to.
 *
 * Timers fire in time order, on whole milliseconds. Timers that are due at the same time fire in
 * the order they were scheduled. Deferred callbacks run before time advances or at the end of the
 * current real event loop turn, whichever comes first.
 */
export class VirtualClock implements Clock {
  readonly #idleTurns: number;
  #nowMs = 0;
  #wallOffsetMs = 0;
  /** Pending timers, sorted by due time with the earliest first. */
  readonly #timers: Timer[] = [];
  readonly #deferred: (() => void)[] = [];
  #deferredTotal = 0;

  constructor(options: VirtualClockOptions = {}) {
    check(optionsSchema, {
      name: "",
      value: options,
      hint: "Fix this `VirtualClock` option.",
    });
    this.#idleTurns = options.idleTurns ?? 1;
  }

  /** The due times of all pending timers, in ascending order. */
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
   * Advances time by `ms`, firing timers as they become due. Promise callbacks and deferred
   * callbacks are allowed to finish before each step, and again before this method resolves.
   */
  async run(ms: number): Promise<void> {
    checkArgument(schema.duration, "ms", ms);
    const endMs = this.#nowMs + ms;
    do {
      await this.#idle();
    } while (this.#fireNext(endMs));
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  /**
   * A synchronous version of `run`, for code that doesn't use promises. Promise callbacks won't run
   * until after it returns.
   */
  runSync(ms: number): void {
    checkArgument(schema.duration, "ms", ms);
    const endMs = this.#nowMs + ms;
    do {
      while (this.#deferred.length > 0) this.#runDeferred();
    } while (this.#fireNext(endMs));
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  /**
   * Advances time until `promise` settles, then resolves or rejects with the same result.
   *
   * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if the promise is still pending when there are
   *   no timers left.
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
      message:
        `The promise is still pending at ${this.#nowMs} ms, and ` +
        "there are no timers left to fire.",
      hint:
        "Make sure that the code under test uses this clock. If it waits for I/O, raise " +
        "`idleTurns`.",
    });
  }

  /**
   * Advances time without firing any timers, as if the process were paused or busy. Overdue timers
   * fire the next time the clock runs.
   */
  skip(ms: number): void {
    checkArgument(schema.duration, "ms", ms);
    this.#nowMs += ms;
  }

  /**
   * Like `skip`, but fires the overdue timers afterwards, as if the process had resumed from a
   * pause.
   */
  async jump(ms: number): Promise<void> {
    this.skip(ms);
    await this.run(0);
  }

  /**
   * Moves the wall clock forwards or backwards without affecting monotonic time, as if the host had
   * been suspended or its clock adjusted.
   */
  moveWallTime(ms: number): void {
    checkArgument(schema.number, "ms", ms);
    this.#wallOffsetMs += ms;
  }

  /**
   * Advances to the earliest timer and fires every timer that's due by then. Returns false without
   * doing anything if no timer is due by `endMs`.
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

  /** Removes a pending timer. Returns false if it has already fired or been cancelled. */
  #remove(timer: Timer): boolean {
    const position = this.#timers.indexOf(timer);
    if (position >= 0) this.#timers.splice(position, 1);
    return position >= 0;
  }

  #runDeferred(): void {
    for (const callback of this.#deferred.splice(0)) callback();
  }

  /** Resolves once the code under test is idle and can't make progress until a timer fires. */
  async #idle(): Promise<void> {
    let quietTurns = 0;
    while (quietTurns < this.#idleTurns) {
      const totalBefore = this.#deferredTotal;
      await new Promise<void>((resolve) => systemClock.defer(resolve));
      quietTurns = this.#deferredTotal === totalBefore ? quietTurns + 1 : 0;
    }
  }
}
