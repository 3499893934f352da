// Members that read under leases are paused, cut off and killed. checker.ts requires that each read
// shows every transfer that a write or a read had revealed before that read began.

import { expect, test } from "vitest";
import { allExcept, DatabaseCluster, ids } from "../../src/faults/database/database-cluster.ts";
import { outages } from "../../src/faults/database/outages.ts";

const LOCAL_READS = 10;

test("no read is old if the holder of a lease is paused, cut off or killed", async () => {
  await using cluster = await DatabaseCluster.start({ hasEagerReaders: true });

  for (const outage of [outages.pause, outages.cut, outages.kill]) {
    for (const role of ["follower", "leader"] as const) {
      const victim = await holderOfLease(cluster, role);
      const bringBack = await outage(cluster, victim);
      await cluster.writesOn(allExcept(victim), 2);
      await bringBack();
      await cluster.writesOn(ids, 1);
    }
  }

  expect(await cluster.problems()).toEqual([]);
});

/**
 * Resolves with a member of this role that has just served reads without a message. It takes either
 * follower, because a slow one gets no lease.
 */
async function holderOfLease(cluster: DatabaseCluster, role: "follower" | "leader") {
  const localReadsOf = (id: string) => cluster.member(id).call("localReads");
  const before = new Map<string, number>();
  for (const id of ids) before.set(id, await localReadsOf(id));
  return cluster.until(`${LOCAL_READS} local reads at a ${role}`, async () => {
    const leader = await cluster.leader();
    for (const id of role === "leader" ? [leader] : allExcept(leader)) {
      const count = (await localReadsOf(id)) - (before.get(id) ?? 0);
      if (count >= LOCAL_READS) return id;
    }
    return undefined;
  });
}
