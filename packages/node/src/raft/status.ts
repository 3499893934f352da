// The status of a node for its callers. A leadership that may have ended without the core's knowledge is not reported.

import type { CompleteOptions, NodeId, RaftStatus, Ready } from "@quorate/core";
import type { NodeStatus } from "../api.ts";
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
    if (hasChanged) this.onChange();
    this.#lastApplied = lastApplied;
  }

  /** A hello changes this fact, so no event of the core reports it. */
  onAwaitingVoters(isAwaitingVoters: boolean): void {
    if (isAwaitingVoters !== this.#sent?.isAwaitingVoters) this.onChange();
  }

  /** Sends the status after a change that no event of the core reports. */
  onChange(): void {
    if (this.#statuses.hasReaders) this.#statuses.publish((this.#sent = this.#current()));
  }

  close(): void {
    this.#statuses.publish(this.#current());
    this.#statuses.close();
  }
}

/** Returns the status for callers. A node that has stopped, or whose leadership has ended, reports no leader and no peers. */
export function reportedStatus(
  status: RaftStatus,
  isRunning: boolean,
  { protection }: CompleteOptions,
): RaftStatus {
  // After its process was suspended, a leader may have had no contact with a majority for so long that another one was elected.
  // It steps down unless a majority responds to its next heartbeat.
  const { role, stateAgeMs = 0, contactTimeoutMs } = status;
  const isOutdatedLeader =
    role === "leader" && protection.checkQuorum && stateAgeMs >= contactTimeoutMs;
  return isRunning && !isOutdatedLeader ? status : withoutLeader(status);
}

export function withoutLeader<Status extends RaftStatus>(status: Status): Status {
  const noLeader = { leaderId: undefined, leaderHeardMsAgo: undefined, stateAgeMs: undefined };
  return { ...status, ...noLeader, role: "follower", transferringTo: undefined, peers: [] };
}

/**
 * Returns the other voters that have responded to this leader within the last `withinMs`
 * milliseconds. An idle leader asks less often than that, so its longer timeout counts too.
 */
export function respondingVoters(
  { configuration, peers, contactTimeoutMs }: RaftStatus,
  withinMs: number,
): readonly NodeId[] {
  const responding = peers
    .filter(({ lastContactMs }) => lastContactMs < Math.max(withinMs, contactTimeoutMs))
    .map(({ id }) => id);
  return responding.filter((id) => configuration.voters.includes(id));
}
