// The interface through which the call layer uses a Raft node.

import type { QuorateError } from "@quorate/contracts";

export type Log = {
  /**
   * Appends an entry to the log. Entries are appended in the order that they're proposed.
   *
   * Resolves once the entry has been applied on this node. Rejects with a `QuorateError` whose
   * `outcome` indicates whether the entry might still commit.
   */
  propose(entry: Uint8Array): Promise<unknown>;
  /** Returns a monotonic time in milliseconds that excludes long pauses in the Raft loop. */
  activeMs(): number;
  /**
   * Warns the followers that this leader's event loop may be blocked for `ms` milliseconds. Pass 0
   * to withdraw the warning.
   */
  expectPause(ms: number): void;
  /** Builds the error for a request that can't be served because this node isn't the leader. */
  notLeading(): QuorateError;
  /** Stops the node after an internal error. */
  readonly fail: (error: unknown) => void;
  readonly maxCommandBytes: number;
  /** If `maxCommandBytes` is lower than the configured or default value, explains why. */
  readonly commandLimitCause?: string | undefined;
  readonly maxUncommittedBytes: number;
};
