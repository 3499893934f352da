// Computes the health of a node: its current conditions, and the state of each member.

import { checkArgument } from "@quorate/contracts/adapter-kit";
import { nodeOf } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { Condition, IncomingSnapshot, NodeStatus } from "../api.ts";
import { aboutPeer } from "./event-kinds.ts";
import type { LinkError } from "./links.ts";
import type { NodeMonitor } from "./monitor.ts";
import { type MonitoredNode, nodeSchema } from "./monitored-node.ts";
import { slowConditions } from "./slowness.ts";

/**
 * The health of one member, as seen from one node. A follower can report only on itself, its leader
 * and its broken connections. All other members are `unknown` there.
 */
export type MemberHealth = {
  readonly id: NodeId;
  readonly voter: boolean;
  /**
   * - `behind`: the member lacks entries that were committed a second ago.
   * - `silent`: the member does not respond, or its connection is broken.
   * - `replaced`: the member has another disk, and is not readmitted yet.
   */
  readonly state: "ok" | "behind" | "silent" | "replaced" | "unknown";
  readonly lastError?: LinkError | undefined;
  /** Only from the leader: the highest index that is known to be durable on the member. */
  readonly matchIndex?: number;
  /** Only from the leader: the time since the member last responded. */
  readonly lastContactMs?: number;
  /** Only from the leader: the latest round trip of a heartbeat. */
  readonly roundTripMs?: number | undefined;
};

/** One node's view of the cluster. */
export type Health = {
  readonly members: readonly MemberHealth[];
  readonly conditions: readonly Condition[];
  /** Only from the leader: how many of the voters that are `ok` may fail before writes stop. */
  readonly tolerates?: number | undefined;
};

/**
 * A leader that commits nothing for this long counts as rejecting writes, because they time out.
 */
const MAX_COMMIT_WAIT_MS = 3000;
export const DAY_MS = 86_400_000;
const EXPIRY_WARNING_DAYS = 14;
const EXPIRY_CODES = ["QUORATE_CERTIFICATE_EXPIRING", "QUORATE_CERTIFICATE_EXPIRED"];

/** Returns the current health of a node. It sends no messages. */
export function healthOf<More = unknown>(
  nodeOrDatabase: MonitoredNode<More> | { readonly node: MonitoredNode<More> },
): Health & More {
  const node = nodeOf(nodeOrDatabase);
  checkArgument(nodeSchema, "node", node);
  const status = node.raft.currentStatus();
  const { voters, outgoing = voters } = status.configuration;
  const members = healthOfMembers(status, node.monitor);
  const conditions = conditionsOf(node, status, members);
  // Without a machine, nothing is inferred for `More`.
  const health = { members, conditions, ...(node.machine?.diagnostics.health() as More) };
  if (status.role !== "leader") return { ...health, tolerates: undefined };
  // During a change of voters, both the old and the new voters need a majority.
  const spare = Math.min(failureTolerance(voters, members), failureTolerance(outgoing, members));
  const ofWitness = status.witness?.isReady === true ? 1 : 0;
  return { ...health, tolerates: Math.max(0, spare + ofWitness) };
}

export function healthOfMembers(status: NodeStatus, monitor: NodeMonitor): readonly MemberHealth[] {
  const { voters, learners, outgoing = voters } = status.configuration;
  const ids = new Set([...voters, ...outgoing, ...learners]);
  return Array.from(ids, (id) => memberHealth(id, status, monitor));
}

/** Returns the conditions of a node, including those of the given members. */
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
  // The transport reports an expiring certificate too, with a limit of its own.
  const isRepeated = ({ code }: Condition): boolean =>
    EXPIRY_CODES.includes(code) &&
    derived.some((condition) => EXPIRY_CODES.includes(condition.code));
  const kept = monitor.keptConditions.all().filter((condition) => !isRepeated(condition));
  return [...derived, ...kept];
}

/** Returns a condition during which writes fail. */
function rejecting(code: string, detail: string): Condition {
  return { code, detail, rejectsWrites: true };
}

/** Returns a text such as "12.5 of 50.0 MiB (25 %)". */
export function describeProgress({ receivedBytes, sizeBytes }: IncomingSnapshot): string {
  const inMiB = (bytes: number): string => (bytes / 2 ** 20).toFixed(1);
  const percent = Math.floor((100 * receivedBytes) / Math.max(1, sizeBytes));
  return `${inMiB(receivedBytes)} of ${inMiB(sizeBytes)} MiB (${percent} %)`;
}

/** Returns the number of healthy voters beyond a majority. It is negative without a majority. */
function failureTolerance(voters: readonly NodeId[], members: readonly MemberHealth[]): number {
  const healthy = members.filter(({ id, state }) => state === "ok" && voters.includes(id));
  const majority = Math.floor(voters.length / 2) + 1;
  return healthy.length - majority;
}

function memberHealth(id: NodeId, status: NodeStatus, monitor: NodeMonitor): MemberHealth {
  const { lastError } = monitor.links.peers.get(id) ?? {};
  const member = { id, voter: !status.configuration.learners.includes(id), lastError };
  if (id === status.id) {
    const state = status.incomingSnapshot === undefined ? "ok" : "behind";
    if (status.role !== "leader") return { ...member, state };
    return { ...member, matchIndex: status.durableIndex, lastContactMs: 0, state };
  }
  const isBroken = lastError?.current === true;
  const peer = status.peers.find((each) => each.id === id);
  // Only a leader has the progress of its peers.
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
  // A new leader counts its election as a contact with every peer. So a peer is not `ok` before it
  // has acknowledged an entry.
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
      ? `it has acknowledged index ${matchIndex}`
      : `it installs a snapshot, and has received ${describeProgress(incoming)}`;
  const conditions = {
    silent: {
      code: "QUORATE_PEER_UNREACHABLE",
      detail: `${peer} has not responded for ${lastContactMs} ms`,
    },
    behind: { code: "QUORATE_MEMBER_BEHIND", detail: `${peer} is behind: ${progress}` },
    replaced: {
      code: "QUORATE_MEMBER_REPLACED",
      detail: `${peer} has another disk and waits for its readmission`,
    },
  };
  return [{ ...conditions[state], peer }];
}

function* nodeConditions(monitor: NodeMonitor, status: NodeStatus): Generator<Condition> {
  const { id } = status;
  const hasCause = status.conditions.some(({ code }) => code === "QUORATE_NO_LEADER");
  if (status.state !== "running") {
    const cause = status.state === "failed" ? "its log has the cause" : "it was closed";
    const hint = status.state === "failed" ? "repair the cause, and restart it" : "restart it";
    yield { code: "QUORATE_CLOSED", detail: `${id} has stopped; ${cause}`, hint };
  } else if (status.leaderId === undefined && !hasCause) {
    yield { code: "QUORATE_NO_LEADER", detail: `no leader for ${monitor.leaderlessMs} ms` };
  }
  yield* status.conditions;
  yield* status.archive?.conditions ?? [];
  if (status.isDiskLow) {
    const detail = `the disk of ${id} is full, or no file descriptor is free`;
    yield rejecting("QUORATE_STORAGE_FULL", detail);
  }
  if (status.role === "leader" && monitor.commitWaitMs > MAX_COMMIT_WAIT_MS) {
    const detail = `no entry was committed for ${monitor.commitWaitMs} ms`;
    yield rejecting("QUORATE_COMMIT_STALLED", detail);
  }
  for (const { id: peer, matchIndex } of status.peers) {
    if (matchIndex === status.lastIndex || !monitor.hasDroppedLargeMessage(peer)) continue;
    const detail =
      `${id} cannot send an entry to ${peer}: ` +
      "raise limits.maxMessageBytes of its transport until the entry fits after encoding";
    yield { code: "QUORATE_TOO_LARGE", detail, peer };
  }
}

/** Yields the conditions of the broker and of the certificates. */
function* connectionConditions(monitor: NodeMonitor, id: NodeId): Generator<Condition> {
  const { name, lastError } = monitor.links.broker ?? {};
  if (lastError?.current === true) {
    const { code, reason, detail } = lastError;
    yield { code, reason, detail: `cannot reach the broker ${name}: ${detail}` };
  }
  for (const [use, { validUntilMs }] of monitor.certificates) {
    const days = (validUntilMs - monitor.wallClock()) / DAY_MS;
    if (days >= EXPIRY_WARNING_DAYS) continue;
    const code = days < 0 ? "QUORATE_CERTIFICATE_EXPIRED" : "QUORATE_CERTIFICATE_EXPIRING";
    yield {
      code,
      detail: `the ${use} certificate of ${id} is valid until ${new Date(validUntilMs).toJSON()}`,
    };
  }
}
