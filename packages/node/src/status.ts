// Corrects the status of the core: a leadership that has ended without the core's knowledge is not reported. Reads facts from it.

import type { CompleteOptions, NodeId, RaftStatus } from "@quorate/core";

/** Returns the status for callers. A node that has stopped, or whose leadership has ended, reports no leader and no peers. */
export function reportedStatus(status: RaftStatus, isRunning: boolean, options: CompleteOptions): RaftStatus {
  return isRunning && !isOutdatedLeader(status, options) ? status : withoutLeader(status);
}

/** Returns the other voters that have responded to this leader within the last `withinMs` milliseconds. */
export function respondingVoters({ configuration, peers }: RaftStatus, withinMs: number): readonly NodeId[] {
  const responding = peers.filter(({ lastContactMs }) => lastContactMs < withinMs).map(({ id }) => id);
  return responding.filter((id) => configuration.voters.includes(id));
}

/**
 * Returns true for a leader without contact to a majority for so long that it will step down in its next turn. This happens
 * after its process was suspended; another leader may have been elected meanwhile.
 */
function isOutdatedLeader(
  { role, stateAgeMs = 0, contactTimeoutMs }: RaftStatus,
  { protection }: CompleteOptions,
): boolean {
  return role === "leader" && protection.checkQuorum && stateAgeMs >= contactTimeoutMs;
}

/** Returns the status without a leader and without information about peers, which is no longer updated. */
function withoutLeader(status: RaftStatus): RaftStatus {
  return {
    ...status,
    role: "follower",
    leaderId: undefined,
    leaderHeardMsAgo: undefined,
    stateAgeMs: undefined,
    transferringTo: undefined,
    peers: [],
  };
}
