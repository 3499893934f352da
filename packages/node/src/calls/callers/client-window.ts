// Limits how much client traffic a follower has in flight to the leader.
//
// Forwarded requests share a connection and the leader's queue with the follower's own calls, such
// as lock renewals. Without a limit, a burst of client writes would fill both, and the renewals
// would be dropped or rejected. Client requests therefore wait here, while the node's own calls go
// straight past them.
//
// Clients renew locks too. So that they don't wait behind bulk writes, small requests switch to a
// second lane whenever the first one is full.

import type { Clock } from "@quorate/contracts";
import { busy } from "@quorate/raft/internal";
import { sizeOf, type Submission } from "../submission.ts";

/** A quarter of the TCP transport's default send queue. */
const MAX_WINDOW_BYTES = 4 * 1024 * 1024;
/** The number of full lanes, across all followers, that the leader's queue has room for. */
const LANES = 8;
const MAX_SMALL_BYTES = 2048;
/**
 * Requests that have waited this long are rejected. If we sent one close to its deadline, it would
 * time out with an unknown outcome, which is much harder for a client to handle.
 */
const MAX_WAIT_MS = 2000;

export class ClientWindow<Item extends Submission> {
  readonly #main: Lane<Item>;
  readonly #small: Lane<Item>;
  /** The term of the leader that the requests in flight were sent to. */
  #term = 0;

  /** `maxQueuedBytes` is the leader's limit for its own queue, which each lane mirrors. */
  constructor(clock: Clock, maxQueuedBytes: number) {
    this.#main = new Lane(clock, maxQueuedBytes);
    this.#small = new Lane(clock, maxQueuedBytes);
  }

  get hasQueued(): boolean {
    return this.#main.hasQueued || this.#small.hasQueued;
  }

  /** Queues a request, or fails it with `QUORATE_BUSY` if the queue is full. */
  add(submission: Item): void {
    const mayOvertake = this.#main.isFull && sizeOf(submission) <= MAX_SMALL_BYTES;
    const lane = mayOvertake ? this.#small : this.#main;
    lane.add(submission);
  }

  /** See `Destination.withdraw`. */
  remove(submission: Item): boolean {
    return this.#main.remove(submission) || this.#small.remove(submission);
  }

  /** Takes the requests that can be sent to the leader of `term` right now. */
  take(term: number): Item[] {
    // A paused leader never responds, so don't let requests sent to it block those for the new one.
    if (term !== this.#term) {
      this.#term = term;
      this.#main.releaseAll();
      this.#small.releaseAll();
    }
    return [...this.#small.take(), ...this.#main.take()];
  }

  takeAll(): Item[] {
    return [...this.#small.takeAll(), ...this.#main.takeAll()];
  }

  /**
   * Frees a request's space in the window once the leader has responded or the request has failed.
   */
  release(submission: Item): void {
    this.#main.release(submission);
    this.#small.release(submission);
  }
}

/** A FIFO queue with a limit on the number of bytes that have been taken but not released. */
class Lane<Item extends Submission> {
  readonly #clock: Clock;
  readonly #maxQueuedBytes: number;
  readonly #windowBytes: number;
  /** Maps each queued request to the time it arrived, oldest first. */
  readonly #queue = new Map<Item, number>();
  #queuedBytes = 0;
  readonly #inFlight = new Set<Item>();
  #inFlightBytes = 0;

  constructor(clock: Clock, maxQueuedBytes: number) {
    this.#clock = clock;
    this.#maxQueuedBytes = maxQueuedBytes;
    this.#windowBytes = Math.min(MAX_WINDOW_BYTES, maxQueuedBytes / LANES);
  }

  get hasQueued(): boolean {
    return this.#queue.size > 0;
  }

  get isFull(): boolean {
    return this.#inFlightBytes >= this.#windowBytes;
  }

  add(submission: Item): void {
    if (this.#queuedBytes >= this.#maxQueuedBytes) {
      submission.onFailure(busy("calls"));
      return;
    }
    this.#queue.set(submission, this.#clock.now());
    this.#queuedBytes += sizeOf(submission);
  }

  remove(submission: Item): boolean {
    const wasQueued = this.#queue.delete(submission);
    if (wasQueued) this.#queuedBytes -= sizeOf(submission);
    return wasQueued;
  }

  take(): Item[] {
    const taken: Item[] = [];
    if (!this.hasQueued) return taken;
    const nowMs = this.#clock.now();
    for (const [submission, arrivedAtMs] of this.#queue) {
      const hasExpired = nowMs - arrivedAtMs >= MAX_WAIT_MS;
      if (this.isFull && !hasExpired) break;
      this.remove(submission);
      if (submission.isCancelled) {
        submission.onDropped?.();
      } else if (hasExpired) {
        submission.onFailure(busy("calls"));
      } else {
        this.#inFlight.add(submission);
        this.#inFlightBytes += sizeOf(submission);
        taken.push(submission);
      }
    }
    return taken;
  }

  takeAll(): Item[] {
    const all = [...this.#queue.keys()];
    this.#queue.clear();
    this.#queuedBytes = 0;
    return all;
  }

  release(submission: Item): void {
    if (this.#inFlight.delete(submission)) this.#inFlightBytes -= sizeOf(submission);
  }

  releaseAll(): void {
    this.#inFlight.clear();
    this.#inFlightBytes = 0;
  }
}
