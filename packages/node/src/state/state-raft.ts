// The Raft node under a replicated state, whichever thread it runs in.

import type { Call } from "@quorate/state";
import type { PeerCalls } from "../raft/peer-calls.ts";
import type { RaftNode } from "../raft/raft-node.ts";

/**
 * The methods of a `RaftNode`. With the option `worker`, `currentStatus` and `explain` return the
 * worker's latest report. It is never older than an event or a result that has arrived.
 */
export type StateRaft = Omit<RaftNode<Call, unknown, undefined>, "peerCalls"> & {
  readonly peerCalls: Pick<PeerCalls, "call">;
};
