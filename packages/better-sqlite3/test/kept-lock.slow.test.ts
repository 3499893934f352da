// The migration lock has to survive statements that block the leader for longer than its lease.

import { locks } from "@quorate/locks";
import type { Database } from "@quorate/sqlite";
import { VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, test } from "vitest";
import { KeptLock } from "../src/node-thread/kept-lock.ts";

const options = { hasWorker: true, node: { state: { locks: locks.state } } };

function locksOf(cluster: VirtualCluster, database: Database) {
  const clock = cluster.threads.get(database.node.id)?.application ?? cluster.clock;
  return locks(database as never, { clock });
}

async function runLongStatement(cluster: VirtualCluster): Promise<void> {
  const { node, engine } = cluster.leader;
  const thread = cluster.threads.get(node.id)?.application;
  engine.longWork.begin({ kind: "write", limitMs: 300_000 });
  thread?.block();
  await cluster.clock.run(20_000);
  engine.longWork.end();
  thread?.resume();
}

test.each(["leader", "follower"] as const)(
  "the %s keeps its lock through two long statements, and can then release it",
  async (role) => {
    const cluster = await VirtualCluster.start([], options);
    const own = locksOf(cluster, cluster[role]);
    const others = locksOf(cluster, cluster.follower);
    const kept = new KeptLock(own, await cluster.settle(own.acquire("migration")));

    await runLongStatement(cluster);
    await cluster.clock.run(500);
    await runLongStatement(cluster);
    expect(await cluster.settle(kept.wasLost())).toBe(false);

    for (let second = 0; second < 30; second += 1) {
      expect(await cluster.settle(others.tryAcquire("migration"))).toBeUndefined();
      await cluster.clock.run(1000);
    }
    await cluster.settle(kept.release());
    expect(await cluster.settle(others.tryAcquire("migration"))).toBeDefined();
  },
);

test("a partitioned node never assumes that it still has the lock", async () => {
  const cluster = await VirtualCluster.start([], options);
  const { follower, leader } = cluster;
  const own = locksOf(cluster, follower);
  const kept = new KeptLock(own, await cluster.settle(own.acquire("migration")));

  for (const id of cluster.running.keys()) {
    cluster.network.cut({ from: follower.node.id, to: id });
    cluster.network.cut({ from: id, to: follower.node.id });
  }
  await cluster.clock.run(60_000);
  expect(await cluster.settle(locksOf(cluster, leader).tryAcquire("migration"))).toBeDefined();
  await expect(cluster.settle(kept.wasLost())).rejects.toMatchObject({ retryable: true });

  cluster.network.heal();
  expect(await cluster.settle(kept.wasLost())).toBe(true);
});
