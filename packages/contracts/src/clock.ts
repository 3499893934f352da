// The ports for time and randomness, and the clock of the process. Tests and simulators pass their
// own implementations, which makes their runs repeatable.

import { inEmptyContext } from "./internal/empty-context.ts";

/** A source of time, timers and deferred callbacks. */
export type Clock = {
  /** Returns monotonic time in milliseconds from an arbitrary origin. It never decreases. */
  now(): number;
  /**
   * Returns milliseconds since the Unix epoch.
   *
   * The wall clock may be set forward or back at any time, so no timer depends on it. A comparison
   * with `now` reveals that the monotonic clock stood still, as it does on a suspended machine.
   */
  wallTime(): number;
  /**
   * Calls `callback` once, when `now` has reached `atMs` or later. Returns a function that cancels
   * the timer. Cancelling twice is harmless.
   */
  schedule(atMs: number, callback: () => void): () => void;
  /**
   * Calls `callback` once, after the IO that is already waiting in this turn of the event loop. The
   * call cannot be cancelled.
   *
   * Like any call, it throws if the stack overflows. So set a flag such as `isDeferred` only after
   * it has returned. Otherwise the flag would wait for a callback that never comes.
   */
  defer(callback: () => void): void;
};

/** Returns a random number from 0 (inclusive) to 1 (exclusive), like `Math.random`. */
export type Random = () => number;

/** The longest delay that `setTimeout` accepts. A longer delay uses several timers in sequence. */
const MAX_TIMER_MS = 2 ** 31 - 1;
/**
 * Delays of at least this length get one spare millisecond. Without it, about every third timer
 * fires early and must be restarted, which wakes an idle process twice.
 */
const LONG_DELAY_MS = 200;

/**
 * The clocks and timers of this process, in Node and in browsers. Callbacks see no store of an
 * `AsyncLocalStorage`, because one timer often works for many callers.
 */
export const systemClock: Clock = {
  now: () => performance.now(),
  wallTime: () => Date.now(),
  schedule(atMs, callback) {
    let timer: ReturnType<typeof setTimeout>;
    const arm = (): void => {
      const delayMs = Math.max(0, Math.ceil(atMs - performance.now()));
      const spareMs = delayMs >= LONG_DELAY_MS ? 1 : 0;
      timer = setTimeout(onTimer, Math.min(delayMs + spareMs, MAX_TIMER_MS));
    };
    // The runtime measures timers in whole milliseconds with its own clock, so a timer may fire
    // before `now` has reached `atMs`.
    const onTimer = (): void => {
      if (performance.now() < atMs) arm();
      else callback();
    };
    inEmptyContext(arm);
    return () => clearTimeout(timer);
  },
  defer(callback) {
    // `setImmediate` runs after the poll phase, which delivers all input that has arrived in this
    // turn. Browsers have no `setImmediate`.
    if (typeof setImmediate === "function") inEmptyContext(() => setImmediate(callback));
    else setTimeout(callback, 0);
  },
};
