// The status of a node for its callers. A leadership that may have ended without the core's knowledge is not reported.

import type { CompleteOptions, NodeId, RaftStatus, Ready } from "@quorate/core";
import type { NodeStatus } from "./api.ts";
import { Broadcast } from "./events.ts";

/** Sends the status to its readers after each turn that may have changed it. */
export class StatusFeed {
  readonly #statuses = new Broadcast<NodeStatus>();
  readonly #current: () => NodeStatus;
  #sent: NodeStatus | undefined;
  #lastApplied = 0;

  constructor(current: () => NodeStatus) {
    this.#current = current;
  }

  read(): AsyncIterableIterator<NodeStatus> {
    return this.#statuses.read([(this.#sent = this.#current())]);
  }

  afterTurn({ events }: Ready, lastApplied: number, isLeader: boolean): void {
    // No event reports that a paused leader has contact with a majority again.
    const isInDoubt = isLeader && this.#sent?.role !== "leader";
    const hasChanged = events.length > 0 || lastApplied !== this.#lastApplied || isInDoubt;
    if (hasChanged && this.#statuses.hasReaders) this.#statuses.publish((this.#sent = this.#current()));
    this.#lastApplied = lastApplied;
  }

  close(): void {
    this.#statuses.publish(this.#current());
    this.#statuses.close();
  }
}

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
 * Returns true for a leader without contact to a majority for so long that another one may have been elected. This happens after
 * its process was suspended. It steps down unless a majority responds to its next heartbeat.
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
