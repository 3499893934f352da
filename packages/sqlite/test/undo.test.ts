// Consequences of a change of leader or a restart that need so exact an order of events that the
// simulation rarely meets them.

import { expect, it } from "vitest";
import { WriteLock } from "../src/engine/write-lock.ts";
import { expectEqualFiles } from "./support/equal-files.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

it("a leader that returns has forgotten the table that it created in vain", async () => {
  const cluster = await VirtualCluster.start();
  const first = cluster.leader;
  cluster.isolate(first.node.id);
  const lost = first.execute("create table orders (lost)", [], { timeoutMs: 100 });
  await cluster.settle(lost.catch(() => {}));
  await cluster.settle(cluster.follower.execute("create table orders (kept)"));
  cluster.network.heal();
  await cluster.settle(first.router.catchUp());
  await cluster.settle(cluster.leader.node.raft.transferLeadership(first.node.id));

  const rows = await cluster.settle(first.sql`insert into orders values (1) returning *`);

  expect(rows).toEqual([{ kept: 1 }]);
  await expectEqualFiles(cluster);
});

it("a transaction whose first step ran on two leaders continues only the run that it saw", () => {
  const first = { id: "a 1", token: 0, step: 0, chunkBytes: 100 };
  const seen = new WriteLock(() => 0.1).use(first, 0);
  const laterLock = new WriteLock(() => 0.2);
  laterLock.use(first, 0);

  const continuing = () => laterLock.use({ ...first, token: seen.token, step: 1 }, 0);

  expect(continuing).toThrow(expect.objectContaining({ code: "QUORATE_TRANSACTION_LOST" }));
});

it("a node that restarts from a snapshot within a large transaction completes it", async () => {
  const limits = { largeFrames: 8, partPages: 4 };
  const cluster = await VirtualCluster.start(["create table files (data)"], { limits });
  const { leader, follower } = cluster;
  const { id } = follower.node;
  const indexBefore = leader.node.raft.currentStatus().lastIndex;
  // The follower receives only the first parts.
  cluster.isLost = (message) =>
    message.type === "appendRequest" && message.to === id && message.prevLogIndex > indexBefore + 6;
  await cluster.settle(leader.sql`insert into files values (randomblob(400000))`);
  const snapshot = await cluster.settle(follower.node.takeSnapshot());
  expect(snapshot?.index).toBeGreaterThan(indexBefore + 2);
  expect(await follower.stale.sql`select length(data) as n from files`).toEqual([]);

  await cluster.crash(id);
  cluster.isLost = () => false;
  const restarted = await cluster.settle(cluster.start(id));

  expect(await restarted.stale.sql`select length(data) as n from files`).toEqual([{ n: 400_000 }]);
  await expectEqualFiles(cluster);
});
