// Decides how to display the conditions (active warnings) reported by a node and its leader. The
// dashboard has its own explanations for the common ones, so their raw messages go in a collapsible
// details section.

import { withHint } from "@quorate/contracts/internal";
import { translated } from "./language.ts";
import { pairTroubleOf } from "./pair.ts";
import type { LeaderView, NodeStatus, Picture, Condition } from "./picture.ts";

const texts = translated(
  {
    moved: (id: string, clusterId: string) =>
      `${id} used to be in cluster ${clusterId}, but was restored or replaced. Its clients ` +
      "must reconnect. Reload to dismiss this",
  },
  {
    moved: (id, clusterId) =>
      `${id} 之前属于集群 ${clusterId}：它已被恢复或替换，客户端必须重新连接。刷新页面可清除此提示`,
  },
);

/** Conditions that the headline and the ring already convey. */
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
  const reported = [...status.conditions, ...conditionsOfLeader(status, view)].map(mergeHint);
  // A node can refuse to bootstrap for several reasons, but the dashboard only explains a missing
  // initial voter. We can't infer that reason from unresponsive members, because a node that has
  // heard of an existing cluster won't bootstrap even if they all respond.
  const lacksInitialVoters = reported.some((condition) => condition.lacksInitialVoters);
  // While there's a leader, the ring doesn't show connectivity between followers, so a fault that
  // the leader doesn't see still needs its own warning.
  const isShown = (condition: Condition): boolean =>
    condition.lacksInitialVoters ??
    (explainedCodes.has(condition.code) && !hasOnlyLocalFault(condition.peer, status, view));
  const conditions = reported.filter((condition) => !isShown(condition));
  const details = reported.filter(isShown).map(({ detail }) => detail);
  const diagnosis = diagnosisOf(status);
  // If the node isn't a member, the diagnosis contains the command for adding it.
  if (status.membership === undefined) details.push(...diagnosis);
  else conditions.push(...diagnosis.map((detail) => ({ detail })));
  if (formerClusterId !== undefined) {
    conditions.unshift({ detail: texts().moved(status.id, formerClusterId) });
  }
  const rejecting = view?.conditions.find(({ rejectsWrites }) => rejectsWrites);
  const rejection = rejecting && withHint(rejecting.detail, rejecting.hint);
  const pairTrouble = pairTroubleOf({ conditions: reported });
  return { rejection, conditions, details, lacksInitialVoters, pairTrouble };
}

/** Merges a condition's hint into its detail, so that they're displayed as one paragraph. */
function mergeHint({ hint, ...condition }: Condition): Condition {
  return { ...condition, detail: withHint(condition.detail, hint) };
}

/**
 * Returns the leader's conditions that this node doesn't also report, prefixed with the leader's
 * ID.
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

/** Returns true if this node and its leader disagree about whether a member is responding. */
function hasOnlyLocalFault(peer: string | undefined, status: NodeStatus, view?: LeaderView) {
  const isSilentIn = ({ members }: Pick<LeaderView, "members">): boolean =>
    members.some(({ id, state }) => id === peer && state === "silent");
  if (view === undefined) return false;
  return peer === status.id ? isSilentIn(view) : isSilentIn(status) && !isSilentIn(view);
}

/** Returns the diagnosis lines that don't duplicate one of the conditions. */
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
