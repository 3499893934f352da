// Shares the read lease with a third thread, so that it can read a copy or view of the state
// without exchanging any messages.

import type { Consistency } from "@quorate/raft";
import { LeaseReader, type SharedLease } from "./shared-lease.ts";
import { clockOriginMs, clockWithOrigin } from "./thread-clock.ts";

/**
 * A handle to the lease. It's plain data, so it can be posted to another thread in this process.
 */
export type LentLease = {
  readonly lease: SharedLease;
  /** The application thread's `clockOriginMs`. */
  readonly originMs: number;
  /**
   * The number of reads not yet added to the node's metrics, with one counter for each entry in
   * `levels`.
   */
  readonly reads: Int32Array;
};

const levels: readonly Consistency[] = ["lease", "linearizable"];

/** Used on the application thread to share the lease with other threads. */
export class LeaseLender {
  readonly #lease: SharedLease;
  readonly #reads = new Int32Array(
    new SharedArrayBuffer(levels.length * Int32Array.BYTES_PER_ELEMENT),
  );

  constructor(lease: SharedLease) {
    this.#lease = lease;
  }

  lend(): LentLease {
    return { lease: this.#lease, originMs: clockOriginMs(), reads: this.#reads };
  }

  /** Reports how many reads the borrowers have made since the last call. */
  takeReads(onReads: (consistency: Consistency, count: number) => void): void {
    for (const [at, level] of levels.entries()) {
      const count = Atomics.exchange(this.#reads, at, 0);
      if (count > 0) onReads(level, count);
    }
  }
}

/** Used on the third thread to check reads against the borrowed lease. */
export class LeaseBorrower {
  readonly #reader: LeaseReader;
  readonly #reads: Int32Array;

  constructor({ lease, originMs, reads }: LentLease) {
    this.#reader = new LeaseReader(lease, clockWithOrigin(originMs));
    this.#reads = reads;
  }

  /** Like `LeaseReader.covers`, but also counts the read if it's allowed. */
  admitsRead(appliedIndex: number, consistency: Exclude<Consistency, "stale">): boolean {
    if (!this.#reader.covers(appliedIndex, consistency)) return false;
    Atomics.add(this.#reads, levels.indexOf(consistency), 1);
    return true;
  }
}
