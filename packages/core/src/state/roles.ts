// The roles of a server (thesis 3.3), each with the state that only this role has.

import { LeaderPace } from "../additions/leader-pace.ts";
import { LeadershipOffers } from "../additions/preferred-leader.ts";
import { GrantedLeases } from "../additions/read-leases.ts";
import type { ServerView } from "../additions/server-view.ts";
import { required } from "../data/errors.ts";
import type { NodeId } from "../data/types.ts";
import { Progress } from "./progress.ts";
import { ReadQueue } from "./read-queues.ts";

export type RoleState = Follower | PreCandidate | Candidate | Leader;

/** Follows a leader, or waits for a leader. */
type Follower = { readonly name: "follower"; readonly leaderId: NodeId | undefined };

/** Requests pre-votes for an election in the next term. Thesis 9.6. */
export type PreCandidate = { readonly name: "preCandidate"; readonly votes: Map<NodeId, boolean> };

/** Requests votes in the current term. */
export type Candidate = {
  readonly name: "candidate";
  readonly votes: Map<NodeId, boolean>;
  /** The write that makes the candidate's own vote durable. That vote counts only afterwards. */
  readonly voteSequence: number;
};

/** Replicates its log to all other members. */
export type Leader = {
  readonly name: "leader";
  /** The nextIndex and matchIndex of every other member. Thesis figure 3.1. */
  readonly peers: Map<NodeId, Progress>;
  /** Removed members that have not been sent the committed removal yet. */
  readonly leaving: Map<NodeId, Progress>;
  /** The index of the first entry of this term. */
  readonly termStartIndex: number;
  readonly reads: ReadQueue;
  heartbeatDue: number;
  /** The leadership transfer in progress. Proposals are rejected meanwhile. */
  transfer: Transfer | undefined;
  /** The size of this leader's proposals that are not committed yet. */
  uncommittedBytes: number;

  // Additions to the thesis.
  readonly leases: GrantedLeases;
  readonly pace: LeaderPace;
  readonly offers: LeadershipOffers;
};

/** A leadership transfer in progress. Thesis 3.10. */
type Transfer = {
  readonly to: NodeId;
  /** When the leader aborts the transfer. */
  readonly deadline: number;
  /** True once the target has the whole log and was sent `timeoutNow`. */
  isTargetTold: boolean;
};

/** Returns the state of a server that has just won an election. Thesis figure 3.1. */
export function newLeader(server: ServerView, peers: readonly NodeId[]): Leader {
  const { log, now } = server;
  const nextIndex = log.lastIndex + 1;
  return {
    name: "leader",
    peers: new Map(peers.map((peer) => [peer, new Progress({ nextIndex, now, sinceRound: 0 })])),
    leaving: new Map(),
    termStartIndex: nextIndex,
    reads: new ReadQueue(),
    heartbeatDue: now,
    transfer: undefined,
    uncommittedBytes: 0,
    leases: new GrantedLeases(server),
    pace: new LeaderPace(now),
    offers: new LeadershipOffers(now),
  };
}

/** Returns the progress of another member of the configuration in use. */
export function progressOf(leader: Leader, member: NodeId): Progress {
  return required(leader.peers.get(member), "the progress of a member");
}
