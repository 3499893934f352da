// Gives several threads a common time base, since their monotonic clocks can have different
// origins. Worker reports and lease expiry times are all expressed on the application thread's
// clock.

import { type Clock, systemClock } from "@quorate/contracts";

/**
 * The tolerance when measuring a clock's origin. Any error extends the leases that a thread sees by
 * the same amount.
 */
const MAX_ERROR_MS = 0.1;
const MAX_ATTEMPTS = 100;

/** Returns the origin of this thread's `performance.now()`, measured on the process-wide clock. */
export function clockOriginMs(): number {
  for (let attempt = 1; ; attempt += 1) {
    const beforeMs = sharedNowMs();
    const ownMs = performance.now();
    // Retry if the readings are too far apart, which happens if the thread is descheduled between
    // them.
    const isExact = sharedNowMs() - beforeMs < MAX_ERROR_MS;
    if (isExact || attempt === MAX_ATTEMPTS) return beforeMs - ownMs;
  }
}

/** Returns a clock for this thread that uses another thread's `clockOriginMs` as its origin. */
export function clockWithOrigin(originMs: number): Clock {
  const shiftMs = clockOriginMs() - originMs;
  return {
    ...systemClock,
    now: () => systemClock.now() + shiftMs,
    schedule: (atMs, callback) => {
      // Add a microsecond so that rounding can't make the timer fire just before `atMs`.
      return systemClock.schedule(atMs - shiftMs + 0.001, callback);
    },
  };
}

function sharedNowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
