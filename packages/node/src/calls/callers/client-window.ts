// Limits how much client traffic a follower has in flight to the leader.
//
// Forwarded requests share a connection and the leader's queue with the follower's own calls, such
// as lock renewals. Without a limit, a burst of client writes would fill both, and the renewals
// would be dropped or rejected. Client requests therefore wait here, while the node's own calls go
// straight past them.

import { sizeOf, type Submission, SubmissionQueue } from "../submission.ts";

/** A quarter of the TCP transport's default send queue. */
const MAX_WINDOW_BYTES = 4 * 1024 * 1024;
/** The number of followers that can use their whole window without filling the leader's queue. */
const FOLLOWERS = 8;

export class ClientWindow<Item extends Submission> {
  readonly #queue = new SubmissionQueue();
  readonly #maxQueuedBytes: number;
  readonly #windowBytes: number;
  readonly #inFlight = new Set<Submission>();
  #inFlightBytes = 0;
  /** The term of the leader that the requests in flight were sent to. */
  #term = 0;

  /** `maxQueuedBytes` is the leader's limit for its own queue, which this queue mirrors. */
  constructor(maxQueuedBytes: number) {
    this.#maxQueuedBytes = maxQueuedBytes;
    this.#windowBytes = Math.min(MAX_WINDOW_BYTES, maxQueuedBytes / FOLLOWERS);
  }

  get hasQueued(): boolean {
    return this.#queue.size > 0;
  }

  /** Queues a request, or returns false if the queue is full. */
  add(submission: Item): boolean {
    if (this.#queue.sizeBytes >= this.#maxQueuedBytes) return false;
    this.#queue.add(submission);
    return true;
  }

  /** See `Destination.withdraw`. */
  remove(submission: Item): boolean {
    return this.#queue.remove(submission);
  }

  /** Takes the oldest requests that can be sent to the leader of `term` right now. */
  take(term: number): Item[] {
    // A paused leader never responds, so don't let its requests hold up those to its successor.
    if (term !== this.#term) {
      this.#term = term;
      this.#inFlight.clear();
      this.#inFlightBytes = 0;
    }
    const taken: Item[] = [];
    while (this.#inFlightBytes < this.#windowBytes) {
      const submission = this.#queue.take() as Item | undefined; // `add` only accepts items
      if (submission === undefined) break;
      if (submission.isCancelled) {
        submission.onDropped?.();
        continue;
      }
      this.#inFlight.add(submission);
      this.#inFlightBytes += sizeOf(submission);
      taken.push(submission);
    }
    return taken;
  }

  takeAll(): Submission[] {
    return this.#queue.takeAll();
  }

  /** Makes room for more requests once the leader has responded, or has failed to. */
  release(submission: Submission): void {
    if (this.#inFlight.delete(submission)) this.#inFlightBytes -= sizeOf(submission);
  }
}
