// Summarizes how much of the leader's log each member has, for listing and readmitting members.

import type { Condition, NodeMonitor, NodeStatus } from "@quorate/raft";

/** The part of the leader's status that's needed to list and readmit members. */
export type Replication = {
  readonly members: readonly MemberProgress[];
  /** The conditions in the leader's Raft status, which explain why a promotion is on hold. */
  readonly conditions: readonly Condition[];
};

export type MemberProgress = {
  readonly id: string;
  readonly matchIndex: number;
  readonly lagEntries: number;
  readonly behind: boolean;
  readonly lastContactMs: number;
  /** Set if the member has a new data directory and is waiting to be readmitted. */
  readonly mismatchedIncarnation?: string | undefined;
};

/** Summarizes every member's progress. `status` must be the leader's. */
export function replicationOf(status: NodeStatus, monitor: NodeMonitor): Replication {
  // A leader that has just started doesn't have a settled index yet. Fall back to the commit index,
  // or every member would appear to be up to date.
  const settledIndex = monitor.settledIndex || status.commitIndex;
  const self = {
    id: status.id,
    matchIndex: status.durableIndex,
    lastContactMs: 0,
    mismatchedIncarnation: undefined,
  };
  const members = [self, ...status.peers].map((member) => ({
    id: member.id,
    matchIndex: member.matchIndex,
    lagEntries: Math.max(0, status.lastIndex - member.matchIndex),
    behind: member.matchIndex < settledIndex,
    lastContactMs: Math.round(member.lastContactMs),
    mismatchedIncarnation: member.mismatchedIncarnation,
  }));
  return { members, conditions: status.conditions };
}
