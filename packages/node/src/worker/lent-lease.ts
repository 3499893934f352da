// The lease for a third thread, which reads a copy or a view of the state without any message.

import type { Consistency } from "@quorate/raft";
import { LeaseReader, type SharedLease } from "./shared-lease.ts";
import { clockOriginMs, clockWithOrigin } from "./thread-clock.ts";

/** Plain data for a message to a thread of this process. */
export type LentLease = {
  readonly lease: SharedLease;
  /** The `clockOriginMs` of the application's thread. */
  readonly originMs: number;
  /** For each of `levels`, the reads that the node's measurements lack so far. */
  readonly reads: Int32Array;
};

const levels: readonly Consistency[] = ["lease", "linearizable"];

/** The side of the application's thread. */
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

  /** Reports the reads of the borrowers since the previous call. */
  takeReads(onReads: (consistency: Consistency, count: number) => void): void {
    for (const [at, level] of levels.entries()) {
      const count = Atomics.exchange(this.#reads, at, 0);
      if (count > 0) onReads(level, count);
    }
  }
}

/** The side of the third thread. */
export class LeaseBorrower {
  readonly #reader: LeaseReader;
  readonly #reads: Int32Array;

  constructor({ lease, originMs, reads }: LentLease) {
    this.#reader = new LeaseReader(lease, clockWithOrigin(originMs));
    this.#reads = reads;
  }

  /** Like `covers` of `LeaseReader`. If it returns true, it counts the read. */
  admitsRead(appliedIndex: number, consistency: Exclude<Consistency, "stale">): boolean {
    if (!this.#reader.covers(appliedIndex, consistency)) return false;
    Atomics.add(this.#reads, levels.indexOf(consistency), 1);
    return true;
  }
}
