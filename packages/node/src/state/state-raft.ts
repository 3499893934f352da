// The Raft node under a replicated state, and the options from which it starts. Both are the same
// whether Raft runs in the application's thread or in a worker thread.

import type { RaftNode, RaftNodeOptions } from "@quorate/raft";
import type { Call } from "@quorate/state";
import type { PeerCalls } from "../peer-calls.ts";
import type { LentLease } from "../worker/lent-lease.ts";
import type { ReplicatedState } from "./replicated-state.ts";

/**
 * The methods of a `RaftNode`. With the option `worker`, `currentStatus` and `explain` return the
 * worker's latest report. It is never older than an event, and its indexes include every result.
 */
export type StateRaft = Omit<RaftNode<Call, unknown, undefined>, "peerCalls" | "ready"> & {
  /** @internal */
  readonly peerCalls: PeerCalls;
  /**
   * Only with a worker: the last entry that the state of this thread has.
   *
   * @internal
   */
  readonly appliedIndex?: number;
  /**
   * Only with a worker: returns the lease for a further thread.
   *
   * @internal
   */
  lendLease?(): LentLease;
};

/** The options of the Raft node under a state, with a machine that has no snapshot store yet. */
export type RaftSetup = Omit<RaftNodeOptions<Call, unknown, undefined>, "stateMachine"> & {
  readonly machine: ReplicatedState;
};

/** The part of a `RaftSetup` that does not depend on the thread in which Raft runs. */
export type CommonSetup = Omit<RaftSetup, "storage" | "snapshots" | "transport" | "archive"> &
  Required<Pick<RaftSetup, "monitor" | "clock" | "wallClock" | "onCall" | "onEvent">>;
