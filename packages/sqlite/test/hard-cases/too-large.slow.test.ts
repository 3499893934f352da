// Work that the disks or the memory cannot finish is rejected, and frees what it has taken.

import fs, { readdirSync, statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename, join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Database } from "../../src/database.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { insertBlobs, sqliteFile } from "../support/plain-sqlite.ts";
import { expectEverywhere, smallLimits } from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const KiB = 1024;
const blobs = (count: number) => insertBlobs("files (bytes)", { count, sizeBytes: 3000 });
/** The database has 400 KiB. */
const steps = [`create table files (flag default 0, bytes); ${blobs(100)}`];
const backfill = "update files set flag = 1";
const totals = "select count(*) as n, sum(flag) as flags from files";
const unchanged = [{ n: 100, flags: 0 }];
const full = { code: "SQLITE_FULL", outcome: "none" };

/** Returns the free KiB of each member, or of a directory. Every disk has a reserve of 200 KiB. */
function modelDisks(): Map<string, number> {
  const free = new Map<string, number>();
  const real = fs.statfsSync(".");
  const spy = vi.spyOn(fs, "statfsSync").mockImplementation((path) => {
    const [member = ""] = basename(String(path)).split("-");
    const bavail = free.get(String(path)) ?? free.get(member) ?? 1e9;
    return Object.assign(real, { bsize: KiB, blocks: 1600, bavail });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return free;
}

async function start(freeKiB: number, on: "all" | "follower") {
  const free = modelDisks();
  const cluster = await VirtualCluster.start(steps, {
    limits: smallLimits,
    setup: (connection) => connection.exec("pragma cache_size = 5"),
    node: { snapshots: { retainEntries: 0 } },
  });
  await cluster.files();
  const { leader, follower } = cluster;
  for (const id of on === "all" ? members : [follower.node.id]) free.set(id, freeKiB);
  await cluster.clock.run(1100);
  return { cluster, leader, follower, free };
}

const walBytesOf = (db: Database) => statSync(join(db.engine.directory, "open-wal")).size;

describe("on disks that cannot finish it", () => {
  it.each<[string, (db: Database) => Promise<unknown>]>([
    ["a backfill", (db) => db.execute(backfill)],
    ["VACUUM", (db) => db.sql`vacuum`],
    ["an index", (db) => db.sql`create index by_bytes on files (bytes)`],
    ["a migration", (db) => db.migrate([...steps, backfill])],
    ["a transaction", (db) => db.transaction((tx) => tx.execute(backfill))],
    ["a batch", (db) => db.batch((sql) => [sql`update files set flag = 1`])],
  ])("%s is rejected, and frees the WAL", async (_, work) => {
    const { cluster, leader, follower } = await start(800, "all");

    await expect(cluster.settle(work(follower))).rejects.toMatchObject(full);

    expect(walBytesOf(leader)).toBeLessThan(4 * KiB);
    await cluster.settle(follower.execute(blobs(1)));
    await expectEverywhere(cluster, totals, [{ n: 101, flags: 0 }]);
    await expectEqualFiles(cluster);
  });

  it("a write with an idempotency key succeeds once there's space", async () => {
    const { cluster, follower, free } = await start(800, "all");
    const write = () => cluster.settle(follower.execute(backfill, [], { idempotencyKey: "k" }));
    await expect(write()).rejects.toMatchObject(full);
    free.clear();
    await cluster.clock.run(1100);

    await write();

    await expectEverywhere(cluster, totals, [{ n: 100, flags: 100 }]);
  });

  it("growth ends at the reserve, where deleting rows makes room for new rows", async () => {
    const { cluster, leader } = await start(150, "all");

    await expect(cluster.settle(leader.execute(blobs(3)))).rejects.toMatchObject(full);

    await cluster.settle(leader.sql`delete from files where rowid <= 5`);
    await cluster.settle(leader.execute(blobs(3)));
    await expectEverywhere(cluster, totals, [{ n: 98, flags: 0 }]);
  });

  it("a backup is rejected before it takes the reserve", async () => {
    const { cluster, leader, free } = await start(500, "all");
    const directory = temporaryDirectory();
    free.set(directory, 500);

    const backup = cluster.settle(leader.backup(join(directory, "backup.db")));

    await expect(backup).rejects.toMatchObject({ code: "QUORATE_STORAGE_FULL" });
    expect(readdirSync(directory)).toEqual([]);
  });

  it.each(["a", "b"])("an import is rejected before its first page, if %s is short", async (id) => {
    modelDisks().set(id, 500);
    const cluster = new VirtualCluster({ from: join(temporaryDirectory(), "missing.db") });
    for (const other of ["b", "c"]) cluster.start(other).catch(() => {});

    const started = cluster.settle(cluster.start("a", { from: sqliteFile(steps.join()) }));

    await expect(started).rejects.toMatchObject({ code: "QUORATE_STORAGE_FULL" });
  });
});

describe("the leader remembers the short disk of a follower", () => {
  it("whose application is busy", async () => {
    const free = modelDisks();
    const cluster = await VirtualCluster.start(steps, { limits: smallLimits, hasWorker: true });
    const { leader, follower } = cluster;
    free.set(follower.node.id, 800);
    await cluster.clock.run(1100);

    cluster.threads.get(follower.node.id)?.application.block();
    await cluster.clock.run(3500);

    await expect(cluster.settle(leader.execute(backfill))).rejects.toMatchObject(full);
  });

  it("until that follower is down", async () => {
    const { cluster, leader, follower } = await start(800, "follower");

    await cluster.crash(follower.node.id);
    await cluster.clock.run(3500);

    expect(await cluster.settle(leader.execute(backfill))).toMatchObject({ changes: 100 });
  });

  it("after a long statement, when its own status is outdated", async () => {
    const { cluster, leader } = await start(800, "follower");
    const { raft } = leader.node;
    const outdated = { ...raft.currentStatus(), role: "follower", peers: [] } as const;

    const status = vi.spyOn(raft, "currentStatus").mockReturnValue(outdated);
    await cluster.clock.run(1000);
    status.mockRestore();

    await expect(cluster.settle(leader.execute(backfill))).rejects.toMatchObject(full);
  });
});

it("a rollback frees the WAL", async () => {
  const { cluster, leader } = await start(1e9, "all");

  const ended = leader.transaction(async (tx) => {
    await tx.execute(backfill);
    throw new Error("never mind");
  });

  await expect(cluster.settle(ended)).rejects.toThrow("never mind");
  expect(walBytesOf(leader)).toBeLessThan(4 * KiB);
});

it("VACUUM returns the freed space without waiting for further writes", async () => {
  const { cluster, leader } = await start(1e9, "all");
  await cluster.settle(leader.sql`drop table files`);

  await cluster.settle(leader.sql`vacuum`);
  await cluster.clock.run(100);

  expect(statSync(join(leader.engine.directory, "database-0.sqlite")).size).toBe(4 * KiB);
});

it("a checkpoint comes early on a nearly full disk", async () => {
  modelDisks().set("a", 10 * KiB);

  const cluster = await VirtualCluster.start([...steps, blobs(200)]);
  await cluster.clock.run(100);

  expect(members.map((id) => cluster.member(id).engine.status().checkpoints)).toEqual([1, 0, 0]);
});

describe("a follower with a smaller disk", () => {
  it("is named by a new leader's rejection, until that disk is enlarged", async () => {
    const { cluster, leader, follower, free } = await start(800, "follower");
    const member = follower.node.id;
    const third = members.find((id) => id !== member && id !== leader.node.id) ?? "";
    await cluster.settle(leader.node.raft.transferLeadership(third));

    const rejected = cluster.settle(leader.execute(backfill));

    await expect(rejected).rejects.toMatchObject({ ...full, details: { nodeId: member } });
    free.delete(member);
    await cluster.clock.run(1100);
    expect(await cluster.settle(leader.execute(backfill))).toMatchObject({ changes: 100 });
  });

  it("does not get two transactions of which only one fits", async () => {
    const { cluster, leader } = await start(2000, "follower");

    const both = [leader.execute(blobs(100)), leader.execute(blobs(100))];

    const ends = await cluster.settle(Promise.allSettled(both));
    expect(ends).toMatchObject([{ status: "fulfilled" }, { reason: full }]);
  });

  it("does not stop the others when it is full", async () => {
    const { cluster, leader } = await start(0, "follower");

    expect(await cluster.settle(leader.execute(blobs(1)))).toMatchObject({ changes: 1 });
    expect(await cluster.settle(leader.execute(backfill))).toMatchObject({ changes: 101 });
  });

  it("receives the database only when it fits", async () => {
    const { cluster, leader, follower, free } = await start(300, "follower");
    cluster.isolate(follower.node.id);
    await cluster.settle(leader.execute(blobs(1)));
    await cluster.settle(leader.node.takeSnapshot());

    cluster.network.heal();
    await cluster.clock.run(3000);

    expect(follower.engine.generation).toBe(0);
    free.clear();
    await expectEverywhere(cluster, totals, [{ n: 101, flags: 0 }]);
  });
});

describe("rows that do not fit the memory", () => {
  const write = `${backfill} returning bytes, bytes`;

  it.each<[string, (db: Database) => Promise<unknown>]>([
    ["a read", (db) => db.sql`select a.flag from files a, files b`],
    ["a batch", (db) => db.batch((sql) => [sql`select * from files`, sql`select * from files`])],
    ["a write", (db) => db.execute(write)],
    ["a transaction", (db) => db.transaction((tx) => tx.execute(write))],
  ])("fail %s without an effect", async (_, work) => {
    const cluster = await startWithLittleMemory();

    const ended = cluster.settle(work(cluster.follower));

    await expect(ended).rejects.toMatchObject({ code: "QUORATE_TOO_LARGE", outcome: "none" });
    await expectEverywhere(cluster, totals, unchanged);
  });

  it("are not committed by a transaction that ignores the error", async () => {
    const cluster = await startWithLittleMemory();

    const ended = cluster.leader.transaction((tx) => tx.execute(write).catch(() => {}));

    await expect(cluster.settle(ended)).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });
    await expectEverywhere(cluster, totals, unchanged);
  });
});

/** The rows of a call may take 512 KiB. */
async function startWithLittleMemory(): Promise<VirtualCluster> {
  const spy = vi.spyOn(process, "constrainedMemory").mockReturnValue(4096 * KiB);
  onTestFinished(() => spy.mockRestore());
  return VirtualCluster.start(steps);
}
