// Works out the health of a two-node cluster with a witness. This relies on the nodes' own reports
// rather than on the injected faults, because whether a node can continue also depends on which
// node previously ran alone.

import type { NodeStatus } from "@quorate/counter";

type Report = Pick<NodeStatus, "tolerates" | "conditions">;
type Condition = Report["conditions"][number];

/**
 * Returns 1 if the pair can tolerate either node failing, -1 if writes are blocked until a fault is
 * repaired, and 0 otherwise. `reports` come from the running, unpaused nodes, and `isConnected` is
 * true if both nodes are up and can reach each other.
 */
export function spareNodesOfPair(reports: readonly Report[], isConnected: boolean): number {
  if (isConnected) return reports.some(isWhole) ? 1 : 0;
  return reports.every(({ conditions }) => conditions.some(needsPartner)) ? -1 : 0;
}

/** Returns true for the leader's report while both nodes are voters and can use the witness. */
export function isWhole({ tolerates }: Report): boolean {
  return tolerates === 1;
}

export function runsAlone({ conditions }: Report): boolean {
  return conditions.some(({ code }) => code === "QUORATE_ON_ONE_DISK");
}

/** Returns true for conditions that only occur in a two-node cluster. */
export function isAboutWitness(condition: Condition): boolean {
  const { code, reason } = condition;
  if (code === "QUORATE_ON_ONE_DISK" || code === "QUORATE_WITNESS_UNUSABLE") return true;
  return needsPartner(condition) || reason === "witnessPending";
}

function needsPartner({ reason }: Condition): boolean {
  return reason === "partnerRanAlone" || reason === "witnessUnusable";
}
