// The part of a Raft node that the call layer needs.

import type { QuorateError } from "@quorate/contracts";

export type Log = {
  /**
   * Appends an entry. Entries enter the log in the order of the calls to this method.
   *
   * Resolves when the entry was applied on this node. Rejects with a `QuorateError` whose
   * `outcome` says whether the entry may still commit.
   */
  propose(entry: Uint8Array): Promise<unknown>;
  /** Returns monotonic milliseconds that exclude long pauses of Raft's loop. */
  activeMs(): number;
  /** Tells the followers that this leader may block its loop for `ms`. The value 0 cancels that. */
  expectPause(ms: number): void;
  /** Returns the error for a request that this node cannot run, because it does not lead. */
  notLeading(): QuorateError;
  /** Stops the node because of a defect. */
  readonly fail: (error: unknown) => void;
  readonly maxCommandBytes: number;
  /** Why `maxCommandBytes` is below its option or default. Undefined if it is not. */
  readonly commandLimitCause?: string | undefined;
  readonly maxUncommittedBytes: number;
};
