// Ports for time and randomness, and the clock of the process. A simulator passes its own instead.

/** A source of time and of callbacks. */
export type Clock = {
  /** Monotonic milliseconds from an arbitrary origin; never decreases. */
  now(): number;
  /**
   * Milliseconds since the Unix epoch. May be set forward or back at any time, so nothing is scheduled by it: it only shows
   * that the monotonic clock stood still, as on a suspended machine.
   */
  wallTime(): number;
  /** Calls back once, at `atMs` or later. The returned function cancels; calling it twice is harmless. */
  schedule(atMs: number, callback: () => void): () => void;
  /** Calls back once, after the inputs that are already waiting in this turn of the event loop. Cannot be cancelled. */
  defer(callback: () => void): void;
};

/** A random number, 0 inclusive to 1 exclusive. */
export type Random = () => number;

/** The longest delay that timers accept. Longer delays use several timers in sequence. */
const MAX_TIMER_MS = 2 ** 31 - 1;
/**
 * Timers of this length get a spare millisecond. Without it, about every third timer fires early,
 * and wakes an idle process twice.
 */
const LONG_DELAY_MS = 200;

/** The clocks and timers of this process, in Node and in browsers. */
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
    // The runtime measures whole milliseconds with a clock of its own, so a timer may fire before
    // `now` has reached `atMs`.
    const onTimer = (): void => (performance.now() < atMs ? arm() : callback());
    arm();
    return () => clearTimeout(timer);
  },
  defer(callback) {
    // `setImmediate` runs after the poll phase, which delivers all input that has arrived in this turn. Browsers do not have
    // it.
    if (typeof setImmediate === "function") setImmediate(callback);
    else setTimeout(callback, 0);
  },
};
