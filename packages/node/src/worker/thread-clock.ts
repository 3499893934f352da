// One time for several threads, whose monotonic clocks may count from different origins. Reports of
// the worker and the end of a lease are times on the clock of the application's thread.

import { type Clock, systemClock } from "@quorate/contracts";

/** An error of the origin lengthens the leases that a thread sees by as much. */
const MAX_ERROR_MS = 0.1;
const MAX_ATTEMPTS = 100;

/** Returns the origin of this thread's `performance.now()` on the clock that all threads share. */
export function clockOriginMs(): number {
  for (let attempt = 1; ; attempt += 1) {
    const beforeMs = sharedNowMs();
    const ownMs = performance.now();
    // The thread may have been descheduled between the two readings.
    const isExact = sharedNowMs() - beforeMs < MAX_ERROR_MS;
    if (isExact || attempt === MAX_ATTEMPTS) return beforeMs - ownMs;
  }
}

/** Returns a clock for this thread that counts from another thread's `clockOriginMs`. */
export function clockWithOrigin(originMs: number): Clock {
  const shiftMs = clockOriginMs() - originMs;
  return {
    ...systemClock,
    now: () => systemClock.now() + shiftMs,
    schedule: (atMs, callback) => {
      // The extra microsecond keeps rounding from firing the timer just before `atMs`.
      return systemClock.schedule(atMs - shiftMs + 0.001, callback);
    },
  };
}

function sharedNowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
