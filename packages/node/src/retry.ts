// Retries a request after temporary failures, such as an election or a lost message. Reads use
// `retry`. The call layer has a loop of its own, with the same timing.

import { type Clock, isQuorateError } from "@quorate/contracts";
import { aborted, type TimeSlicer } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { DEFAULT_TIMEOUT_MS, outcomeUnknown } from "@quorate/raft/internal";
import type { LeaderChanges } from "./leader-changes.ts";

/** The time for the first attempt. It doubles after each attempt that has used all of it. */
export const FIRST_ATTEMPT_MS = 500;
/** The most time for one attempt. A lost message delays a call by the time of one attempt. */
export const MAX_ATTEMPT_MS = 8_000;
const FIRST_PAUSE_MS = 10;
const MAX_PAUSE_MS = 200;

/** Returns the pause before the next attempt, after this many earlier pauses. */
export function pauseMsAfter(pauses: number): number {
  return Math.min(FIRST_PAUSE_MS * 2 ** pauses, MAX_PAUSE_MS);
}

/** Where and how long to retry. `isOpen` returns false when further attempts are useless. */
type RetryOptions = {
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly clock: Clock;
  readonly isOpen: () => boolean;
  readonly leaderChanges: LeaderChanges;
  /** Without it, the retries of a burst would block the node, and so cause their next failure. */
  readonly slicer: TimeSlicer;
};

/**
 * Retries an attempt until it succeeds, fails with an error that is not retryable, or the deadline
 * passes. Rejects with the last error. The outcome of that error is `unknown` if an earlier attempt
 * may have taken effect.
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
      // The first rejection may name the leader, which can be asked at once.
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
