// A page in the database file of a running member is damaged. The member repairs it from its peers,
// and the damage reaches no other member.

import { describe, expect, test } from "vitest";
import { growArchive } from "../../src/faults/database/bank.ts";
import { DatabaseCluster, ids, rounds } from "../../src/faults/database/database-cluster.ts";
import { damageArchive, databaseFileIn } from "../../src/faults/database/database-file.ts";

describe("a damaged page", () => {
  test("on a follower or on the leader is repaired while transfers go on", async () => {
    await using cluster = await DatabaseCluster.start();
    await cluster.execute("n1", growArchive(20));

    for (let round = 0; round < rounds; round += 1) {
      await damageAndRewrite(cluster, await cluster.follower());
      await damageAndRewrite(cluster, await cluster.leader());
    }

    expect(await cluster.problems(["QUORATE_STATE_CORRUPT"])).toEqual([]);
  });
});

/** Damages a page, changes another part of it, and waits for the repair. */
async function damageAndRewrite(cluster: DatabaseCluster, id: string): Promise<void> {
  const member = cluster.member(id);
  const seen = member.events.length;
  // A page may stay in the WAL for a moment after its checkpoint. Then nothing reads the damage,
  // and the next checkpoint overwrites it.
  await cluster.until(`${id} to find its damaged page`, async () => {
    await cluster.checkpoint(id);
    if (member.hasReported(/QUORATE_PAGE_DAMAGED/, seen)) return true;
    cluster.countFault();
    damageArchive(databaseFileIn(cluster.dataOf(id)));
    await member.ask("execute", "update archive set version = version + 1");
    return undefined;
  });
  await member.reported(/QUORATE_PAGE_REPAIRED/, seen);
  await cluster.writesOn(ids);
}
