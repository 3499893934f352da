// What a node reports about itself: the feed behind `status()`, and the text of `explain()`.

import type { CompleteOptions, RaftStatus, Ready } from "@quorate/core";
import type { Condition, DiagnosisLine, NodeStatus } from "../api.ts";
import { storageFull } from "../errors.ts";
import { Broadcast, toDo } from "../loop/events.ts";
import type { Loop } from "../loop/loop.ts";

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
    this.#sent = this.#current();
    return this.#statuses.read([this.#sent]);
  }

  afterTurn({ events }: Ready, lastApplied: number, isLeader: boolean): void {
    // `reportedStatus` hides a leader without contact. No event reports that the contact is back.
    const isHiddenLeader = isLeader && this.#sent?.role !== "leader";
    const mayHaveChanged = events.length > 0 || lastApplied !== this.#lastApplied || isHiddenLeader;
    if (mayHaveChanged) this.onChange();
    this.#lastApplied = lastApplied;
  }

  /**
   * Sends the status if `isAwaitingVoters` has changed. An announcement changes it without any
   * event.
   */
  onAwaitingVoters(isAwaitingVoters: boolean): void {
    if (isAwaitingVoters !== this.#sent?.isAwaitingVoters) this.onChange();
  }

  /** Sends the current status, if there are readers. */
  onChange(): void {
    if (!this.#statuses.hasReaders) return;
    this.#sent = this.#current();
    this.#statuses.publish(this.#sent);
  }

  close(): void {
    this.#statuses.publish(this.#current());
    this.#statuses.close();
  }
}

/**
 * Returns the core's status as callers should see it. A stopped node reports no leader.
 *
 * Neither does a leader that has had no contact with a majority for its whole timeout, for example
 * because its process was suspended. Another leader may have been elected. The core steps down only
 * if its next heartbeat gets no majority, and callers must not rely on the role until then.
 */
export function reportedStatus(
  status: RaftStatus,
  isRunning: boolean,
  { protection }: CompleteOptions,
): RaftStatus {
  const { role, stateAgeMs = 0, contactTimeoutMs } = status;
  const isOutdatedLeader =
    role === "leader" && protection.checkQuorum && stateAgeMs >= contactTimeoutMs;
  return isRunning && !isOutdatedLeader ? status : withoutLeader(status);
}

/** Returns the status of a follower that has no leader and no peers. */
export function withoutLeader<Status extends RaftStatus>(status: Status): Status {
  const noLeader = { leaderId: undefined, leaderHeardMsAgo: undefined, stateAgeMs: undefined };
  return { ...status, ...noLeader, role: "follower", transferringTo: undefined, peers: [] };
}

/** The conditions of the membership, as `Members` reports them. */
type MemberConditions = {
  readonly isWaitingToBeAdded: boolean;
  readonly notBootstrapped: Condition | undefined;
  readonly conditions: readonly Condition[];
};

/** Returns the core's explanation, with the conditions that the core does not see. */
export function diagnoseRunningNode(
  loop: Loop,
  members: MemberConditions,
  isDiskLow: boolean,
): readonly DiagnosisLine[] {
  const { raft, clock } = loop;
  const { id } = raft.options;
  const { notBootstrapped, conditions, isWaitingToBeAdded } = members;
  if (isWaitingToBeAdded) return plainLines(`${id} waits to be added to the cluster.`);
  if (notBootstrapped !== undefined) return conditionLines(notBootstrapped);
  const lines = [...plainLines(raft.explain(clock.now())), ...conditions.flatMap(conditionLines)];
  return isDiskLow ? [...lines, ...plainLines(storageFull(id).message)] : lines;
}

/** Splits text that doesn't belong to any condition into diagnosis lines. */
export function plainLines(explanation: string): readonly DiagnosisLine[] {
  return explanation.split("\n").map((text) => ({ text }));
}

export function joinLines(lines: readonly DiagnosisLine[]): string {
  return lines.map(({ text }) => text).join("\n");
}

function conditionLines({ code, reason, detail, hint }: Condition): readonly DiagnosisLine[] {
  const fact = { text: `${detail}.`, code, reason };
  return hint === undefined ? [fact] : [fact, { text: toDo(hint), code, reason, isHint: true }];
}
