// The lease of the worker's Raft node in shared memory, so that other threads read without a hop.
//
// A message could not carry it. The index of the lease rises whenever the node stores an entry, and
// a reader must see that before the leader can commit the entry.

import type { Clock } from "@quorate/contracts";
import type { ReadLease } from "@quorate/core";
import type { Consistency } from "@quorate/raft";
import { LeaseClock } from "@quorate/raft/internal";

/** The index of a lease, and its end in microseconds of the clock of the application's thread. */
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

/** The worker's side. */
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
    // A reader must not combine the end of one lease with the index of another.
    if (lease?.until !== previous?.until) Atomics.store(this.#shared, UNTIL, NO_LEASE);
    if (lease === undefined) return;
    Atomics.store(this.#shared, INDEX, BigInt(lease.index));
    const until = lease.until === Infinity ? ENDLESS : BigInt(Math.floor(lease.until * 1000));
    Atomics.store(this.#shared, UNTIL, until);
  }
}

/** The side of one reading thread. */
export class LeaseReader {
  readonly #shared: SharedLease;
  readonly #clock: LeaseClock;

  /** `clock` must have the origin of the application's thread: see thread-clock.ts. */
  constructor(shared: SharedLease, clock: Pick<Clock, "now" | "wallTime">) {
    this.#shared = shared;
    this.#clock = new LeaseClock(clock);
  }

  /**
   * Returns true if a state that has applied `appliedIndex` is current for a read of this level
   * that begins now.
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
