// Submissions are the interface between the two halves of the call layer. The code in callers/
// creates them, and the code in leader/ queues them, executes them and reports their results.

import type { EntryId, QuorateError } from "@quorate/contracts";
import {
  bundleSize,
  type CallOrigin,
  type RequestId,
  type Request,
  traceBytesOf,
} from "@quorate/state/protocol";

/** A committed completion that hasn't been decoded yet. Provisional completions have index 0. */
export type EncodedResult = EntryId & {
  readonly completion: Uint8Array;
  /** True if the completion came from the result cache instead of from running the call. */
  readonly replayed: boolean;
  /** True if the cached completion was found by idempotency key rather than by sequence number. */
  readonly isByKey?: boolean;
};

/**
 * A single attempt at a request. Unless it's withdrawn, it ends with exactly one call to `onResult`
 * or `onFailure`. It may take effect at any time after it's submitted.
 */
export type Submission = {
  readonly request: Request;
  /** True if the request was made by a node itself rather than on behalf of a client. */
  readonly isFromNode?: boolean;
  /**
   * True if the caller has given up, in which case the leader drops the request if it's still
   * queued.
   */
  readonly isCancelled: boolean;
  /** Called when the leader drops a cancelled request from its queue. */
  onDropped?(): void;
  onResult(result: EncodedResult): void;
  onFailure(error: QuorateError): void;
};

/** Accepts submissions. This is the call layer on the leader, and the forwarder on a follower. */
export type Destination<Item extends Submission = Submission> = {
  submit(submission: Item): void;
  /**
   * Removes a submission if it's still queued. Returns true if it was removed, which guarantees
   * that it had no effect, and false in every other case.
   */
  withdraw(submission: Item): boolean;
};

/** Returns the call's session and sequence number, which are the same for all of its attempts. */
export function requestIdOf({ request }: Submission): RequestId | undefined {
  return request.type === "call" ? request.requestId : undefined;
}

export function withOrigin(request: Request, origin: CallOrigin | undefined): Request {
  return origin !== undefined && request.type === "call" ? { ...request, origin } : request;
}

/** Returns the number of writes that a request represents, for use in metrics. */
export function callsIn(request: {
  readonly body: Uint8Array;
  readonly isBundle?: boolean | undefined;
}): number {
  return request.isBundle ? bundleSize(request.body) : 1;
}

/** The estimated memory overhead of each queued request. */
const OVERHEAD_BYTES = 512;

/** A FIFO queue, implemented as two stacks so that `take` doesn't have to `shift` an array. */
export class SubmissionQueue {
  sizeBytes = 0;
  /** Recently added submissions, with the newest at the end. */
  #arrived: Submission[] = [];
  /** Older submissions in reverse order, so that the oldest can be popped first. */
  #next: Submission[] = [];
  /**
   * The submissions in the stacks that haven't been removed, built lazily by `remove`. Without this
   * set, a burst of timeouts would scan the stacks once per call and block the leader for seconds.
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

  /** Inserts submissions at the front of the queue. */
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

  /**
   * Removes a submission, or returns false if it isn't in the queue. A removed submission must not
   * be added again.
   */
  remove(submission: Submission): boolean {
    this.#present ??= new Set(this.#next.concat(this.#arrived));
    if (!this.#present.delete(submission)) return false;
    this.sizeBytes -= sizeOf(submission);
    // Compact the stacks once most of their entries have been removed. A leader that can't commit
    // never calls `take`, so it would otherwise keep the removed requests in memory.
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

/** Estimates the memory used by a queued submission. */
export function sizeOf({ request }: Submission): number {
  if (request.type !== "call") return OVERHEAD_BYTES;
  return OVERHEAD_BYTES + request.body.length + traceBytesOf(request);
}
