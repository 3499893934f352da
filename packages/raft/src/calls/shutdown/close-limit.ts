// Stops `close()` from waiting forever for a hung disk or state machine. Only the caller gives up.
// The cleanup continues, because if we unlocked the directory now, a pending write could land in
// the files of the next node to use it.

import { afterRealTime } from "./frozen-clock.ts";

const MAX_TIMER_MS = 2 ** 31 - 1;

type Limit = {
  readonly timeoutMs: number;
  /** Even a healthy disk needs some time, and the archive may have used up all of `timeoutMs`. */
  readonly graceMs: number;
  /** Returns the error to reject with. */
  readonly onTimeout: () => Error;
};

/** Returns a promise that settles with `closing`, or rejects once the limit has passed. */
export function withCloseLimit(closing: Promise<void>, limit: Limit): Promise<void> {
  const { timeoutMs, graceMs, onTimeout } = limit;
  if (timeoutMs + graceMs > MAX_TIMER_MS) return closing;
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // Use two timers, so that a process that was paused until after the timeout still gets its grace
  // period. Use real time, because fake timers can advance faster than real files can be closed.
  let cancel = afterRealTime(Math.ceil(timeoutMs), () => {
    cancel = afterRealTime(Math.ceil(graceMs), () => reject(onTimeout()));
  });
  void closing.finally(() => cancel()).then(resolve, reject);
  return promise;
}
