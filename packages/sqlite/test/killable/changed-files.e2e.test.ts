// A real read process beside a member in virtual time, whose files are repaired or replaced.

import { closeSync, openSync, writeSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { ReadPool } from "../../src/killable/pool.ts";
import { databasePath } from "../../src/pages/file-names.ts";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { runUntil } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

vi.setConfig({ testTimeout: 120_000 });

async function start() {
  const steps = ["create table notes (body); insert into notes values ('intact')"];
  const cluster = await VirtualCluster.start(steps, { node: { snapshots: { retainEntries: 0 } } });
  const { node, engine } = cluster.follower;
  await cluster.crash(node.id);
  const readPool = new ReadPool(engine.directory, undefined);
  const db = await cluster.settle(cluster.start(node.id, { readPool }));
  await cluster.clock.run(1000);
  await cluster.files();
  const inThread = vi.spyOn(db.engine, "read");
  const read = async () => {
    const { rows } = await db.stale.execute("select body from notes", [], { timeoutMs: 100_000 });
    expect(inThread).not.toHaveBeenCalled();
    return rows;
  };
  return { cluster, db, read };
}

test("a process forgets a corrupted page when that page is repaired", async () => {
  const { cluster, db, read } = await start();
  const { engine } = db;
  const file = openSync(databasePath(engine.pages.versions.files.name), "r+");
  writeSync(file, "broken", 2 * PAGE_BYTES - 6);
  closeSync(file);
  // A faulty disk leaves no trace in the modification time.
  engine.corruption.outsideWrites.take();
  expect(await read()).toEqual([{ body: "broken" }]);

  engine.corruption.check(2);
  await runUntil(cluster, () => !engine.isSuspended);

  expect(await read()).toEqual([{ body: "intact" }]);
});

test("a process changes to the files of a received database", async () => {
  const { cluster, db, read } = await start();
  const { leader } = cluster;
  expect(await read()).toEqual([{ body: "intact" }]);

  cluster.isolate(db.node.id);
  await cluster.settle(leader.sql`update notes set body = 'received'`);
  await cluster.settle(leader.node.takeSnapshot());
  cluster.network.heal();
  await runUntil(cluster, () => db.engine.generation > 0);
  await cluster.settle(db.router.catchUp());

  expect(await read()).toEqual([{ body: "received" }]);
});
