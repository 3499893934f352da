// The statements of a removed node name the removal.

import { expect, it } from "vitest";
import { VirtualCluster } from "./support/virtual-cluster.ts";

it("a write and a read at a removed node name the removal", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"], { timeoutMs: 1000 });
  const { leader, follower } = cluster;
  const { id } = follower.node;
  await cluster.settle(leader.node.raft.changeMembership([{ type: "remove", id }]));
  await cluster.clock.run(3000);
  const removal = "was removed from the cluster";
  await expect(cluster.settle(follower.sql`insert into orders values (1)`)).rejects.toThrow(
    removal,
  );
  await expect(cluster.settle(follower.sql`select * from orders`)).rejects.toThrow(removal);
});
