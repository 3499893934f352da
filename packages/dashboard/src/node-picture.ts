// The picture from the status of one node. A leader has contact with every member, a follower only with its leader.

import type { History } from "./history.ts";
import type { Member, NodeStatus, Picture } from "./picture.ts";
import { countOf } from "./words.ts";

/** Adds a status to the history, and returns that node's view. */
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
  return {
    timeMs,
    title: titleOf(status),
    viewer: id,
    members,
    links: silent.map((member) => ({ from: id, to: member.id, isCut: true, label: "no response" })),
    tolerates: status.tolerates ?? (hasMajority || status.leader !== null ? undefined : -1),
    problems: [...changeOf(status, history), ...status.problems, ...diagnosisOf(status)],
    elections: history.elections,
    lanes: history.lanes,
    bars: history.bars,
    total: commitIndex,
  };
}

/** Returns a node as its own status describes it. */
export function nodeOf({
  id,
  role,
  term,
  leader,
  leaderContactMs,
  electionTimeoutMs,
}: NodeStatus): Member {
  if (role === "leader") return { id, role, term };
  const timer =
    leaderContactMs === undefined
      ? undefined
      : { elapsedMs: leaderContactMs, timeoutMs: electionTimeoutMs[1] };
  return { id, role: role === "follower" ? role : "candidate", term, follows: leader?.id, timer };
}

function titleOf({ cluster, clusterId, members }: NodeStatus): string {
  const title = `${cluster} · ${countOf(members.length, "node")}`;
  return clusterId === null ? title : `${title} · id ${clusterId}`;
}

/** Returns the part of the diagnosis that no problem repeats. */
function diagnosisOf({ diagnosis, problems }: NodeStatus): Picture["problems"] {
  const isRepeated = (line: string) => problems.some(({ detail }) => `${detail}.`.includes(line));
  const lines = diagnosis?.split("\n").filter((line) => !isRepeated(line)) ?? [];
  return lines.length === 0 ? [] : [{ detail: lines.join("\n") }];
}

function changeOf({ id }: NodeStatus, { formerClusterId }: History): Picture["problems"] {
  if (formerClusterId === undefined) return [];
  const detail =
    `${id} belonged to the cluster ${formerClusterId} before: it was restored or replaced. ` +
    "Its clients must connect anew. Reload the page to remove this note";
  return [{ detail }];
}

function memberOf(member: NodeStatus["members"][number], status: NodeStatus): Member {
  const { id, voter, http, state, matchIndex, roundTripMs, lastContactMs = 0 } = member;
  if (id === status.id) return { ...nodeOf(status), isLearner: !voter };
  const lacks = state === "ok" ? 0 : matchIndex ? status.commitIndex - matchIndex : undefined;
  const known = { id, term: status.term, isLearner: !voter, url: http ?? undefined };
  const isForeign = status.problems.some(
    ({ code, peer }) => code === "QUORATE_CLUSTER_MISMATCH" && peer === id,
  );
  // A namesake at another address does not affect a member that responds.
  if (isForeign && (state === "silent" || state === "unknown")) {
    return { ...known, role: "away", trouble: "in another cluster", isForeign };
  }
  if (state === "silent") return { ...known, role: "away", trouble: "unreachable", lacks };
  if (id === status.leader?.id) return { ...known, role: "leader" };
  if (status.role !== "leader" || state === "unknown") return { ...known, role: "unknown" };
  const trouble = { ok: undefined, behind: "catching up", replaced: "being rebuilt" }[state];
  const timer = { elapsedMs: lastContactMs, timeoutMs: status.electionTimeoutMs[1] };
  return { ...known, role: "follower", follows: status.id, lacks, timer, roundTripMs, trouble };
}
