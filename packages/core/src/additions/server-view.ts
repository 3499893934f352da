// The part of a server that an addition may use.
//
// The files in this folder are not in the thesis. Each file holds one addition and its state, and
// the rules call it by name. An addition cannot change the term, the vote, the log or the commit
// index, because this view does not allow it.

import type { CompleteOptions } from "../data/options.ts";
import type { RaftEvent } from "../data/ready.ts";
import type { Configuration, NodeId, Role } from "../data/types.ts";
import type { ConfigurationHistory } from "../state/configuration-history.ts";
import type { Durability } from "../state/durability.ts";
import type { RaftLog } from "../state/log.ts";

/** `Server` in state/server.ts has this type, and documents the fields. */
export type ServerView = {
  readonly id: NodeId;
  readonly options: CompleteOptions;
  readonly now: number;
  readonly term: number;
  readonly votedFor: NodeId | undefined;
  readonly role: { readonly name: Role };
  readonly leaderId: NodeId | undefined;
  readonly commitIndex: number;
  readonly log: Pick<RaftLog, "lastIndex" | "lastTerm" | "termAt" | "isAtMostAsUpToDateAs">;
  readonly durability: Pick<Durability, "durableIndex" | "waitingSince" | "isStoringVote">;
  readonly configuration: Configuration;
  readonly configurations: Pick<
    ConfigurationHistory,
    "current" | "asOf" | "hasRemoved" | "lastIndexWith"
  >;
  readonly minTimeoutMs: number;
  readonly maxTimeoutMs: number;
  readonly extensionMs: number;
  readonly leaderContactAt: number | undefined;
  readonly leaderLeaseEnd: number;
  electionTimerStarted: number;
  electionDeadline: number | undefined;
  emit(event: RaftEvent): void;
};
