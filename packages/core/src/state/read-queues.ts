// The reads that wait at a leader or at a follower. Their rules are in rules/reads.ts.

import type { NodeId } from "../data/types.ts";

/** A read that waits at a leader. The request of a follower has `from`, and may have `holderId`. */
type QueuedRead = {
  readonly readId: number;
  readonly from?: NodeId;
  readonly holderId?: number | undefined;
};

/** A read that requires the state machine to have applied `index`. Its round began at `askedAt`. */
type IndexedRead = QueuedRead & { readonly index: number; readonly askedAt: number };

/** The reads that wait at a leader, and the heartbeat rounds that confirm them. */
export class ReadQueue {
  /** Reads that no heartbeat round covers yet. */
  #waiting: QueuedRead[] = [];
  /** Reads that a pending round will confirm, ascending by round. */
  readonly #asked: (IndexedRead & { readonly round: number })[] = [];
  #lastRound = 0;

  get size(): number {
    return this.#waiting.length + this.#asked.length;
  }

  /** The number of the latest heartbeat round. */
  get lastRound(): number {
    return this.#lastRound;
  }

  /** True if reads wait for a round and no earlier round with reads is pending. */
  get needsRound(): boolean {
    return this.#waiting.length > 0 && this.#asked.length === 0;
  }

  add(read: QueuedRead): void {
    this.#waiting.push(read);
  }

  /**
   * Starts a heartbeat round and returns its number. The round covers all waiting reads at
   * `readIndex`. Without a read index, the reads continue to wait.
   */
  startRound(readIndex: number | undefined, now: number): number {
    this.#lastRound += 1;
    if (readIndex !== undefined) {
      for (const read of this.#waiting) {
        this.#asked.push({ ...read, round: this.#lastRound, index: readIndex, askedAt: now });
      }
      this.#waiting = [];
    }
    return this.#lastRound;
  }

  /** Removes and returns the reads of all rounds up to `round`, in order of arrival. */
  confirmUpTo(round: number): readonly IndexedRead[] {
    const pending = this.#asked.findIndex((read) => read.round > round);
    return this.#asked.splice(0, pending === -1 ? this.#asked.length : pending);
  }

  /** Removes and returns all reads. */
  takeAll(): readonly QueuedRead[] {
    return [...this.#asked.splice(0), ...this.#waiting.splice(0)];
  }
}

type PendingRequest = {
  readonly requestId: number;
  readonly readIds: readonly number[];
  readonly askedAt: number;
  /** When the request was last sent. See `repeatReadRequest` in rules/reads.ts. */
  sentAt: number;
};

/** The reads of a follower that wait for its leader. At most one request is in flight. */
export class ForwardedReads {
  /** The leader that the reads wait for. */
  leaderId: NodeId | undefined;
  /** Reads that no request covers yet. */
  readonly waiting: number[] = [];
  /** True if one of the waiting reads has asked for a lease. */
  wantsLease = false;
  request: PendingRequest | undefined;
  /** Starts at a random number, so that responses from before a restart do not match. */
  lastRequestId: number | undefined;
  /** How long the previous request was pending. On a slow link, the next request takes as long. */
  lastWaitMs = 0;
  /** When a leader last sent a read index. No heartbeat needs to precede that response. */
  confirmedAt: number = Number.NEGATIVE_INFINITY;

  get size(): number {
    return this.waiting.length + (this.request?.readIds.length ?? 0);
  }

  /** Removes and returns the waiting reads. */
  takeWaiting(): readonly number[] {
    this.wantsLease = false;
    return this.waiting.splice(0);
  }

  /** Closes the pending request, if there is one, and returns its reads. */
  closeRequest(): readonly number[] {
    const readIds = this.request?.readIds ?? [];
    this.request = undefined;
    return readIds;
  }
}
