// The state of two nodes with a witness. The injected faults alone do not determine it: whether a
// node can continue depends on which node ran alone before. So the demo uses the nodes' reports.

import type { NodeStatus } from "@quorate/counter";

type Report = Pick<NodeStatus, "tolerates" | "conditions">;
type Condition = Report["conditions"][number];

/**
 * Returns 1 if either node may fail, -1 if writes wait for a repair, and otherwise 0. `reports` are
 * from the nodes that are awake. `isConnected` is true if both are awake and reach each other.
 */
export function spareNodesOfPair(reports: readonly Report[], isConnected: boolean): number {
  if (isConnected) return reports.some(isWhole) ? 1 : 0;
  return reports.every(({ conditions }) => conditions.some(needsPartner)) ? -1 : 0;
}

/** True on the leader while both nodes vote, and both can use the witness. */
export function isWhole({ tolerates }: Report): boolean {
  return tolerates === 1;
}

export function runsAlone({ conditions }: Report): boolean {
  return conditions.some(({ code }) => code === "QUORATE_ON_ONE_DISK");
}

/** True for the conditions that only a pair has. */
export function isAboutWitness(condition: Condition): boolean {
  const { code, reason } = condition;
  if (code === "QUORATE_ON_ONE_DISK" || code === "QUORATE_WITNESS_UNUSABLE") return true;
  return needsPartner(condition) || reason === "witnessPending";
}

function needsPartner({ reason }: Condition): boolean {
  return reason === "partnerRanAlone" || reason === "witnessUnusable";
}
