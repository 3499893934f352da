// Retries requests after transient failures, such as an election or a lost message. Reads use
// `retry`, while the call layer has its own retry loop with the same timing.

import { type Clock, isQuorateError } from "@quorate/contracts";
import { aborted, type TimeSlicer } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { DEFAULT_TIMEOUT_MS, outcomeUnknown } from "@quorate/raft/internal";
import type { LeaderChanges } from "./leader-changes.ts";

/** The timeout for the first attempt. It doubles each time an attempt times out. */
export const FIRST_ATTEMPT_MS = 500;
/**
 * The timeout for the first attempt at a client's call. It's longer because clients can overload
 * the leader, and resending every slow call would make that worse. A new leader still triggers a
 * retry at once, so this only delays recovery from a lost message.
 */
export const FIRST_CLIENT_ATTEMPT_MS = 2500;
/**
 * The maximum timeout for a single attempt, which bounds how long one lost message can delay a
 * call.
 */
export const MAX_ATTEMPT_MS = 8_000;
const FIRST_PAUSE_MS = 10;
const MAX_PAUSE_MS = 200;

/**
 * Returns the exponential backoff delay for the next attempt, given the number of earlier pauses.
 */
export function pauseMsAfter(pauses: number): number {
  return Math.min(FIRST_PAUSE_MS * 2 ** pauses, MAX_PAUSE_MS);
}

/**
 * Controls how long to keep retrying. `isOpen` returns false once further attempts can't succeed.
 */
type RetryOptions = {
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly clock: Clock;
  readonly isOpen: () => boolean;
  readonly leaderChanges: LeaderChanges;
  /**
   * Spreads retries out over time. Otherwise a burst of retries would block the event loop and
   * cause the same requests to fail again.
   */
  readonly slicer: TimeSlicer;
};

/**
 * Calls `attempt` until it succeeds, fails with a non-retryable error, or runs past the deadline.
 * Rejects with the last error, whose outcome is `unknown` if any earlier attempt may have taken
 * effect.
 */
export async function retry<T>(
  { clock, isOpen, leaderChanges, slicer, timeoutMs = DEFAULT_TIMEOUT_MS, signal }: RetryOptions,
  attempt: (options: CallOptions) => Promise<T>,
): Promise<T> {
  const deadlineMs = clock.now() + timeoutMs;
  let mayHaveEffect = false;
  let attemptMs = FIRST_ATTEMPT_MS;
  let startMs = 0;
  const begin = (): Promise<T> => {
    startMs = clock.now();
    // The deadline may have passed while the process was stalled.
    const leftMs = Math.min(Math.max(0, deadlineMs - startMs), attemptMs);
    return attempt({ timeoutMs: leftMs, ...(signal !== undefined && { signal }) });
  };
  for (let tries = 0; ; tries += 1) {
    if (isAborted(signal)) {
      throw aborted(signal?.reason, mayHaveEffect ? "unknown" : "none");
    }
    const leadersBefore = leaderChanges.count;
    try {
      return await (tries === 0 ? begin() : slicer.run(begin));
    } catch (error) {
      if (!isQuorateError(error)) throw error;
      mayHaveEffect ||= error.outcome !== "none";
      if (clock.now() >= startMs + attemptMs) {
        attemptMs = Math.min(2 * attemptMs, MAX_ATTEMPT_MS);
      }
      // Skip the backoff after the first failure, because the rejection may have identified the
      // leader.
      const hasNewLeader = tries === 0 || leaderChanges.count !== leadersBefore;
      const pauseMs = hasNewLeader ? 0 : pauseMsAfter(tries);
      const isLast =
        !error.retryable || !isOpen() || isAborted(signal) || clock.now() + pauseMs >= deadlineMs;
      if (isLast) {
        const hidesEffect = mayHaveEffect && error.outcome === "none";
        throw hidesEffect ? outcomeUnknown(error.message) : error;
      }
      await leaderChanges.pause(clock, pauseMs, signal);
    }
  }
}

function isAborted(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true;
}
