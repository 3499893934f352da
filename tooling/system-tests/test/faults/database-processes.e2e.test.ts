// Members with a SQLite database are killed, paused and cut off while clients write and read.
// checker.ts and `problems` of database-cluster.ts have the rules for the results.

import { describe, expect, test } from "vitest";
import { growArchive } from "../../src/faults/database/bank.ts";
import {
  allExcept,
  DatabaseCluster,
  ids,
  rounds,
} from "../../src/faults/database/database-cluster.ts";
import type { DatabaseProcess } from "../../src/faults/database/member.ts";

describe("a database keeps every acknowledged transfer, and shows no other", () => {
  test("if the leader is paused or cut off, or it, a follower or all nodes are killed", async () => {
    await using cluster = await DatabaseCluster.start();

    for (let round = 0; round < rounds; round += 1) {
      await pauseLeader(cluster);
      await cutOffLeader(cluster);
      await killAndStart(cluster, [await cluster.leader()]);
      await killAndStart(cluster, [await cluster.follower()]);
      await killAndStart(cluster, ids);
    }

    expect(await cluster.problems()).toEqual([]);
  });

  test("if a transfer to an empty node loses its receiver, its link and its leader", async () => {
    await using cluster = await DatabaseCluster.start({ retainEntries: 10 });
    // The leader sends 4 MiB ahead, and the transfer must not end with them.
    await cluster.execute("n1", growArchive(1500));

    for (let round = 0; round < rounds; round += 1) {
      const empty = await cluster.follower();
      await cluster.erase(empty);
      await startReceiving(cluster, empty);
      await cluster.kill([empty]);
      const receiver = await startReceiving(cluster, empty);
      await cutLink(cluster, receiver);
      await changeLeader(cluster, empty);
      await receiver.call("order", { type: "stop", step: undefined });
      await cluster.writesOn(ids);
      await cluster.until("the vote of the new member", async () => {
        const { voters } = await receiver.call("status");
        return voters.includes(empty) || undefined;
      });
    }

    expect(await cluster.problems()).toEqual([]);
  });
});

async function killAndStart(cluster: DatabaseCluster, victims: readonly string[]): Promise<void> {
  await cluster.kill(victims);
  await cluster.writesOn(allExcept(...victims));
  for (const id of victims) cluster.start(id);
  await cluster.writesOn(ids);
}

async function pauseLeader(cluster: DatabaseCluster): Promise<void> {
  const leader = cluster.member(await cluster.leader());
  cluster.countFault();
  leader.pause();
  await cluster.writesOn(allExcept(leader.id));
  leader.resume();
  await cluster.writesOn(ids);
}

async function cutOffLeader(cluster: DatabaseCluster): Promise<void> {
  const leader = await cluster.leader();
  await cluster.partition([leader]);
  await cluster.writesOn(allExcept(leader));
  await cluster.partition([]);
  await cluster.writesOn(ids);
}

/** Starts an empty member, and holds its transfer after the first pages. Writes must continue. */
async function startReceiving(cluster: DatabaseCluster, id: string): Promise<DatabaseProcess> {
  const receiver = cluster.start(id, "a part of a database is received");
  await receiver.reported(/^stopped/);
  await cluster.writesOn(allExcept(id));
  return receiver;
}

/** Lets a held transfer continue without its link, and holds it again when the link is back. */
async function cutLink(cluster: DatabaseCluster, receiver: DatabaseProcess): Promise<void> {
  await cluster.partition([receiver.id]);
  await receiver.call("order", { type: "stop", step: undefined });
  await cluster.writesOn(allExcept(receiver.id));
  const seen = receiver.events.length;
  await receiver.call("order", { type: "stop", step: "a part of a database is received" });
  await cluster.partition([]);
  await receiver.reported(/^stopped/, seen);
}

async function changeLeader(cluster: DatabaseCluster, receiver: string): Promise<void> {
  const first = await cluster.leader();
  const [next = ""] = allExcept(first, receiver);
  cluster.countFault();
  await cluster.until(`${next} to lead`, async () => {
    await cluster.member(first).ask("handOver", next);
    return (await cluster.leader()) === next || undefined;
  });
  await cluster.writesOn([first, next]);
}
