// Queues for pending reads on leaders and followers. See rules/reads.ts for the protocol.

import type { NodeId } from "../data/types.ts";

/**
 * A read that's waiting on the leader. Reads forwarded by a follower have `from`, and also
 * `holderId` if the follower wants a lease.
 */
type QueuedRead = {
  readonly readId: number;
  readonly from?: NodeId;
  readonly holderId?: number | undefined;
};

/** A read that has been assigned a read index. `askedAt` is when its heartbeat round started. */
type IndexedRead = QueuedRead & { readonly index: number; readonly askedAt: number };

/** Tracks the leader's pending reads and the heartbeat rounds that confirm them. */
export class ReadQueue {
  /** Reads that haven't been assigned to a heartbeat round yet. */
  #waiting: QueuedRead[] = [];
  /** Reads whose heartbeat round is still in flight, in round order. */
  readonly #asked: (IndexedRead & { readonly round: number })[] = [];
  #lastRound = 0;

  get size(): number {
    return this.#waiting.length + this.#asked.length;
  }

  /** The number of the most recent heartbeat round. */
  get lastRound(): number {
    return this.#lastRound;
  }

  /** True if reads are waiting for a round, and no earlier round with reads is still in flight. */
  get needsRound(): boolean {
    return this.#waiting.length > 0 && this.#asked.length === 0;
  }

  add(read: QueuedRead): void {
    this.#waiting.push(read);
  }

  /**
   * Starts a heartbeat round and returns its number. All waiting reads join the round with
   * `readIndex` as their read index. If `readIndex` is undefined, they keep waiting.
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

  /** Removes and returns the reads from all rounds up to `round`, in the order they arrived. */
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

/**
 * Tracks a follower's reads that are waiting for a read index from the leader. Only one request is
 * in flight at a time.
 */
export class ForwardedReads {
  /** The leader that these reads are waiting on. */
  leaderId: NodeId | undefined;
  /** Reads that haven't been included in a request yet. */
  readonly waiting: number[] = [];
  /** True if any of the waiting reads asked for a lease. */
  wantsLease = false;
  request: PendingRequest | undefined;
  /** Starts at a random value, so that responses to requests from before a restart won't match. */
  lastRequestId: number | undefined;
  /** How long the previous request took. On a slow link, the next one is likely to take as long. */
  lastWaitMs = 0;
  /**
   * When this follower last received a read index. The response counts as contact with the leader
   * even if there hasn't been a recent heartbeat.
   */
  confirmedAt: number = Number.NEGATIVE_INFINITY;

  get size(): number {
    return this.waiting.length + (this.request?.readIds.length ?? 0);
  }

  /** Removes and returns the waiting reads. */
  takeWaiting(): readonly number[] {
    this.wantsLease = false;
    return this.waiting.splice(0);
  }

  /** Clears the pending request, if any, and returns the reads that it covered. */
  closeRequest(): readonly number[] {
    const readIds = this.request?.readIds ?? [];
    this.request = undefined;
    return readIds;
  }
}
