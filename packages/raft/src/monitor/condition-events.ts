// Publishes an event when a condition starts and when it's resolved. The health report only shows
// the current state, so without these events the log wouldn't show that a node was down last night.
//
// Some components publish their own start events. Every condition appears in the health report,
// though, so this file compares the report with the published events and fills in any start or end
// that's missing.

import type { NodeId } from "@quorate/core";
import type { Condition, NodeEvent, NodeStatus } from "../api.ts";
import { conditionsOf, healthOfMembers, type MemberHealth, memberConditions } from "./health.ts";
import type { MonitoredNode } from "./monitored-node.ts";

const CHECK_EVERY_MS = 1000;
/**
 * How long a peer that announced its shutdown has to come back before we report it, so that a
 * deploy doesn't raise an alarm.
 */
const RESTART_MS = 25_000;

/**
 * A condition starts once it has been in the health report for `beginMs`, and ends once it has been
 * absent for `endMs`.
 */
const delays = {
  own: { beginMs: 10_000, endMs: 0 },
  // Delay the end, because a new leader takes a moment to discover that a peer is still silent.
  silentPeer: { beginMs: 5000, endMs: 2000 },
  laggingPeer: { beginMs: 30_000, endMs: 5000 },
  // Slowness comes and goes with the load, so shorter delays would flood the log.
  slow: { beginMs: 20_000, endMs: 300_000 },
  // A stall has already lasted five seconds, and calls are failing.
  stall: { beginMs: 1000, endMs: 10_000 },
};

/** A condition from the health report. Its `key` stays the same even if its wording changes. */
type Finding = {
  readonly key: string;
  readonly kind: keyof typeof delays;
  readonly condition: Condition;
};

type Episode = {
  readonly kind: Finding["kind"];
  presentMs: number;
  seenAtMs: number;
  reported?: Condition;
};

type Publish = (event: NodeEvent) => void;

/**
 * Starts checking a node's health after its turns and publishing condition events. This replaces
 * any earlier call for the same monitor.
 */
export function reportConditions(node: MonitoredNode, publish: Publish): void {
  const events = new ConditionEvents(node, publish);
  node.monitor.afterTurn = (nowMs) => events.check(nowMs);
}

class ConditionEvents {
  readonly #node: MonitoredNode;
  readonly #publish: Publish;
  readonly #episodes = new Map<string, Episode>();
  readonly #restartDeadlinesMs = new Map<NodeId | undefined, number>();
  #lastSequence = 0;
  #checkedAtMs = Number.NEGATIVE_INFINITY;

  constructor(node: MonitoredNode, publish: Publish) {
    this.#node = node;
    this.#publish = publish;
  }

  check(nowMs: number): void {
    if (nowMs - this.#checkedAtMs < CHECK_EVERY_MS) return;
    // Cap the elapsed time, because every peer looks silent after this process has been paused.
    const elapsedMs = Math.min(nowMs - this.#checkedAtMs, 2 * CHECK_EVERY_MS);
    this.#checkedAtMs = nowMs;
    const { raft, monitor } = this.#node;
    const status = raft.currentStatus();
    if (status.state !== "running") return;
    const members = healthOfMembers(status, monitor);

    this.#readEvents(nowMs);
    for (const finding of findingsOf(this.#node, status, members)) {
      this.#onPresent(finding, { nowMs, elapsedMs });
    }
    this.#endAbsent(status, members, nowMs);
    // Skip the events that this check has just published.
    this.#lastSequence = monitor.history.lastSequence;
  }

  #readEvents(nowMs: number): void {
    for (const event of this.#node.monitor.history.after(this.#lastSequence)) {
      const { type } = event;
      if (type === "peerStopping") this.#restartDeadlinesMs.set(event.peer, nowMs + RESTART_MS);
      if (type === "condition" || type === "brokerDisconnected" || type === "brokerUnreachable") {
        const episode = { kind: "own", presentMs: 0, seenAtMs: -Infinity } as const;
        this.#episodes.set(event.code, { ...episode, reported: event });
      }
    }
    for (const [peer, deadlineMs] of this.#restartDeadlinesMs) {
      if (nowMs >= deadlineMs) this.#restartDeadlinesMs.delete(peer);
    }
  }

  #onPresent(
    { key, kind, condition }: Finding,
    { nowMs, elapsedMs }: Record<"nowMs" | "elapsedMs", number>,
  ): void {
    const episode = this.#episodes.getOrInsert(key, { kind, presentMs: 0, seenAtMs: nowMs });
    if (episode.seenAtMs < nowMs) episode.presentMs += elapsedMs;
    episode.seenAtMs = nowMs;
    if (episode.reported !== undefined || episode.presentMs < delays[kind].beginMs) return;
    if (isReportedElsewhere(condition) || this.#restartDeadlinesMs.has(condition.peer)) return;
    episode.reported = condition;
    this.#publish({ type: "condition", ...condition });
  }

  #endAbsent(status: NodeStatus, members: readonly MemberHealth[], nowMs: number): void {
    const hasExpired = this.#episodes.get("QUORATE_CERTIFICATE_EXPIRED")?.seenAtMs === nowMs;
    for (const [key, episode] of this.#episodes) {
      const { kind, reported } = episode;
      // Don't resolve the expiry warning when the certificate actually expires, or the log would
      // make it look as if it had been renewed.
      if (key === "QUORATE_CERTIFICATE_EXPIRING" && hasExpired) continue;
      // A leader that has lost its majority stops listing its peers, but that doesn't mean they've
      // recovered.
      const isOfPeer = kind === "silentPeer" || kind === "laggingPeer";
      if (isOfPeer && status.leaderId === undefined) episode.seenAtMs = nowMs;
      if (nowMs - episode.seenAtMs <= delays[kind].endMs) continue;
      this.#episodes.delete(key);
      if (reported !== undefined) this.#publish(endOf(kind, reported, members));
    }
  }
}

function* findingsOf(
  node: MonitoredNode,
  status: NodeStatus,
  members: readonly MemberHealth[],
): Generator<Finding> {
  const itself = members.filter(({ id }) => id === status.id);
  for (const condition of conditionsOf(node, status, itself)) {
    const { code, reason, peer } = condition;
    const kind = reason === status.stall?.cause && peer === undefined ? "stall" : "slow";
    if (code === "QUORATE_SLOW") yield { key: `${kind} ${reason} ${peer}`, kind, condition };
    else yield { key: code, kind: "own", condition };
  }
  // Skip an empty node's peers, because `QUORATE_NOT_BOOTSTRAPPED` already names the ones it's
  // waiting for.
  if (status.clusterId === undefined) return;
  for (const member of members.filter(({ id }) => id !== status.id)) {
    const kind = member.state === "silent" ? "silentPeer" : "laggingPeer";
    for (const condition of memberConditions(member, status)) {
      yield { key: `${kind} ${member.id}`, kind, condition };
    }
  }
}

function isReportedElsewhere({ code, reason, peer }: Condition): boolean {
  // Leave it to the peer to report a slow disk, because only the peer can tell that apart from a
  // slow CPU.
  if (code === "QUORATE_SLOW") return reason === "disk" && peer !== undefined;
  // members/conditions already reports a missing leader, along with the cause.
  return code === "QUORATE_NO_LEADER";
}

function endOf(
  kind: Finding["kind"],
  { code, reason, peer }: Condition,
  members: readonly MemberHealth[],
): NodeEvent {
  if (kind === "own") return { type: "conditionEnded", code };
  const state = members.find(({ id }) => id === peer)?.state ?? "removed";
  const details = {
    ok: `peer "${peer}" is responding and up to date`,
    behind: `peer "${peer}" is responding`,
    replaced: `peer "${peer}" is responding, but with a different data directory`,
    silent: `peer "${peer}" has stopped responding`,
    unknown: `reconnected to peer "${peer}"`,
    removed: `peer "${peer}" is no longer a member`,
  };
  const isSlow = code === "QUORATE_SLOW";
  const detail = isSlow ? `last seen ${delays[kind].endMs / 1000} s ago` : details[state];
  return { type: "conditionEnded", code, reason, peer, detail };
}
