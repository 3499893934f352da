// Works out how many more failures the dashboard may promise that writes will survive. A connected
// majority isn't enough for that, because it may depend on the node that fails next.

import type { NodeStatus } from "@quorate/counter";
import type { NetworkPlan } from "./network.ts";

/**
 * Returns how many nodes can fail, whichever they are, in a cluster that's accepting writes.
 * `members` is the leader's report, and `respondingIds` are the nodes that are serving requests.
 */
export function failuresTolerated(
  members: readonly Pick<NodeStatus["members"][number], "id" | "state">[],
  respondingIds: readonly string[],
  network: NetworkPlan,
): number {
  const readyIds = members
    .filter(({ id, state }) => state === "ok" && respondingIds.includes(id))
    .map(({ id }) => id);
  const majority = Math.floor(members.length / 2) + 1;
  return Math.max(0, largestGroupSize(readyIds, network) - majority);
}

/** Returns the size of the largest group among `ids` in which every node can reach every other. */
function largestGroupSize([id, ...rest]: readonly string[], network: NetworkPlan): number {
  if (id === undefined) return 0;
  const connected = network.connectedGroupOf(id);
  const neighbours = rest.filter((other) => connected.includes(other));
  return Math.max(1 + largestGroupSize(neighbours, network), largestGroupSize(rest, network));
}
