// A page in the database file of a running member is corrupted. The member repairs it from its
// peers, and the corruption reaches no other member.

import { describe, expect, test } from "vitest";
import { growArchive } from "../../src/faults/database/bank.ts";
import { DatabaseCluster, ids, rounds } from "../../src/faults/database/database-cluster.ts";
import { corruptArchive, databaseFileIn } from "../../src/faults/database/database-file.ts";

describe("a corrupted page", () => {
  test("on a follower or on the leader is repaired while transfers go on", async () => {
    await using cluster = await DatabaseCluster.start();
    await cluster.execute("n1", growArchive(20));

    for (let round = 0; round < rounds; round += 1) {
      await corruptAndRewrite(cluster, await cluster.follower());
      await corruptAndRewrite(cluster, await cluster.leader());
    }

    expect(await cluster.problems(["QUORATE_STATE_CORRUPT"])).toEqual([]);
  });
});

/** Corrupts a page, changes another part of it, and waits for the repair. */
async function corruptAndRewrite(cluster: DatabaseCluster, id: string): Promise<void> {
  const member = cluster.member(id);
  const seen = member.events.length;
  // A page may stay in the WAL for a moment after its checkpoint. Then nothing reads the
  // corruption, and the next checkpoint overwrites it.
  await cluster.until(`${id} to find its corrupted page`, async () => {
    await cluster.checkpoint(id);
    if (member.hasReported(/QUORATE_PAGE_CORRUPT/, seen)) return true;
    cluster.countFault();
    corruptArchive(databaseFileIn(cluster.dataOf(id)));
    await member.ask("execute", "update archive set version = version + 1");
    return undefined;
  });
  await member.reported(/QUORATE_PAGE_REPAIRED/, seen);
  await cluster.writesOn(ids);
}
