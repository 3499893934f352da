// Prevents `close()` from waiting forever if the disk or state machine hangs.
//
// When the limit is reached, the caller gets an error but the cleanup continues in the background.
// We can't unlock the data directory any earlier, because a pending write could then corrupt the
// files of the next node that opens it.

import { afterRealTime } from "./frozen-clock.ts";

const MAX_TIMER_MS = 2 ** 31 - 1;

type Limit = {
  readonly timeoutMs: number;
  /**
   * Extra time to wait after `timeoutMs` has passed. The final archive upload can use up all of
   * `timeoutMs`, which would otherwise leave no time to close the files, even on a healthy disk.
   */
  readonly graceMs: number;
  /** Returns the error to reject with. */
  readonly onTimeout: () => Error;
};

/** Returns a promise that settles with `closing`, or rejects once the limit has passed. */
export function withCloseLimit(closing: Promise<void>, limit: Limit): Promise<void> {
  const { timeoutMs, graceMs, onTimeout } = limit;
  if (timeoutMs + graceMs > MAX_TIMER_MS) return closing;
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // Use two consecutive timers instead of one long one. If the process is paused past the timeout,
  // it then still gets the full grace period when it resumes. Both timers use real time, because a
  // test's fake timers could expire before the real files have had a chance to close.
  let cancel = afterRealTime(Math.ceil(timeoutMs), () => {
    cancel = afterRealTime(Math.ceil(graceMs), () => reject(onTimeout()));
  });
  void closing.finally(() => cancel()).then(resolve, reject);
  return promise;
}
