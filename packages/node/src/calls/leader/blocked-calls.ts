// The calls that an engine cannot run yet, for example because another caller has its write lock.
// They wait here in their order, so that the leader can run the calls of other engines.

import { outcomeUnknown } from "@quorate/raft/internal";
import type { Engine } from "@quorate/state";
import { requestIdOf, sizeOf, type Submission } from "../submission.ts";

/** Under overload, a search for each rejected call would take quadratic time. */
const SWEEP_EVERY_MS = 10;

export class BlockedCalls {
  sizeBytes = 0;
  readonly #engines: readonly Engine[];
  /** One submission for each call, oldest call first. */
  readonly #calls = new Map<unknown, Submission>();
  #nextSweepMs = -Infinity;

  constructor(engines: readonly Engine[]) {
    this.#engines = engines;
  }

  /** The number of calls whose callers still wait. */
  get size(): number {
    return [...this.#calls.values()].filter(({ isCancelled }) => !isCancelled).length;
  }

  /** True if `take` has a call. */
  get canContinue(): boolean {
    if (this.#calls.size === 0) return false;
    const request = this.#calls.values().next().value?.request;
    return request?.type === "call" && !this.#engines[request.engine]?.isBlocked(request.body);
  }

  /**
   * A follower retries a call that waits for long, and then awaits only the latest attempt. That
   * attempt takes the place of the earlier one.
   *
   * In a place of its own, it could wait for the lock that the earlier attempt has taken. And
   * pending attempts would fill the limit for calls between nodes, so that this leader would
   * drop the calls of the lock's holder.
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
    // A rejection would promise that the call has no effect. But if the transport has duplicated a
    // message, the caller knows of only one attempt, and its call still runs.
    earlier.onFailure(outcomeUnknown("a later attempt of the call waits in its place"));
  }

  /** Returns the oldest call, unless its engine still blocks it. */
  take(): Submission | undefined {
    const oldest = this.canContinue ? this.#calls.entries().next().value : undefined;
    if (oldest === undefined) return undefined;
    const [call, submission] = oldest;
    this.#calls.delete(call);
    this.sizeBytes -= sizeOf(submission);
    return submission;
  }

  /** Returns false if the submission does not wait here. */
  remove(submission: Submission): boolean {
    const call = identityOf(submission);
    if (this.#calls.get(call) !== submission) return false;
    this.#calls.delete(call);
    this.sizeBytes -= sizeOf(submission);
    return true;
  }

  /** Frees the room of the calls whose callers have given up. */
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

/** Keeps the earlier request. The later one is marked as a retry, but no leader was lost. */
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
