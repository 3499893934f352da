// A submission connects the two sides of this layer: callers/ creates it, and leader/ queues it,
// runs it and reports its result.

import type { EntryId, QuorateError } from "@quorate/contracts";
import { bundleSize, type RequestId, type Request, traceBytesOf } from "@quorate/state/protocol";

/** A committed completion, still as bytes. A provisional completion has the index 0. */
export type EncodedResult = EntryId & {
  readonly completion: Uint8Array;
  readonly replayed: boolean;
};

/**
 * One attempt of a request. It ends with one call of `onResult` or `onFailure`, unless it is
 * withdrawn. It may take effect from the moment at which it is submitted.
 */
export type Submission = {
  readonly request: Request;
  /** True if a node makes the request for itself, and not for a client. */
  readonly isFromNode?: boolean;
  /** True if the caller has given up. The leader then drops the request if it is still queued. */
  readonly isCancelled: boolean;
  /** Called if the leader skips the cancelled request in its queue. */
  onDropped?(): void;
  onResult(result: EncodedResult): void;
  onFailure(error: QuorateError): void;
};

/** Takes submissions: the call layer of a leader, or the forwarder of a follower. */
export type Destination<Item extends Submission = Submission> = {
  submit(submission: Item): void;
  /**
   * Removes a submission that waits in a queue, and returns true. That proves that it has no
   * effect. Returns false wherever else the submission is.
   */
  withdraw(submission: Item): boolean;
};

/** Returns the session and the sequence number, which all attempts of a call share. */
export function requestIdOf({ request }: Submission): RequestId | undefined {
  return request.type === "call" ? request.requestId : undefined;
}

/** Returns how many writes a request counts as in metrics. */
export function callsIn(request: {
  readonly body: Uint8Array;
  readonly isBundle?: boolean | undefined;
}): number {
  return request.isBundle ? bundleSize(request.body) : 1;
}

/** The estimated memory of the objects around a queued request. */
const OVERHEAD_BYTES = 512;

/** A first-in, first-out queue. It uses two stacks, so that `take` needs no `shift`. */
export class SubmissionQueue {
  sizeBytes = 0;
  /** New submissions, newest last. */
  #arrived: Submission[] = [];
  /** Earlier submissions, oldest last. */
  #next: Submission[] = [];
  /**
   * The submissions of the stacks that were not removed. Only `remove` creates it. A search of the
   * stacks for each call of a burst that times out would block the leader for seconds.
   */
  #present: Set<Submission> | undefined;

  get size(): number {
    return this.#present?.size ?? this.#arrived.length + this.#next.length;
  }

  add(submission: Submission): void {
    this.#arrived.push(submission);
    this.#present?.add(submission);
    this.sizeBytes += sizeOf(submission);
  }

  /** Puts submissions in front of all others. */
  putBack(submissions: readonly Submission[]): void {
    for (const submission of submissions.toReversed()) {
      this.#next.push(submission);
      this.#present?.add(submission);
      this.sizeBytes += sizeOf(submission);
    }
  }

  take(): Submission | undefined {
    for (let oldest = this.#pop(); oldest !== undefined; oldest = this.#pop()) {
      const wasRemoved = this.#present?.delete(oldest) === false;
      if (wasRemoved) continue;
      this.sizeBytes -= sizeOf(oldest);
      return oldest;
    }
    this.#present = undefined;
    return undefined;
  }

  /** Returns false if the submission is not in this queue. It must not be added again. */
  remove(submission: Submission): boolean {
    this.#present ??= new Set(this.#next.concat(this.#arrived));
    if (!this.#present.delete(submission)) return false;
    this.sizeBytes -= sizeOf(submission);
    // A leader that cannot commit takes nothing, and would keep the removed requests in memory.
    const isMostlyRemoved = 2 * this.size < this.#arrived.length + this.#next.length;
    if (isMostlyRemoved) this.putBack(this.takeAll());
    return true;
  }

  takeAll(): Submission[] {
    const stacked = this.#next.toReversed().concat(this.#arrived);
    const all = stacked.filter((submission) => this.#present?.has(submission) ?? true);
    this.#next = [];
    this.#arrived = [];
    this.#present = undefined;
    this.sizeBytes = 0;
    return all;
  }

  #pop(): Submission | undefined {
    if (this.#next.length === 0 && this.#arrived.length > 0) {
      this.#next = this.#arrived.toReversed();
      this.#arrived = [];
    }
    return this.#next.pop();
  }
}

/** Returns the estimated memory of a waiting submission. */
export function sizeOf({ request }: Submission): number {
  if (request.type !== "call") return OVERHEAD_BYTES;
  return OVERHEAD_BYTES + request.body.length + traceBytesOf(request);
}
