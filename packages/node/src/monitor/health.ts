// The current problems of a node, and the state of each member as this node sees it.

import { checkArgument, shape } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { NodeStatus } from "../api.ts";
import type { ReplicatedState } from "../state/replicated-state.ts";
import { aboutPeer } from "./event-kinds.ts";
import type { LinkError, NodeMonitor } from "./monitor.ts";
import type { Problem } from "./problem.ts";
import { slownessProblems } from "./slowness.ts";

/** A node of `startNode`, or a `RaftNode` with the monitor that it was started with. */
export type MonitoredNode = {
  readonly raft: { currentStatus(): NodeStatus };
  readonly monitor: NodeMonitor;
  readonly machine?: Pick<
    ReplicatedState,
    "size" | "limits" | "reachedLimit" | "refusal" | "divergence" | "outdated" | "effects"
  >;
};

export const nodeShape: shape.Shape = shape.object({
  raft: shape.port("a RaftNode", "currentStatus"),
  monitor: shape.object({}),
});

/**
 * One member as a node sees it. A follower sees only itself, its leader and broken connections; the
 * rest is `unknown`.
 */
export type MemberHealth = {
  readonly id: NodeId;
  readonly voter: boolean;
  /**
   * `behind`: lacks entries that were committed a second ago. `replaced`: has another disk and is
   * not readmitted yet.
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
  readonly problems: readonly Problem[];
  /** Only from the leader: how many of the voters that are `ok` may fail before writes stop. */
  readonly tolerates?: number | undefined;
};

/** A leader that commits nothing for so long refuses writes in effect: they time out. */
const MAX_COMMIT_WAIT_MS = 3000;
export const DAY_MS = 86_400_000;
const EXPIRY_WARNING_DAYS = 14;

/** Returns the health of this moment. Sends no messages. */
export function healthOf(node: MonitoredNode): Health {
  checkArgument(nodeShape, "node", node);
  const status = node.raft.currentStatus();
  const { voters, learners, outgoing = voters } = status.configuration;
  const members = [...new Set([...voters, ...outgoing, ...learners])].map((id) =>
    memberHealth(id, status, node.monitor),
  );
  const spare = (ids: readonly NodeId[]): number =>
    members.filter(({ id, state }) => state === "ok" && ids.includes(id)).length -
    (Math.floor(ids.length / 2) + 1);
  return {
    members,
    problems: [
      ...ownProblems(node, status),
      ...members.flatMap(memberProblems),
      ...slownessProblems(status, node.monitor),
    ],
    tolerates:
      status.role === "leader" ? Math.max(0, Math.min(spare(voters), spare(outgoing))) : undefined,
  };
}

function memberHealth(id: NodeId, status: NodeStatus, monitor: NodeMonitor): MemberHealth {
  const { lastError } = monitor.peers.get(id) ?? {};
  const member = { id, voter: !status.configuration.learners.includes(id), lastError };
  if (id === status.id) {
    const progress = status.role === "leader" && {
      matchIndex: status.durableIndex,
      lastContactMs: 0,
    };
    return {
      ...member,
      ...progress,
      state: status.incomingSnapshot === undefined ? "ok" : "behind",
    };
  }
  const isBroken = lastError?.current === true;
  const peer = status.peers.find((each) => each.id === id);
  if (peer === undefined) {
    return { ...member, state: isBroken ? "silent" : id === status.leaderId ? "ok" : "unknown" };
  }
  const { matchIndex, lastContactMs, mismatchedIncarnation } = peer;
  const roundTripMs = monitor.measurements.roundTrips.get(id)?.lastMs;
  const known = { ...member, roundTripMs, matchIndex, lastContactMs: Math.round(lastContactMs) };
  const [minTimeoutMs] = monitor.timing.electionTimeoutMs;
  if (!isBroken && mismatchedIncarnation !== undefined && lastContactMs > minTimeoutMs) {
    return { ...known, state: "replaced" };
  }
  if (isBroken || lastContactMs > status.contactTimeoutMs) return { ...known, state: "silent" };
  // A new leader counts the contact from its election, so a peer is not `ok` before it has
  // acknowledged an entry.
  return {
    ...known,
    state: matchIndex === 0 || matchIndex < monitor.settledIndex ? "behind" : "ok",
  };
}

function memberProblems({
  id: peer,
  state,
  lastError,
  lastContactMs,
  matchIndex,
}: MemberHealth): readonly Problem[] {
  if (lastError?.current === true) {
    return [{ code: lastError.code, peer, detail: aboutPeer(peer, lastError.detail) }];
  }
  if (state === "ok" || state === "unknown") return [];
  const progress =
    matchIndex === undefined ? "it installs a snapshot" : `it has acknowledged index ${matchIndex}`;
  const problems = {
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
  return [{ ...problems[state], peer }];
}

function* ownProblems({ monitor, machine }: MonitoredNode, status: NodeStatus): Generator<Problem> {
  const { id } = status;
  const hasCause = status.warnings.some(({ code }) => code === "QUORATE_NO_LEADER");
  if (status.state !== "running") {
    yield { code: "QUORATE_CLOSED", detail: `${id} has stopped; its log has the cause` };
  } else if (status.leaderId === undefined && !hasCause) {
    yield { code: "QUORATE_NO_LEADER", detail: `no leader for ${monitor.leaderlessMs} ms` };
  }
  for (const { hint, detail, ...warning } of status.warnings) {
    yield { ...warning, detail: `${detail}. To do: ${hint}` };
  }
  if (status.isShortOfSpace) yield refusing("QUORATE_STORAGE_FULL", `the disk of ${id} is full`);
  if (status.role === "leader" && monitor.commitWaitMs > MAX_COMMIT_WAIT_MS) {
    yield refusing(
      "QUORATE_COMMIT_STALLED",
      `no entry was committed for ${monitor.commitWaitMs} ms`,
    );
  }
  for (const { id: peer, matchIndex } of status.peers) {
    if (matchIndex === status.lastIndex || !monitor.hasDroppedLargeMessage(peer)) continue;
    const detail =
      `${id} cannot send an entry to ${peer}: ` +
      `raise limits.maxMessageBytes of its transport to the value of the other members`;
    yield { code: "QUORATE_TOO_LARGE", detail, peer };
  }
  if (machine?.refusal !== undefined) yield refusing(machine.refusal.code, machine.refusal.message);
  if (machine?.outdated !== undefined) {
    const { code, message } = machine.outdated;
    yield refusing(code, `${id} refuses commands and queries: ${message}`);
  }
  if (machine?.divergence !== undefined) {
    const { code, message } = machine.divergence;
    yield { code, detail: `the state of ${id} differs from that of the leader: ${message}` };
  }
  const limit = machine?.reachedLimit();
  if (limit !== undefined) {
    const code = limit === "maxStateBytes" ? "QUORATE_STATE_FULL" : "QUORATE_BUSY";
    yield refusing(
      code,
      `the state has reached its limit ${limit} of ${machine?.limits[limit]} bytes`,
    );
  }
  const { name, lastError } = monitor.broker ?? {};
  if (lastError?.current === true) {
    yield { code: lastError.code, detail: `cannot reach the broker ${name}: ${lastError.detail}` };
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

function refusing(code: string, detail: string): Problem {
  return { code, detail, refusesWrites: true };
}
