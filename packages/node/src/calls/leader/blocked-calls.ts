// Holds calls that an engine can't execute yet, for example because another caller has the write
// lock. Parking them here, in arrival order, lets the leader keep serving calls to other engines.

import { outcomeUnknown } from "@quorate/raft/internal";
import type { Engine } from "@quorate/state";
import { requestIdOf, sizeOf, type Submission } from "../submission.ts";

/**
 * Sweeps are rate-limited, since scanning the list for every rejected call would take quadratic
 * time under overload.
 */
const SWEEP_EVERY_MS = 10;

export class BlockedCalls {
  sizeBytes = 0;
  readonly #engines: readonly Engine[];
  /** Holds one submission per call, oldest first. */
  readonly #calls = new Map<unknown, Submission>();
  #nextSweepMs = -Infinity;

  constructor(engines: readonly Engine[]) {
    this.#engines = engines;
  }

  /** The number of blocked calls that haven't been cancelled. */
  get size(): number {
    return [...this.#calls.values()].filter(({ isCancelled }) => !isCancelled).length;
  }

  /** True if `take` would return a call. */
  get canContinue(): boolean {
    if (this.#calls.size === 0) return false;
    const request = this.#calls.values().next().value?.request;
    return request?.type === "call" && !this.#engines[request.engine]?.isBlocked(request.body);
  }

  /**
   * Adds a blocked call, replacing any earlier attempt of the same call. Followers retry calls that
   * have been blocked for a long time, and only wait for the latest attempt.
   *
   * If the retry were queued separately, it could end up waiting for a lock acquired by the earlier
   * attempt. Stale attempts would also use up the limit on calls between nodes, causing the leader
   * to drop calls from the lock holder.
   */
  add(submission: Submission): void {
    const call = identityOf(submission);
    const earlier = this.#calls.get(call);
    if (earlier === undefined) {
      this.#calls.set(call, submission);
      this.sizeBytes += sizeOf(submission);
      return;
    }
    this.#calls.set(call, inPlaceOf(earlier, submission));
    // Report an unknown outcome, since a rejection would promise that the call had no effect. If
    // the transport duplicated the message, the caller only knows about one attempt, and the call
    // is still going to run.
    earlier.onFailure(outcomeUnknown("this attempt was superseded by a retry of the same call"));
  }

  /** Removes and returns the oldest call, unless it's still blocked. */
  take(): Submission | undefined {
    const oldest = this.canContinue ? this.#calls.entries().next().value : undefined;
    if (oldest === undefined) return undefined;
    const [call, submission] = oldest;
    this.#calls.delete(call);
    this.sizeBytes -= sizeOf(submission);
    return submission;
  }

  /** Removes a submission. Returns false if it wasn't in the list. */
  remove(submission: Submission): boolean {
    const call = identityOf(submission);
    if (this.#calls.get(call) !== submission) return false;
    this.#calls.delete(call);
    this.sizeBytes -= sizeOf(submission);
    return true;
  }

  /** Frees up space by removing calls whose callers have given up. */
  sweep(nowMs: number): void {
    if (nowMs < this.#nextSweepMs) return;
    this.#nextSweepMs = nowMs + SWEEP_EVERY_MS;
    for (const [call, submission] of this.#calls) {
      if (!submission.isCancelled) continue;
      this.#calls.delete(call);
      this.sizeBytes -= sizeOf(submission);
    }
  }

  takeAll(): Submission[] {
    const all = [...this.#calls.values()];
    this.#calls.clear();
    this.sizeBytes = 0;
    return all;
  }
}

function identityOf(submission: Submission): unknown {
  const requestId = requestIdOf(submission);
  return requestId === undefined ? submission : `${requestId.session}/${requestId.sequence}`;
}

/**
 * Pairs the original request with the latest attempt's callbacks. The newer request is marked as a
 * retry, which would trigger the poison guard even though no leader has failed.
 */
function inPlaceOf({ request }: Submission, latest: Submission): Submission {
  return {
    request,
    get isCancelled() {
      return latest.isCancelled;
    },
    onResult: (result) => latest.onResult(result),
    onFailure: (error) => latest.onFailure(error),
  };
}
