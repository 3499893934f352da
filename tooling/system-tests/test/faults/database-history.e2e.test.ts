// Clients time out, abort, roll back and retry with keys, while one member after the other is down.
// The final history is the serial order, so checker.ts needs no search to verify every result.

import { byDepth } from "@quorate/repo/depth";
import { expect, test } from "vitest";
import { allExcept, DatabaseCluster, ids } from "../../src/faults/database/database-cluster.ts";
import { outages } from "../../src/faults/database/outages.ts";

const runs = Array.from(
  { length: byDepth({ normal: 1, deep: 2, deepest: 30 }) },
  (_, at) => at + 1,
);
const { kill, close, pause, cut } = outages;
const all = Object.values(outages);
const ofFollower = byDepth({ normal: [kill, close, pause, cut], deep: all });
const ofLeader = byDepth({ normal: [kill, pause], deep: all });

test.each(runs)("two nodes serve one serial history while any third is down (%i)", async () => {
  await using cluster = await DatabaseCluster.start({ hasImpatientClients: true });

  for (const outage of ofFollower) {
    const id = await cluster.follower();
    // If these transactions got the write lock in turn, they would outlast every wait of this test.
    await cluster.member(id).call("openTransactions", 100);
    const bringBack = await outage(cluster, id);
    await cluster.writesOn(allExcept(id));
    await bringBack();
    await cluster.member(id).call("abortTransactions");
    await cluster.writesOn(ids);
  }
  for (const outage of ofLeader) {
    const id = await cluster.leader();
    const bringBack = await outage(cluster, id);
    await cluster.writesOn(allExcept(id));
    await bringBack();
    await cluster.writesOn(ids);
  }
  await cluster.until("a result of every kind", () => cluster.clients.haveAllResults || undefined);

  expect(await cluster.problems(["QUORATE_ABORTED", "QUORATE_CLOSED", "undone"])).toEqual([]);
});
