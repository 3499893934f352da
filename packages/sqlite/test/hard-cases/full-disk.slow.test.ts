// The disk is full at a moment when a member could open the files of a database, or create it.

import fs, { writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { expect, it, onTestFinished, vi } from "vitest";
import { databasePath } from "../../src/pages/file-names.ts";
import { DatabaseFiles } from "../../src/wal/database-files.ts";
import { OpenFile } from "../../src/wal/open-file.ts";
import { sqliteFile } from "../support/plain-sqlite.ts";
import { expectEverywhere } from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const noSpace = Object.assign(new Error("no space"), { code: "ENOSPC" });

/** Lets a function of `node:fs` fail for some arguments. Returns a function that ends this. */
function failCalls(name: "openSync" | "linkSync", fails: (...args: unknown[]) => boolean) {
  const original = fs[name];
  const spy = vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
    if (fails(...args)) throw noSpace;
    return Reflect.apply(original, fs, args);
  });
  const restore = (): void => {
    spy.mockRestore();
    syncBuiltinESMExports();
  };
  syncBuiltinESMExports();
  onTestFinished(restore);
  return restore;
}

it("waits for space to open a received database, and then continues", async () => {
  const node = { snapshots: { retainEntries: 0 } };
  const cluster = await VirtualCluster.start(["create table orders (item)"], { node });
  const { leader, follower } = cluster;
  cluster.isolate(follower.node.id);
  await cluster.settle(leader.sql`insert into orders values ('tea')`);
  await cluster.clock.run(60_000);
  await cluster.settle(leader.node.takeSnapshot());
  const write = vi.spyOn(OpenFile.prototype, "write").mockImplementation(() => {
    throw noSpace;
  });
  onTestFinished(() => write.mockRestore());

  cluster.network.heal();
  // The scrub has its next pass within this time.
  await cluster.clock.run(610_000);

  const code = "QUORATE_STORAGE_FULL";
  expect(follower.engine.isWaitingForSpace).toBe(true);
  const condition = { type: "condition", code, member: follower.node.id };
  expect(cluster.problems).toContainEqual(expect.objectContaining(condition));
  write.mockRestore();
  const rows = await cluster.settle(follower.sql`select item from orders`);
  expect(rows).toEqual([{ item: "tea" }]);
});

it("ends the repair of the old database while it waits for that space", async () => {
  const node = { snapshots: { retainEntries: 0 } };
  const cluster = await VirtualCluster.start(["create table orders (item)"], { node });
  const { leader, follower } = cluster;
  await cluster.files();
  cluster.isolate(follower.node.id);
  writeFileSync(databasePath({ directory: follower.engine.directory, generation: 0 }), "oops");
  follower.engine.corruption.check(2);
  await cluster.settle(leader.sql`insert into orders values ('tea')`);
  await cluster.settle(leader.node.takeSnapshot());
  const write = vi.spyOn(OpenFile.prototype, "write").mockImplementation(() => {
    throw noSpace;
  });
  onTestFinished(() => write.mockRestore());

  cluster.network.heal();
  await cluster.clock.run(10_000);

  expect(follower.engine.isWaitingForSpace).toBe(true);
  expect(cluster.problems.filter(({ type }) => type === "failed")).toEqual([]);
  write.mockRestore();
  const rows = await cluster.settle(follower.sql`select item from orders`);
  expect(rows).toEqual([{ item: "tea" }]);
});

it("keeps running if the disk fills before an empty node has received anything", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"]);
  const { id } = cluster.follower.node;
  await cluster.settle(cluster.leader.sql`insert into orders values ('tea')`);
  await cluster.crash(id);
  cluster.loseDisk(id);
  cluster.isolate(id);
  const started = Promise.withResolvers<unknown>();
  const starting = cluster.start(id, { onRunning: started.resolve });
  await cluster.settle(started.promise);
  const write = vi.spyOn(OpenFile.prototype, "write").mockImplementation(() => {
    throw noSpace;
  });
  onTestFinished(() => write.mockRestore());

  // The scrub has its first pass within this time.
  await cluster.clock.run(10_000);
  cluster.network.heal();
  await cluster.clock.run(10_000);

  expect(cluster.problems.filter(({ type }) => type === "failed")).toEqual([]);
  write.mockRestore();
  const member = await cluster.settle(starting);
  expect(await cluster.settle(member.sql`select item from orders`)).toEqual([{ item: "tea" }]);
});

it("waits if the disk has no inode left for the index of a received database", async () => {
  const node = { snapshots: { retainEntries: 0 } };
  const cluster = await VirtualCluster.start(["create table orders (item)"], { node });
  const { leader, follower } = cluster;
  cluster.isolate(follower.node.id);
  await cluster.settle(leader.sql`insert into orders values ('tea')`);
  await cluster.settle(leader.node.takeSnapshot());
  const free = failCalls(
    "openSync",
    (path, mode) => String(path).endsWith("-shm") && mode === "w+",
  );

  cluster.network.heal();
  await cluster.clock.run(10_000);

  expect(follower.engine.isWaitingForSpace).toBe(true);
  free();
  await expectEverywhere(cluster, "select item from orders", [{ item: "tea" }]);
});

it("rejects a read with SQLITE_FULL if there is no space to open its connection", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"]);
  const { follower } = cluster;
  const query = { sql: "select item from orders" };
  const free = failCalls("linkSync", () => true);

  const reads = [follower.execute(query.sql), follower.router.beginRead().execute([query])];

  const ends = await cluster.settle(Promise.allSettled(reads));
  expect(ends).toMatchObject(reads.map(() => ({ reason: { code: "SQLITE_FULL" } })));
  free();
  await expectEverywhere(cluster, query.sql, []);
});

it("lets an import wait until the leader has space for its pages", async () => {
  const from = sqliteFile("pragma page_size = 1024; create table orders as select 'tea' as item");
  const cluster = new VirtualCluster({ from });
  const addFrames = vi.spyOn(DatabaseFiles.prototype, "addFrames").mockImplementation(() => {
    throw noSpace;
  });
  onTestFinished(() => addFrames.mockRestore());
  cluster.clock.schedule(5000, () => addFrames.mockRestore());

  await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));

  const detail = expect.stringContaining("disk is full");
  expect(cluster.problems).toContainEqual(expect.objectContaining({ type: "condition", detail }));
  await expectEverywhere(cluster, "select item from orders", [{ item: "tea" }]);
});
