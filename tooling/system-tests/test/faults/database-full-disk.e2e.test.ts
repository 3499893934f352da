// The disk of one member with a SQLite database fills up. The others go on, no member stops, and
// the member continues without a restart when there is space.

import { openDatabase } from "@quorate/sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { describe, expect, test } from "vitest";
import { growArchive } from "../../src/faults/database/bank.ts";
import { allExcept, DatabaseCluster, ids } from "../../src/faults/database/database-cluster.ts";
import { walFileIn } from "../../src/faults/database/database-file.ts";
import { fill, free } from "../../src/faults/filler.ts";
import { LoopDisk, whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoLoopDisks();
const expectedCodes = ["SQLITE_FULL", "QUORATE_STORAGE_FULL"];
const MiB = 2 ** 20;
const diskLow = /^spaceChanged.*"isDiskLow":true/;
const applyFailed = /QUORATE_STORAGE_FULL.*can't apply any more writes.*disk containing/;
const checkpointFailed = /QUORATE_STORAGE_FULL.*checkpoint/;

describe.skipIf(obstacle)(`a database goes on if a disk is too full${skipped(obstacle)}`, () => {
  test("for the checkpoint, the WAL and a large transaction, even on the leader", async () => {
    await using cluster = await DatabaseCluster.start({ diskMebibytes: 64 });
    const follower = await cluster.follower();

    await keepFullUntil(cluster, follower, [diskLow, applyFailed]);
    await offerLeadership(cluster, follower);
    await recover(cluster, follower);

    const leader = await cluster.leader();
    // If the WAL were full before a checkpoint is due, no checkpoint would ever begin.
    await reserveWal(cluster, leader, 2 * MiB);
    await keepFullUntil(cluster, leader, [checkpointFailed, diskLow]);
    await recover(cluster, leader);

    expect(await cluster.problems(expectedCodes)).toEqual([]);
  });

  test("for the index of the WAL, which SQLite maps into memory", async () => {
    await using cluster = await DatabaseCluster.start({ diskMebibytes: 96 });
    await cluster.execute("n1", growArchive(150));

    const first = await cluster.leader();
    await fillIndex(cluster, first);
    // The index of the first member has grown since, so it would need no further space.
    const [second = ""] = allExcept(first, await cluster.leader());
    await fillIndex(cluster, second);

    expect(await cluster.problems(expectedCodes)).toEqual([]);
  });

  test("for a database that the node receives", async () => {
    await using cluster = await DatabaseCluster.start({ diskMebibytes: 64, retainEntries: 10 });
    await cluster.execute("n1", growArchive(1500));
    const empty = await cluster.follower();
    await cluster.erase(empty);
    const receiver = cluster.start(empty, "a part of a database is received");
    await receiver.reported(/^stopped/);

    cluster.countFault();
    fill(cluster.dataOf(empty));
    await receiver.call("order", { type: "stop", step: undefined });

    await cluster.until(`${empty} to postpone the transfer`, () => {
      fill(cluster.dataOf(empty));
      return receiver.hasReported(/^snapshotPostponed.*(space|ENOSPC)/) || undefined;
    });
    await recover(cluster, empty);
    expect(await cluster.problems(expectedCodes)).toEqual([]);
  });

  test("for one transaction, whose space is free again after its failure", async () => {
    using folder = temporaryFolder("alone");
    await using stack = new AsyncDisposableStack();
    const disk = await LoopDisk.mount({ point: folder.path, mebibytes: 48 });
    stack.defer(() => disk.close());
    const db = await openDatabase({ data: folder.path });
    stack.use(db);
    await db.migrate(["create table archive (version integer, data blob)"]);

    const tooLarge = db.execute(growArchive(20_000));

    const code = expect.stringMatching(/^(SQLITE|QUORATE_STORAGE)_FULL$/);
    await expect(tooLarge).rejects.toMatchObject({ code, outcome: "none" });
    // The log may have needed its next file at the moment at which the disk was full.
    await expect.poll(() => db.execute(growArchive(100))).toMatchObject({ changes: 100 });
    // This transaction fits the WAL, but its copies in the log and in the file would not fit.
    await expect(db.execute(growArchive(4000))).rejects.toMatchObject({
      code: "SQLITE_FULL",
      message: expect.stringContaining("the transaction needs"),
    });
    await expect(db.execute(growArchive(100))).resolves.toMatchObject({ changes: 100 });
  });
});

/**
 * Keeps a disk full, and changes many pages, until its member has reported all these events.
 *
 * Polling the status could miss the shortage: a member that shrinks its WAL has space again after
 * one second.
 */
async function keepFullUntil(
  cluster: DatabaseCluster,
  id: string,
  reports: readonly RegExp[],
): Promise<void> {
  const [other = ""] = allExcept(id);
  const member = cluster.member(id);
  const seen = member.events.length;
  cluster.countFault();
  await cluster.until(`${id} to report ${reports.join(" and ")}`, async () => {
    // The member frees space whenever it deletes a file.
    fill(cluster.dataOf(id));
    if (reports.every((report) => member.hasReported(report, seen))) return true;
    await cluster.member(other).ask("execute", "update archive set version = version + 1");
    return undefined;
  });
}

/** Lets the WAL of a member grow to this size on a full disk. */
async function reserveWal(cluster: DatabaseCluster, id: string, bytes: number): Promise<void> {
  await run(["fallocate", "--keep-size", "--length", String(bytes), walFileIn(cluster.dataOf(id))]);
}

/** Gives a member space for its WAL, but not for a second block of the index. */
async function fillIndex(cluster: DatabaseCluster, id: string): Promise<void> {
  await reserveWal(cluster, id, 24 * MiB);
  await keepFullUntil(cluster, id, [diskLow]);
  const walBytes = await cluster.member(id).call("walBytesWhenFull");
  // The first block of the index ends at a WAL of 16 MiB.
  expect(walBytes).toBeGreaterThan(15 * MiB);
  expect(walBytes).toBeLessThan(17 * MiB);
  await recover(cluster, id);
}

/** A member with a complete log can win an election, even if it cannot apply that log. */
async function offerLeadership(cluster: DatabaseCluster, id: string): Promise<void> {
  const member = cluster.member(id);
  const seen = member.events.length;
  await cluster.until(`${id} to be elected`, async () => {
    await cluster.member(await cluster.leader()).ask("handOver", id);
    return member.events.slice(seen).find(({ text }) => text.includes('"role":"leader"'));
  });
}

/** Waits for writes of the others, frees the space, and waits for writes of all. */
async function recover(cluster: DatabaseCluster, id: string): Promise<void> {
  await cluster.writesOn(allExcept(id), 10);
  free(cluster.dataOf(id));
  await cluster.until(`${id} to have space`, async () => {
    const { isDiskLow } = await cluster.member(id).call("status");
    return !isDiskLow || undefined;
  });
  await cluster.writesOn(ids);
}
