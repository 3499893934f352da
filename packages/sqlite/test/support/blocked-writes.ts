// Writes that wait for the write lock, in a database with the table `orders`.

import type { VirtualCluster } from "./virtual-cluster.ts";

/** Opens a transaction on a follower, and lets two writes wait for it for two seconds. */
export async function blockWrites(cluster: VirtualCluster): Promise<() => Promise<unknown>> {
  const { leader, follower } = cluster;
  const open = follower.router.begin();
  await cluster.settle(open.execute([{ sql: "insert into orders values ('tea')" }]));
  const writes = [leader, follower].map((db) => db.sql`insert into orders values ('milk')`);
  await cluster.clock.run(2000);
  return () => cluster.settle(Promise.all([open.commit(), ...writes]));
}
