// Computes a node's health, which consists of its active conditions and the state of each cluster
// member. A condition is a warning that stays active until its cause is fixed.

import { bytesText } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { Condition, IncomingSnapshot, NodeStatus } from "../api.ts";
import { aboutPeer } from "./event-kinds.ts";
import type { LinkError } from "./links.ts";
import type { NodeMonitor } from "./monitor.ts";
import { type Monitorable, type MonitoredNode, monitoredNodeOf } from "./monitored-node.ts";
import { slowConditions } from "./slowness.ts";

/**
 * A member's health, from one node's point of view. A follower only knows about itself, its leader
 * and any peers it can't connect to, so it reports all other members as `unknown`.
 */
export type MemberHealth = {
  readonly id: NodeId;
  readonly voter: boolean;
  /**
   * The `advertise.version` that the member last reported. It may be outdated while `silent`, and
   * is undefined until this node has joined its cluster.
   */
  readonly version?: string | undefined;
  /**
   * - `behind`: the member is missing entries that were committed at least a second ago.
   * - `silent`: the member isn't responding, or the connection to it is down.
   * - `replaced`: the member has a new data directory and hasn't been readmitted yet.
   */
  readonly state: "ok" | "behind" | "silent" | "replaced" | "unknown";
  readonly lastError?: LinkError | undefined;
  /** The highest log index known to be persisted on the member. Only reported by the leader. */
  readonly matchIndex?: number;
  /** The time since the member last responded. Only reported by the leader. */
  readonly lastContactMs?: number;
  /** The most recent heartbeat round-trip time. Only reported by the leader. */
  readonly roundTripMs?: number | undefined;
};

/** The cluster's health, from one node's point of view. */
export type Health = {
  readonly members: readonly MemberHealth[];
  readonly conditions: readonly Condition[];
  /**
   * How many more healthy (`ok`) voters can fail before the cluster stops accepting writes. Only
   * reported by the leader.
   */
  readonly tolerates?: number | undefined;
};

/**
 * If a leader can't commit anything for this long, we report it as rejecting writes, since they'll
 * be timing out.
 */
const MAX_COMMIT_WAIT_MS = 3000;
export const DAY_MS = 86_400_000;
const EXPIRY_WARNING_DAYS = 14;
const EXPIRY_CODES = ["QUORATE_CERTIFICATE_EXPIRING", "QUORATE_CERTIFICATE_EXPIRED"];

/** Returns a node's current health. This only uses local state and doesn't contact other nodes. */
export function healthOf<More = unknown>(nodeOrDatabase: Monitorable<More>): Health & More {
  const node = monitoredNodeOf(nodeOrDatabase);
  const status = node.raft.currentStatus();
  const { voters, outgoing = voters } = status.configuration;
  const members = healthOfMembers(status, node.monitor);
  const conditions = conditionsOf(node, status, members);
  // If the node doesn't have a state machine, `More` is left as `unknown`, so the cast is safe.
  const health = { members, conditions, ...(node.machine?.diagnostics.health() as More) };
  if (status.role !== "leader") return { ...health, tolerates: undefined };
  // A joint configuration needs a majority of both the old and the new voters, so use whichever set
  // can tolerate fewer failures.
  const spare = Math.min(failureTolerance(voters, members), failureTolerance(outgoing, members));
  const ofWitness = status.witness?.isReady === true ? 1 : 0;
  return { ...health, tolerates: Math.max(0, spare + ofWitness) };
}

export function healthOfMembers(status: NodeStatus, monitor: NodeMonitor): readonly MemberHealth[] {
  const { voters, learners, outgoing = voters } = status.configuration;
  const ids = new Set([...voters, ...outgoing, ...learners]);
  return Array.from(ids, (id) => memberHealth(id, status, monitor));
}

/** Returns a node's active conditions, including any that concern the given members. */
export function conditionsOf(
  { monitor, machine }: MonitoredNode,
  status: NodeStatus,
  members: readonly MemberHealth[],
): readonly Condition[] {
  const derived = [
    ...nodeConditions(monitor, status),
    ...(machine?.diagnostics.conditions(status.id) ?? []),
    ...connectionConditions(monitor, status.id),
    ...members.flatMap((member) => memberConditions(member, status)),
    ...slowConditions(status, monitor),
  ];
  // The transport also warns about expiring certificates, using its own threshold, so avoid
  // reporting the same problem twice.
  const isRepeated = ({ code }: Condition): boolean =>
    EXPIRY_CODES.includes(code) &&
    derived.some((condition) => EXPIRY_CODES.includes(condition.code));
  const kept = monitor.keptConditions.all().filter((condition) => !isRepeated(condition));
  return [...derived, ...kept];
}

/** Creates a condition that causes writes to fail for as long as it's active. */
export function rejecting(code: string, detail: string): Condition {
  return { code, detail, rejectsWrites: true };
}

/** Formats the progress of a snapshot transfer, for example "12.5 MiB of 50.0 MiB (25%)". */
export function describeProgress({ receivedBytes, sizeBytes }: IncomingSnapshot): string {
  const percent = Math.floor((100 * receivedBytes) / Math.max(1, sizeBytes));
  return `${bytesText(receivedBytes)} of ${bytesText(sizeBytes)} (${percent}%)`;
}

/**
 * Returns how many healthy voters there are beyond those needed for a majority. The result is
 * negative if the majority has already been lost.
 */
function failureTolerance(voters: readonly NodeId[], members: readonly MemberHealth[]): number {
  const healthy = members.filter(({ id, state }) => state === "ok" && voters.includes(id));
  const majority = Math.floor(voters.length / 2) + 1;
  return healthy.length - majority;
}

/** Returns true once a node has met its leader, and its log has reached its own membership. */
function hasJoined(status: NodeStatus, monitor: NodeMonitor): boolean {
  const { id, incarnation, configuration } = status;
  const { voters, learners, outgoing = [], records = [] } = configuration;
  const recorded = records.find((record) => record.id === id)?.incarnation ?? incarnation;
  const isListed = [...voters, ...outgoing, ...learners].includes(id) && recorded === incarnation;
  return isListed && status.clusterId !== undefined && monitor.hasHadLeader;
}

function memberHealth(id: NodeId, status: NodeStatus, monitor: NodeMonitor): MemberHealth {
  const { lastError } = monitor.links.peers.get(id) ?? {};
  // Until a node has joined, its list may be missing members that run an older release, so a check
  // that every member has been upgraded mustn't pass.
  const version = hasJoined(status, monitor) ? monitor.names.versionOf(id) : undefined;
  const member = { id, voter: !status.configuration.learners.includes(id), version, lastError };
  if (id === status.id) {
    const state = status.incomingSnapshot === undefined ? "ok" : "behind";
    if (status.role !== "leader") return { ...member, state };
    return { ...member, matchIndex: status.durableIndex, lastContactMs: 0, state };
  }
  const isBroken = lastError?.current === true;
  const peer = status.peers.find((each) => each.id === id);
  // Only the leader tracks replication progress, so other nodes have to go by the connection state.
  if (peer === undefined) {
    if (isBroken) return { ...member, state: "silent" };
    return { ...member, state: id === status.leaderId ? "ok" : "unknown" };
  }
  const { matchIndex, lastContactMs, mismatchedIncarnation } = peer;
  const roundTripMs = monitor.traffic.roundTrips.get(id)?.lastMs;
  const known = { ...member, roundTripMs, matchIndex, lastContactMs: Math.round(lastContactMs) };
  const [minTimeoutMs] = monitor.timing.electionTimeoutMs;
  if (!isBroken && mismatchedIncarnation !== undefined && lastContactMs > minTimeoutMs) {
    return { ...known, state: "replaced" };
  }
  if (isBroken || lastContactMs > status.contactTimeoutMs) return { ...known, state: "silent" };
  // A new leader resets every peer's last contact time when it's elected, so even a dead peer looks
  // responsive at first. Don't report a peer as `ok` until it has acknowledged an entry.
  const isBehind = matchIndex === 0 || matchIndex < monitor.settledIndex;
  return { ...known, state: isBehind ? "behind" : "ok" };
}

export function memberConditions(member: MemberHealth, status: NodeStatus): readonly Condition[] {
  const { id: peer, state, lastError, lastContactMs, matchIndex } = member;
  if (lastError?.current === true) {
    const { code, reason, detail } = lastError;
    return [{ code, reason, peer, detail: aboutPeer(peer, detail) }];
  }
  if (state === "ok" || state === "unknown") return [];
  const incoming = peer === status.id ? status.incomingSnapshot : undefined;
  const progress =
    incoming === undefined
      ? `it has only acknowledged entries up to index ${matchIndex}`
      : `it's installing a snapshot and has received ${describeProgress(incoming)}`;
  const conditions = {
    silent: {
      code: "QUORATE_PEER_UNREACHABLE",
      detail: `peer "${peer}" hasn't responded for ${lastContactMs} ms`,
    },
    behind: { code: "QUORATE_MEMBER_BEHIND", detail: `node "${peer}" is behind: ${progress}` },
    replaced: {
      code: "QUORATE_MEMBER_REPLACED",
      detail: `peer "${peer}" has a new data directory and is waiting to be readmitted`,
    },
  };
  return [{ ...conditions[state], peer }];
}

function* nodeConditions(monitor: NodeMonitor, status: NodeStatus): Generator<Condition> {
  const { id } = status;
  const hasCause = status.conditions.some(({ code }) => code === "QUORATE_NO_LEADER");
  if (status.state !== "running") {
    const cause = status.state === "failed" ? "see its log for the cause" : "it was closed";
    const hint =
      status.state === "failed" ? "fix the cause, then restart the node" : "restart the node";
    yield { code: "QUORATE_CLOSED", detail: `node "${id}" has stopped; ${cause}`, hint };
  } else if (status.leaderId === undefined && !hasCause) {
    yield { code: "QUORATE_NO_LEADER", detail: `no leader for ${monitor.leaderlessMs} ms` };
  }
  yield* status.conditions;
  yield* status.archive?.conditions ?? [];
  if (status.isDiskLow) {
    const detail = `node "${id}" is out of disk space or file descriptors`;
    yield rejecting("QUORATE_STORAGE_FULL", detail);
  }
  if (status.role === "leader" && monitor.commitWaitMs > MAX_COMMIT_WAIT_MS) {
    const detail = `no entries have been committed for ${monitor.commitWaitMs} ms`;
    yield rejecting("QUORATE_COMMIT_STALLED", detail);
  }
  for (const { id: peer, matchIndex } of status.peers) {
    if (matchIndex === status.lastIndex || !monitor.hasDroppedLargeMessage(peer)) continue;
    const detail =
      `node "${id}" can't send an entry to peer "${peer}" because it's too large, and can only ` +
      "send a snapshot instead if the entry is committed and there's a snapshot store";
    const hint =
      "start any voters that are down, and give every node a snapshot store; otherwise, raise " +
      "the transport's `limits.maxMessageBytes` until the peer has caught up";
    yield { code: "QUORATE_TOO_LARGE", detail, hint, peer };
  }
}

/** Yields conditions for an unreachable broker and for expired or expiring certificates. */
function* connectionConditions(monitor: NodeMonitor, id: NodeId): Generator<Condition> {
  const { name, lastError } = monitor.links.broker ?? {};
  if (lastError?.current === true) {
    const { code, reason, detail } = lastError;
    yield { code, reason, detail: `no connection to broker ${name}: ${detail}` };
  }
  for (const [use, { validUntilMs }] of monitor.certificates) {
    const days = (validUntilMs - monitor.wallClock()) / DAY_MS;
    if (days >= EXPIRY_WARNING_DAYS) continue;
    const code = days < 0 ? "QUORATE_CERTIFICATE_EXPIRED" : "QUORATE_CERTIFICATE_EXPIRING";
    yield {
      code,
      detail:
        `the ${use} certificate for node "${id}" ${days < 0 ? "expired" : "expires"} ` +
        `at ${new Date(validUntilMs).toJSON()}`,
    };
  }
}
