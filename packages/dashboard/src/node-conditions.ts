// Sorts the conditions that a node and its leader report. The page explains the usual conditions in
// its own words, so their log lines become details, which the reader can open.

import { translated } from "./language.ts";
import { pairTroubleOf } from "./pair.ts";
import type { LeaderView, NodeStatus, Picture, Condition } from "./picture.ts";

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

/** The headline and the ring show these conditions. */
const explainedCodes: ReadonlySet<string | undefined> = new Set([
  "QUORATE_NO_LEADER",
  "QUORATE_PEER_UNREACHABLE",
  "QUORATE_MEMBER_BEHIND",
  "QUORATE_MEMBER_REPLACED",
]);

export function conditionsOf(
  status: NodeStatus,
  view: LeaderView | undefined,
  formerClusterId: string | undefined,
): Pick<Picture, "rejection" | "conditions" | "details" | "lacksInitialVoters" | "pairTrouble"> {
  const reported = [...status.conditions, ...conditionsOfLeader(status, view)].map(withRemedy);
  // Of all reasons why a node bootstraps no cluster, the page explains only a missing initial
  // voter. Silent members do not show that reason: a node that has heard of a cluster never
  // bootstraps another one.
  const lacksInitialVoters = reported.some((condition) => condition.lacksInitialVoters);
  // While there is a leader, the ring does not show the connections between followers.
  const isShown = (condition: Condition): boolean =>
    condition.lacksInitialVoters ??
    (explainedCodes.has(condition.code) && !hasOnlyLocalFault(condition.peer, status, view));
  const conditions = reported.filter((condition) => !isShown(condition));
  const details = reported.filter(isShown).map(({ detail }) => detail);
  const diagnosis = diagnosisOf(status);
  // For a node that is not a member, the diagnosis has the command that adds it.
  if (status.membership === undefined) details.push(...diagnosis);
  else conditions.push(...diagnosis.map((detail) => ({ detail })));
  if (formerClusterId !== undefined) {
    conditions.unshift({ detail: texts().moved(status.id, formerClusterId) });
  }
  const rejecting = view?.conditions.find(({ rejectsWrites }) => rejectsWrites);
  const rejection = rejecting && withRemedy(rejecting).detail;
  const pairTrouble = pairTroubleOf({ conditions: reported });
  return { rejection, conditions, details, lacksInitialVoters, pairTrouble };
}

/** The page shows a condition and its remedy as one paragraph. */
function withRemedy({ hint, ...condition }: Condition): Condition {
  if (hint === undefined) return condition;
  return { ...condition, detail: `${condition.detail}. To do: ${hint}` };
}

/**
 * Returns the leader's conditions that the viewer does not report itself, with the leader's name.
 */
function conditionsOfLeader(
  status: NodeStatus,
  view: LeaderView | undefined,
): readonly Condition[] {
  if (view === undefined) return [];
  const isNew = ({ detail }: Condition) => status.conditions.every((own) => own.detail !== detail);
  return view.conditions
    .filter(isNew)
    .map((condition) => ({ ...condition, detail: `${view.id}: ${condition.detail}` }));
}

/** Returns true if the viewer and its leader disagree on whether a member responds. */
function hasOnlyLocalFault(peer: string | undefined, status: NodeStatus, view?: LeaderView) {
  const isSilentIn = ({ members }: Pick<LeaderView, "members">): boolean =>
    members.some(({ id, state }) => id === peer && state === "silent");
  if (view === undefined) return false;
  return peer === status.id ? isSilentIn(view) : isSilentIn(status) && !isSilentIn(view);
}

/** Returns the lines of the diagnosis that do not already appear among the conditions. */
function diagnosisOf({ diagnosis, diagnosisLines, conditions }: NodeStatus): readonly string[] {
  if (diagnosisLines === undefined) return diagnosis?.split("\n") ?? [];
  return diagnosisLines
    .filter(
      ({ code, reason }) =>
        code === undefined ||
        !conditions.some((each) => each.code === code && each.reason === reason),
    )
    .map(({ text }) => text);
}
