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
   * Extra time allowed after `timeoutMs`. The archive upload may have used up the whole timeout,
   * and even a healthy disk needs a moment to close.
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
  // Start the grace period's timer only after the first one fires, so that a paused process still
  // gets the full grace period when it resumes. Both use real time, because a test's fake timers
  // could expire before real files have had a chance to close.
  let cancel = afterRealTime(Math.ceil(timeoutMs), () => {
    cancel = afterRealTime(Math.ceil(graceMs), () => reject(onTimeout()));
  });
  void closing.finally(() => cancel()).then(resolve, reject);
  return promise;
}
