// Builds a `Picture` from the status of a single node. The picture is complete only on a leader,
// because a follower has contact with no member but its leader.

import type { History } from "./history.ts";
import type { Member, NodeStatus, Picture } from "./picture.ts";
import { formatBytes, formatCount } from "./format.ts";

/** Adds a status to the history, and returns the cluster as that node sees it. */
export function pictureOf(status: NodeStatus, history: History): Picture {
  const { id, timeMs, commitIndex, lastElection } = status;
  const members = status.members
    .map((member) => memberOf(member, status))
    .toSorted((a, b) => a.id.localeCompare(b.id));
  history.enterCluster(status.clusterId);
  history.sample(timeMs, members, commitIndex);
  if (lastElection !== undefined) history.addElection(lastElection);
  const silent = members.filter(({ role }) => role === "away");
  const voters = members.filter(({ isLearner }) => !isLearner);
  const hasMajority = voters.filter(({ role }) => role !== "away").length > voters.length / 2;
  const isWithoutMajority = !hasMajority && status.leader === null;
  return {
    timeMs,
    title: titleOf(status),
    viewer: id,
    members,
    links: silent.map((member) => ({ from: id, to: member.id, isCut: true, label: "no response" })),
    tolerates: status.tolerates ?? (isWithoutMajority ? -1 : undefined),
    problems: [...clusterChangeOf(status, history), ...status.problems, ...diagnosisOf(status)],
    elections: history.elections,
    lanes: history.lanes,
    bars: history.bars,
    total: commitIndex,
  };
}

/** Returns the member that a node's own status describes. */
export function memberFromStatus(status: NodeStatus): Member {
  const { id, role, term, leader, leaderContactMs, electionTimeoutMs } = status;
  if (role === "leader") return { id, role, term };
  const timer =
    leaderContactMs === undefined
      ? undefined
      : { elapsedMs: leaderContactMs, timeoutMs: electionTimeoutMs[1] };
  return { id, role: role === "follower" ? role : "candidate", term, follows: leader?.id, timer };
}

function titleOf({ cluster, clusterId, members, database }: NodeStatus): string {
  const parts = [cluster, formatCount(members.length, "node")];
  if (database !== undefined) parts.push(`database of ${formatBytes(database.sizeBytes)}`);
  if (clusterId !== null) parts.push(`id ${clusterId}`);
  return parts.join(" · ");
}

/** Returns the lines of the diagnosis that do not already appear among the problems. */
function diagnosisOf({ diagnosis, problems }: NodeStatus): Picture["problems"] {
  const isRepeated = (line: string) => problems.some(({ detail }) => `${detail}.`.includes(line));
  const lines = diagnosis?.split("\n").filter((line) => !isRepeated(line)) ?? [];
  return lines.length === 0 ? [] : [{ detail: lines.join("\n") }];
}

/** Returns a warning if the node has moved to another cluster while the page was open. */
function clusterChangeOf({ id }: NodeStatus, { formerClusterId }: History): Picture["problems"] {
  if (formerClusterId === undefined) return [];
  const detail =
    `${id} belonged to the cluster ${formerClusterId} before: it was restored or replaced. ` +
    "Its clients must reconnect. Reload the page to remove this note";
  return [{ detail }];
}

/** Returns one entry of `status.members` as the picture shows it. */
function memberOf(member: NodeStatus["members"][number], status: NodeStatus): Member {
  const { id, voter, http, state, roundTripMs, lastContactMs = 0 } = member;
  if (id === status.id) return { ...memberFromStatus(status), isLearner: !voter };
  const missingEntries = countMissingEntries(member, status);
  const known = { id, term: status.term, isLearner: !voter, url: http ?? undefined };
  const isForeign = status.problems.some(
    ({ code, peer }) => code === "QUORATE_CLUSTER_MISMATCH" && peer === id,
  );
  // If the member responds, the mismatch comes from another node that uses the same id.
  if (isForeign && (state === "silent" || state === "unknown")) {
    return { ...known, role: "away", trouble: "in another cluster", isForeign };
  }
  if (state === "silent") return { ...known, role: "away", trouble: "unreachable", missingEntries };
  if (id === status.leader?.id) return { ...known, role: "leader" };
  if (status.role !== "leader" || state === "unknown") return { ...known, role: "unknown" };
  const trouble = { ok: undefined, behind: "catching up", replaced: "being rebuilt" }[state];
  const timer = { elapsedMs: lastContactMs, timeoutMs: status.electionTimeoutMs[1] };
  return {
    ...known,
    role: "follower",
    follows: status.id,
    missingEntries,
    timer,
    roundTripMs,
    trouble,
  };
}

/** Returns how many committed entries a member has not stored, or undefined if that is unknown. */
function countMissingEntries(
  { state, matchIndex }: NodeStatus["members"][number],
  { commitIndex }: NodeStatus,
): number | undefined {
  if (state === "ok") return 0;
  return matchIndex ? commitIndex - matchIndex : undefined;
}
