// Builds a `Picture` from a single node's status reports. Only the leader is in contact with every
// member, so followers relay the leader's view. A member is shown as `unknown` if neither node has
// any information about it.

import { bytesText } from "@quorate/contracts/internal";
import { formatCount } from "./format.ts";
import type { History } from "./history.ts";
import { translated } from "./language.ts";
import { conditionsOf } from "./node-conditions.ts";
import type {
  LeaderView,
  Link,
  Member,
  MemberReport,
  NodeStatus,
  Picture,
  Role,
  Sample,
} from "./picture.ts";

/**
 * Lag up to this many entries is considered normal, since even healthy members trail under load.
 */
const USUAL_LAG_ENTRIES = 1000;

const RANDOM_ID = /(?<![\w/-])[\da-f]{16}(?![\w/-])/g;

const texts = translated(
  {
    nodes: (count: number) => formatCount(count, "node"),
    database: (size: string) => `${size} database`,
    activeNode: (id: string) => `active node ${id}`,
    notAMember: "not a member",
    noResponse: "no response",
  },
  {
    nodes: (count) => `${count} 个节点`,
    database: (size) => `数据库 ${size}`,
    activeNode: (id) => `活动节点 ${id}`,
    notAMember: "尚非成员",
    noResponse: "无响应",
  },
);

/** Records a status in the history and returns the cluster as seen by that node and its leader. */
export function pictureOf(status: NodeStatus, history: History, reported?: LeaderView): Picture {
  const { id, timeMs, commitIndex, lastElection } = status;
  const view = leaderViewOf(status, reported);
  const members = status.members
    .map((member) => memberOf(member, status, view))
    .toSorted((a, b) => a.id.localeCompare(b.id));
  history.enterCluster(status.clusterId);
  history.sample(timeMs, members, totalOf(status));
  if (lastElection !== undefined) history.addElection(lastElection);
  const voters = members.filter(({ isLearner }) => !isLearner);
  const hasMajority = voters.filter(({ role }) => role !== "away").length > voters.length / 2;
  const isWithoutMajority = !hasMajority && status.leaderId === undefined;
  for (const node of [status, ...status.members]) history.names.set(node.id, node.name ?? node.id);
  const picture = {
    timeMs,
    title: titleOf(status),
    viewer: id,
    outsider: outsiderOf(status),
    isBehind: isBehind(status, view),
    storedEntries: knowsCommitIndex(status) ? undefined : status.lastIndex,
    reporter: view?.id,
    members,
    links: cutLinksOf(view?.id ?? id, members),
    tolerates: view?.tolerates ?? (isWithoutMajority ? -1 : undefined),
    ...conditionsOf(status, view, history.formerClusterId),
    elections: history.elections,
    lanes: history.lanes,
    bars: history.bars,
    total: commitIndex,
    archive: status.archive,
  };
  return withNames(picture, history.names);
}

/**
 * Replaces every randomly generated node ID with its display name, including inside messages. The
 * history still stores IDs, because a name changes when a second node starts on the same host.
 */
function withNames(picture: Picture, names: ReadonlyMap<string, string>): Picture {
  if ([...names].every(([id, name]) => id === name)) return picture;
  const rename = (text: string) => text.replaceAll(RANDOM_ID, (id) => names.get(id) ?? id);
  return JSON.parse(JSON.stringify(picture), (_key, value: unknown) =>
    typeof value === "string" ? rename(value) : value,
  );
}

/**
 * Backfills the history with the samples that a node recorded in the minute before `status`. If
 * they overlap the existing history they replace it, because the node's clock may have jumped and
 * only the node can correct its own timestamps.
 */
export function addPast(status: NodeStatus, samples: readonly Sample[], history: History): void {
  for (const sample of samples) {
    const { timeMs, term } = sample;
    if (timeMs > status.timeMs) continue;
    const roles = sample.members.map(({ id, state }) => {
      const role = id === status.id ? ownRoleOf(sample) : pastRoleOf({ id, state }, sample);
      return { id, role, term };
    });
    history.sample(timeMs, roles, totalOf(sample));
  }
}

/** Builds a `Member` from a node's own status. */
export function memberFromStatus(status: NodeStatus): Member {
  const { id, term, leaderId, leaderContactMs, electionTimeoutMs } = status;
  const role = ownRoleOf(status);
  if (role === "leader") return { id, role, term };
  const timer =
    leaderContactMs === undefined
      ? undefined
      : { elapsedMs: leaderContactMs, timeoutMs: electionTimeoutMs[1] };
  return { id, role, term, follows: leaderId, timer };
}

function ownRoleOf({ role }: Sample): Role {
  return role === "leader" || role === "follower" ? role : "candidate";
}

function pastRoleOf({ id, state }: MemberReport, { role, leaderId }: Sample): Role {
  if (state === "silent") return "away";
  if (id === leaderId) return "leader";
  return role === "leader" ? "follower" : "unknown";
}

/**
 * Ignores the zero commit index of a node that has just started. Otherwise the jump to its real
 * commit index would be charted as a burst of writes.
 */
function totalOf({ commitIndex }: Sample): number | undefined {
  return commitIndex === 0 ? undefined : commitIndex;
}

/** Returns the current leader's view of the cluster, ignoring stale views from earlier terms. */
function leaderViewOf(status: NodeStatus, reported: LeaderView | undefined) {
  const { id, role, term, leaderId, commitIndex, tolerates, members, conditions } = status;
  if (role === "leader") {
    const [, contactTimeoutMs] = status.electionTimeoutMs;
    return { id, term, commitIndex, tolerates, contactTimeoutMs, members, conditions };
  }
  const isLeaderSilent = members.some((each) => each.id === leaderId && each.state === "silent");
  const isCurrent = reported?.id === leaderId && reported?.term === term;
  return isCurrent && !isLeaderSilent ? reported : undefined;
}

/** The commit index isn't persisted, so a restarted node has to learn it from a leader. */
function knowsCommitIndex({ leaderId, commitIndex, lastIndex }: NodeStatus): boolean {
  return commitIndex > 0 && (leaderId !== undefined || commitIndex >= lastIndex);
}

function isBehind(status: NodeStatus, view: LeaderView | undefined): boolean {
  const { id, lastIndex, lastApplied } = status;
  if (!knowsCommitIndex(status) || lastApplied === 0 || outsiderOf(status)) return true;
  const state = view?.members.find((member) => member.id === id)?.state;
  if (state === "behind" || state === "replaced") return true;
  return Math.max(lastIndex, view?.commitIndex ?? 0) - lastApplied > USUAL_LAG_ENTRIES;
}

function outsiderOf({ membership, clusterId, leaderId }: NodeStatus): Picture["outsider"] {
  return membership ?? (clusterId === null && leaderId === undefined ? "empty" : undefined);
}

function titleOf(status: NodeStatus): string {
  const { cluster, clusterId, members, database } = status;
  const isMember = outsiderOf(status) === undefined;
  const parts = [cluster, isMember ? texts().nodes(members.length) : texts().notAMember];
  if (database !== undefined) parts.push(texts().database(bytesText(database.sizeBytes)));
  if (database?.activeNodeId !== undefined) parts.push(texts().activeNode(database.activeNodeId));
  if (clusterId !== null) parts.push(`ID ${clusterId}`);
  return parts.join(" · ");
}

/** Returns a broken link to each unresponsive member, starting at the node that noticed. */
function cutLinksOf(from: string, members: readonly Member[]): readonly Link[] {
  const silent = members.filter(({ role }) => role === "away");
  return silent.map(({ id }) => ({ from, to: id, isCut: true, label: texts().noResponse }));
}

/** Converts an entry in `status.members` to its view model. */
function memberOf(
  own: NodeStatus["members"][number],
  status: NodeStatus,
  view: LeaderView | undefined,
): Member {
  const { id, voter, http, version } = own;
  const reported = view?.members.find((each) => each.id === id);
  const { state, roundTripMs, lastContactMs = 0 } = reported ?? own;
  const missingEntries = view && reported && countMissingEntries(reported, view);
  const trouble = troubles[state];
  if (id === status.id) {
    // This node is obviously running, so don't mark it unreachable just because the leader can't
    // hear from it. The leader's conditions already report that problem.
    const progress = state === "silent" ? {} : { missingEntries, roundTripMs, trouble };
    return { ...memberFromStatus(status), version, isLearner: !voter, ...progress };
  }
  const known = { id, version, term: status.term, isLearner: !voter, url: http ?? undefined };
  const isForeign = [...status.conditions, ...(view?.conditions ?? [])].some(
    ({ code, peer }) => code === "QUORATE_CLUSTER_MISMATCH" && peer === id,
  );
  // If the member is responding, the cluster mismatch must come from a different node with the same
  // ID.
  if (isForeign && (state === "silent" || state === "unknown")) {
    return { ...known, role: "away", trouble: "in another cluster" };
  }
  if (state === "silent") return { ...known, role: "away", trouble, missingEntries };
  if (id === status.leaderId) return { ...known, role: "leader" };
  if (view === undefined || state === "unknown") return { ...known, role: "unknown" };
  const timer = { elapsedMs: lastContactMs, timeoutMs: view.contactTimeoutMs };
  const progress = { missingEntries, roundTripMs, trouble };
  return { ...known, role: "follower", follows: view.id, timer, ...progress };
}

const troubles = {
  ok: undefined,
  unknown: undefined,
  silent: "unreachable",
  behind: "catching up",
  replaced: "being rebuilt",
} as const;

/** Returns how many committed entries a member is missing, or undefined if that's unknown. */
function countMissingEntries(
  { state, matchIndex }: MemberReport,
  { commitIndex }: LeaderView,
): number | undefined {
  if (state === "ok") return 0;
  return matchIndex ? Math.max(0, commitIndex - matchIndex) : undefined;
}
