// Builds a `Picture` from the reports of a single node. Only a leader has contact with every
// member, so a follower passes on the view of its leader. A member about which neither reports
// anything is `unknown`.

import { formatBytes, formatCount } from "./format.ts";
import type { History } from "./history.ts";
import { translated } from "./language.ts";
import { conditionsOf } from "./node-conditions.ts";
import { pairTroubleOf } from "./pair.ts";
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

/** Under load, even a healthy member has not applied the latest entries. */
const USUAL_LAG_ENTRIES = 1000;

const RANDOM_ID = /(?<![\w/-])[\da-f]{16}(?![\w/-])/g;

const texts = translated(
  {
    nodes: (count: number) => formatCount(count, "node"),
    database: (size: string) => `database of ${size}`,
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

/** Adds a status to the history, and returns the cluster as that node and its leader see it. */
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
    pairTrouble: pairTroubleOf(status, view),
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
 * Replaces every random id by its display name, in fields and in sentences. The history keeps the
 * ids, because a name changes when a second node starts on the same host.
 */
function withNames(picture: Picture, names: ReadonlyMap<string, string>): Picture {
  if ([...names].every(([id, name]) => id === name)) return picture;
  const rename = (text: string) => text.replaceAll(RANDOM_ID, (id) => names.get(id) ?? id);
  return JSON.parse(JSON.stringify(picture), (_key, value: unknown) =>
    typeof value === "string" ? rename(value) : value,
  );
}

/**
 * Adds the samples of a node's last minute that precede `status`. If they overlap the history, they
 * replace it: the node's clock may have been set, and only the node can date its past again.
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

/** Returns the member that a node's own status describes. */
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

/** A node that has just started has no commit index yet. Its first one is not a burst of writes. */
function totalOf({ commitIndex }: Sample): number | undefined {
  return commitIndex === 0 ? undefined : commitIndex;
}

/** Returns the view of the viewer's current leader. A view from an earlier term is outdated. */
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

/** A node does not store its commit index. After a restart, only a leader can tell it. */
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
  if (database !== undefined) parts.push(texts().database(formatBytes(database.sizeBytes)));
  if (database?.activeNodeId !== undefined) parts.push(texts().activeNode(database.activeNodeId));
  if (clusterId !== null) parts.push(`id ${clusterId}`);
  return parts.join(" · ");
}

/** Returns a cut link from the node that has observed the silence to each silent member. */
function cutLinksOf(from: string, members: readonly Member[]): readonly Link[] {
  const silent = members.filter(({ role }) => role === "away");
  return silent.map(({ id }) => ({ from, to: id, isCut: true, label: texts().noResponse }));
}

/** Returns one entry of `status.members` as the picture shows it. */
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
    // A leader that does not hear the viewer says so in its conditions. The viewer itself runs.
    const progress = state === "silent" ? {} : { missingEntries, roundTripMs, trouble };
    return { ...memberFromStatus(status), version: status.version, isLearner: !voter, ...progress };
  }
  const known = { id, version, term: status.term, isLearner: !voter, url: http ?? undefined };
  const isForeign = [...status.conditions, ...(view?.conditions ?? [])].some(
    ({ code, peer }) => code === "QUORATE_CLUSTER_MISMATCH" && peer === id,
  );
  // If the member responds, the mismatch comes from another node that uses the same id.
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

/** Returns how many committed entries a member has not stored, or undefined if that is unknown. */
function countMissingEntries(
  { state, matchIndex }: MemberReport,
  { commitIndex }: LeaderView,
): number | undefined {
  if (state === "ok") return 0;
  return matchIndex ? Math.max(0, commitIndex - matchIndex) : undefined;
}
