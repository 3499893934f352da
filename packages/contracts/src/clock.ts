// Interfaces for time and randomness, along with the real system clock. Tests and simulators
// substitute their own implementations to make runs deterministic.

import { inEmptyContext } from "./internal/empty-context.ts";

/** A source of time, timers and deferred callbacks. */
export type Clock = {
  /**
   * Returns monotonic time in milliseconds since an arbitrary starting point. It never goes
   * backwards.
   */
  now(): number;
  /**
   * Returns the number of milliseconds since the Unix epoch.
   *
   * The wall clock can jump in either direction at any time, so timers never depend on it.
   * Comparing it with `now` shows whether the monotonic clock has been stopped, as happens when the
   * host is suspended.
   */
  wallTime(): number;
  /**
   * Calls `callback` once, at or after the time when `now` reaches `atMs`. Returns a function that
   * cancels the timer and is safe to call more than once.
   */
  schedule(atMs: number, callback: () => void): () => void;
  /**
   * Calls `callback` once, after any I/O that's already pending in this event loop turn has been
   * handled. It can't be cancelled.
   *
   * Like any function, `defer` can throw on stack overflow, so only set a flag such as `isDeferred`
   * after it returns. Otherwise you could end up waiting for a callback that was never scheduled.
   */
  defer(callback: () => void): void;
};

/** Returns a random number from 0 (inclusive) to 1 (exclusive), like `Math.random`. */
export type Random = () => number;

/** The longest delay that `setTimeout` supports. Longer delays are handled by chaining timers. */
const MAX_TIMER_MS = 2 ** 31 - 1;
/**
 * Delays of at least this length are padded by one millisecond. Otherwise about one timer in three
 * fires early and has to be rescheduled, which wakes an idle process twice.
 */
const LONG_DELAY_MS = 200;

/**
 * The real system clock, for both Node.js and browsers. Callbacks don't inherit any
 * `AsyncLocalStorage` context, because a single timer often does work on behalf of many callers.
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
    // The runtime's timers use a separate clock with millisecond resolution, so they can fire
    // slightly before `now` reaches `atMs`. Reschedule if that happens.
    const onTimer = (): void => {
      if (performance.now() < atMs) arm();
      else callback();
    };
    inEmptyContext(arm);
    return () => clearTimeout(timer);
  },
  defer(callback) {
    // `setImmediate` runs after the poll phase, so all input that arrived during this turn is
    // delivered first. Browsers don't have it, so fall back to a timer there.
    if (typeof setImmediate === "function") inEmptyContext(() => setImmediate(callback));
    else setTimeout(callback, 0);
  },
};
