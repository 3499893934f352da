// Helpers that wait for a two-node `DatabaseCluster` with a witness to reach a given state.

import type { DatabaseCluster } from "./database-cluster.ts";

/**
 * Waits until `leader` is the leader and the pair can survive losing either node, then returns the
 * ticket.
 */
export async function untilWhole(cluster: DatabaseCluster, leader: string): Promise<string> {
  await cluster.writesOn(cluster.ids, 1);
  return cluster.until(`a fault-tolerant pair led by "${leader}"`, async () => {
    const current = cluster.member(await cluster.leader());
    const { tolerates, ticket } = await current.call("health");
    if (tolerates !== 1) return undefined;
    if (current.id === leader) return ticket;
    await current.ask("handOver", leader);
    return undefined;
  });
}

/** Waits until a node reports `condition`, given as `CODE` or `CODE/reason`, and returns its ID. */
export function untilCondition(
  cluster: DatabaseCluster,
  condition: string,
  among: readonly string[] = cluster.ids,
): Promise<string> {
  return cluster.until(`${condition} on ${among.join(" or ")}`, async () => {
    for (const id of among) {
      const { codes } = await cluster.member(id).call("health");
      if (codes.includes(condition)) return id;
    }
    return undefined;
  });
}
