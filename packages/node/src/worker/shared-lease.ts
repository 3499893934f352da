// Publishes the Raft node's read lease in shared memory, so that other threads can serve reads
// without a round trip to the worker.
//
// Sending the lease in a message wouldn't be safe. Its index advances whenever the node stores an
// entry, and readers must see the new index before the leader can commit that entry.

import type { Clock } from "@quorate/contracts";
import type { ReadLease } from "@quorate/core";
import type { Consistency } from "@quorate/raft";
import { LeaseClock } from "@quorate/raft/internal";

/** Holds a lease's index and its expiry time, in microseconds on the application thread's clock. */
export type SharedLease = BigInt64Array;

const INDEX = 0;
const UNTIL = 1;
const NO_LEASE = -(2n ** 63n);
const ENDLESS = 2n ** 63n - 1n;

export function newSharedLease(): SharedLease {
  const shared = new BigInt64Array(new SharedArrayBuffer(2 * BigInt64Array.BYTES_PER_ELEMENT));
  shared[UNTIL] = NO_LEASE;
  return shared;
}

/** Publishes the lease from the worker thread. */
export class LeaseWriter {
  readonly #shared: SharedLease;
  #written: ReadLease | undefined;

  constructor(shared: SharedLease) {
    this.#shared = shared;
  }

  write(lease: ReadLease | undefined): void {
    const previous = this.#written;
    this.#written = lease;
    if (lease?.until === previous?.until && lease?.index === previous?.index) return;
    // Invalidate the lease first, so that a reader can't combine one lease's expiry time with
    // another's index.
    if (lease?.until !== previous?.until) Atomics.store(this.#shared, UNTIL, NO_LEASE);
    if (lease === undefined) return;
    Atomics.store(this.#shared, INDEX, BigInt(lease.index));
    const until = lease.until === Infinity ? ENDLESS : BigInt(Math.floor(lease.until * 1000));
    Atomics.store(this.#shared, UNTIL, until);
  }
}

/** Reads the shared lease. Each reading thread has its own instance. */
export class LeaseReader {
  readonly #shared: SharedLease;
  readonly #clock: LeaseClock;

  /** `clock` must have the same origin as the application thread's clock. See thread-clock.ts. */
  constructor(shared: SharedLease, clock: Pick<Clock, "now" | "wallTime">) {
    this.#shared = shared;
    this.#clock = new LeaseClock(clock);
  }

  /**
   * Returns true if a state that has been applied up to `appliedIndex` is fresh enough for a read
   * starting now at this consistency level.
   */
  covers(appliedIndex: number, consistency: Consistency): boolean {
    const until = Atomics.load(this.#shared, UNTIL);
    if (until === NO_LEASE) return false;
    const index = Number(Atomics.load(this.#shared, INDEX));
    if (index > appliedIndex || Atomics.load(this.#shared, UNTIL) !== until) return false;
    const lease = { index, until: until === ENDLESS ? Infinity : Number(until) / 1000 };
    return this.#clock.covers(lease, consistency);
  }
}
