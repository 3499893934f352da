// The disk is full at a moment when a member could open the files of a database.

import { writeFileSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import { databasePath } from "../../src/pages/file-names.ts";
import { OpenFile } from "../../src/wal/open-file.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const noSpace = Object.assign(new Error("no space"), { code: "ENOSPC" });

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
  expect(follower.extension.engine.isWaitingForSpace).toBe(true);
  expect(cluster.problems.at(-1)).toMatchObject({ type: "nodeWarning", code });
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
  writeFileSync(databasePath({ directory: follower.extension.directory, generation: 0 }), "oops");
  follower.extension.engine.damage.check(2);
  await cluster.settle(leader.sql`insert into orders values ('tea')`);
  await cluster.settle(leader.node.takeSnapshot());
  const write = vi.spyOn(OpenFile.prototype, "write").mockImplementation(() => {
    throw noSpace;
  });
  onTestFinished(() => write.mockRestore());

  cluster.network.heal();
  await cluster.clock.run(10_000);

  expect(follower.extension.engine.isWaitingForSpace).toBe(true);
  expect(cluster.problems.filter(({ type }) => type === "failed")).toEqual([]);
  write.mockRestore();
  const rows = await cluster.settle(follower.sql`select item from orders`);
  expect(rows).toEqual([{ item: "tea" }]);
});

it("keeps running if the disk fills before an empty member has received anything", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"]);
  const { id } = cluster.follower.node;
  await cluster.settle(cluster.leader.sql`insert into orders values ('tea')`);
  await cluster.crash(id);
  cluster.loseDisk(id);
  cluster.isolate(id);
  const started = Promise.withResolvers<unknown>();
  const starting = cluster.start(id, { onStarted: started.resolve });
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
