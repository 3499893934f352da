// Sorts the problems that a node and its leader report. The page explains the usual problems in its
// own words, so their log lines become details, which the reader can open.

import { translated } from "./language.ts";
import type { LeaderView, NodeStatus, Picture, Problem } from "./picture.ts";

const texts = translated(
  {
    moved: (id: string, clusterId: string) =>
      `${id} belonged to the cluster ${clusterId} before: it was restored or replaced. ` +
      "Its clients must reconnect. Reload the page to remove this note",
  },
  {
    moved: (id, clusterId) =>
      `${id} 之前属于集群 ${clusterId}：它已被恢复或替换，客户端必须重新连接。刷新页面可清除此提示`,
  },
);

/** The headline and the ring show these problems. */
const explainedCodes: ReadonlySet<string | undefined> = new Set([
  "QUORATE_NO_LEADER",
  "QUORATE_PEER_UNREACHABLE",
  "QUORATE_MEMBER_BEHIND",
  "QUORATE_MEMBER_REPLACED",
]);

export function problemsOf(
  status: NodeStatus,
  view: LeaderView | undefined,
  formerClusterId: string | undefined,
): Pick<Picture, "rejection" | "problems" | "details" | "lacksInitialVoters"> {
  const reported = [...status.problems, ...problemsOfLeader(status, view)];
  // Of all reasons why a node bootstraps no cluster, the page explains only a missing initial
  // voter. Silent members do not show that reason: a node that has heard of a cluster never
  // bootstraps another one.
  const lacksInitialVoters = reported.some((problem) => problem.lacksInitialVoters);
  // While there is a leader, the ring does not show the connections between followers.
  const isShown = (problem: Problem): boolean =>
    problem.lacksInitialVoters ??
    (explainedCodes.has(problem.code) && !hasOnlyLocalFault(problem.peer, status, view));
  const problems = reported.filter((problem) => !isShown(problem));
  const details = reported.filter(isShown).map(({ detail }) => detail);
  const diagnosis = diagnosisOf(status);
  // For a node that is not a member, the diagnosis has the command that adds it.
  if (status.membership === undefined) details.push(...diagnosis);
  else problems.push(...diagnosis.map((detail) => ({ detail })));
  if (formerClusterId !== undefined) {
    problems.unshift({ detail: texts().moved(status.id, formerClusterId) });
  }
  const rejection = view?.problems.find(({ rejectsWrites }) => rejectsWrites)?.detail;
  return { rejection, problems, details, lacksInitialVoters };
}

/** Returns the leader's problems that the viewer does not report itself, with the leader's name. */
function problemsOfLeader(status: NodeStatus, view: LeaderView | undefined): readonly Problem[] {
  if (view === undefined) return [];
  const isNew = ({ detail }: Problem) => status.problems.every((own) => own.detail !== detail);
  return view.problems
    .filter(isNew)
    .map((problem) => ({ ...problem, detail: `${view.id}: ${problem.detail}` }));
}

/** Returns true if the viewer and its leader disagree on whether a member responds. */
function hasOnlyLocalFault(peer: string | undefined, status: NodeStatus, view?: LeaderView) {
  const isSilentIn = ({ members }: Pick<LeaderView, "members">): boolean =>
    members.some(({ id, state }) => id === peer && state === "silent");
  if (view === undefined) return false;
  return peer === status.id ? isSilentIn(view) : isSilentIn(status) && !isSilentIn(view);
}

/** Returns the lines of the diagnosis that do not already appear among the problems. */
function diagnosisOf({ diagnosis, problems }: NodeStatus): readonly string[] {
  const isRepeated = (line: string) => problems.some(({ detail }) => `${detail}.`.includes(line));
  return diagnosis?.split("\n").filter((line) => !isRepeated(line)) ?? [];
}
