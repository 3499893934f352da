// The states of a `DatabaseCluster` of two nodes with a witness.

import type { DatabaseCluster } from "./database-cluster.ts";

/** Resolves with the ticket, when `leader` leads and either node may fail. */
export async function untilWhole(cluster: DatabaseCluster, leader: string): Promise<string> {
  await cluster.writesOn(cluster.ids, 1);
  return cluster.until(`a whole pair that ${leader} leads`, async () => {
    const current = cluster.member(await cluster.leader());
    const { tolerates, ticket } = await current.call("health");
    if (tolerates !== 1) return undefined;
    if (current.id === leader) return ticket;
    await current.ask("handOver", leader);
    return undefined;
  });
}

/** Resolves with a node that has this condition, which is `CODE` or `CODE/reason`. */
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
