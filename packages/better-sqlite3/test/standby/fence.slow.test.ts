// What happens to the calls of an application instance that has been replaced, in virtual time.

import type { Database } from "@quorate/sqlite";
import { hold } from "@quorate/sqlite/fixtures";
import { describe, expect, test, vi } from "vitest";
import { StandbyCluster } from "../support/standby-cluster.ts";

const WRITE = "insert into t values ('old')";
const lockLost = { code: "QUORATE_LOCK_LOST", outcome: "none" };

const rowsAt = (database: Database) => database.sql`select a from t`;
const fenceAt = ({ engine }: Database) => engine.summary.catalog.fence;

function claim({ router, node, engine }: Database, token: number): Promise<void> {
  return router.link.raiseFence({ token, holder: { nodeId: node.id, runId: engine.runId } }, {});
}

describe.each<[string, (database: Database) => Promise<unknown>]>([
  ["a write", (db) => db.execute(WRITE)],
  ["a chunked write", (db) => db.sql`insert into t values (${"x".repeat(600_000)})`],
  ["a transaction", (db) => db.transaction((tx) => tx.execute(WRITE))],
  ["a migration", (db) => db.migrate(["create table t (a)", WRITE])],
])("%s from the old instance", (_, write) => {
  test("is rejected if it arrives after the new instance's first read", async () => {
    const cluster = await StandbyCluster.startNodes();
    const old = await cluster.startApplications();
    cluster.isolate(old.id);
    await cluster.clock.run(1000);
    const delayed = write(old.database).catch((error: unknown) => error);
    const next = await cluster.untilActive(old);
    expect(await cluster.settle(rowsAt(next.database))).toEqual([]);

    cluster.network.heal();

    expect(await cluster.settle(delayed)).toMatchObject({
      ...lockLost,
      message: expect.stringContaining("no longer the active one"),
      hint: expect.stringContaining("standby"),
    });
    expect(await cluster.settle(rowsAt(next.database))).toEqual([]);
  });
});

test("a claim waits for an open transaction, and rejects the write queued behind it", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { leader, follower: old } = cluster;
  await cluster.settle(claim(old, 1));
  old.router.link.fencingToken = 1;
  const open = await hold(cluster, old, WRITE);
  const firstRead = claim(leader, 2).then(() => rowsAt(leader));
  await cluster.clock.run(100);
  const behind = old.execute(WRITE).catch((error: unknown) => error);
  await cluster.clock.run(100);

  await open.commit();

  const results = await cluster.settle(Promise.all([firstRead, behind]));
  expect(results).toMatchObject([[{ a: "old" }], lockLost]);
});

test("the application doesn't start until its claim has committed", async () => {
  const cluster = await StandbyCluster.startNodes();
  const open = await hold(cluster, cluster.follower, WRITE);
  const { standby, database } = cluster.startApplication(cluster.leader);
  const firstRead = standby.active.then(() => database.sql`select a from t`);
  await cluster.clock.run(3000);
  expect(cluster.activeIds).toEqual([]);

  await open.commit();

  expect(await cluster.settle(firstRead)).toEqual([{ a: "old" }]);
});

test("only the first of two claims for a token wins, and a token can't be skipped", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { leader, follower } = cluster;

  await cluster.settle(Promise.all([claim(leader, 1), claim(follower, 1), claim(follower, 3)]));

  expect(fenceAt(follower)).toMatchObject({ token: 1, holder: { nodeId: leader.node.id } });
});

test("the fence survives a snapshot and a restart, and allows writes without a token", async () => {
  const cluster = await StandbyCluster.startNodes();
  for (const token of [1, 2]) await cluster.settle(claim(cluster.leader, token));
  await cluster.files();
  const ids = [...cluster.running.keys()];
  for (const id of ids) await cluster.crash(id);
  await cluster.settle(Promise.all(ids.map((id) => cluster.start(id))));
  const { leader, follower: old } = cluster;

  old.router.link.fencingToken = 1;

  await expect(cluster.settle(old.execute(WRITE))).rejects.toMatchObject(lockLost);
  await cluster.settle(leader.execute(WRITE));
});

test.each([0, 1])("a token from after a restore point is rejected (%d claims)", async (claims) => {
  const cluster = await StandbyCluster.startNodes();
  const { leader, follower: old } = cluster;
  await cluster.settle(claim(leader, claims));

  old.router.link.fencingToken = 2;

  await expect(cluster.settle(old.execute(WRITE))).rejects.toMatchObject(lockLost);
});

test("a fence that's raised before the database exists survives a snapshot and creation", async () => {
  let mayCreate = false;
  const creation = { loss: undefined, mayBeginEmpty: () => mayCreate };
  const cluster = new StandbyCluster({ creation });
  const databases = new Map<string, Database>();
  const onRunning = (database: Database) => databases.set(database.node.id, database);
  const start = (id: string) => cluster.start(id, { onRunning });
  const starting = ["a", "b"].map(start);
  start("c").catch(() => {});
  await cluster.clock.run(2000);
  cluster.startApplication(databases.get("a") as Database);
  const active = await cluster.untilActive();
  const { node } = databases.get("c") as Database;
  await cluster.settle(node.catchUp({}).then(() => node.takeSnapshot()));
  await cluster.settle(node.close());

  starting.push(start("c"));
  await cluster.clock.run(2000);
  expect(fenceAt(databases.get("c") as Database)).toEqual(fenceAt(active.database));
  mayCreate = true;
  await cluster.settle(Promise.all(starting));

  await cluster.settle(active.database.execute("create table t (a)"));
  expect(fenceAt(cluster.member("c"))?.holder?.nodeId).toBe("a");
});

test("the old instance never sees the new instance's writes", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { role, database } = await cluster.startApplications();
  const { follower } = cluster;
  expect(await cluster.settle(role.guard(() => rowsAt(database)))).toEqual([]);

  const overtaken = role.guard(async () => {
    await claim(follower, 2);
    await follower.execute("insert into t values ('new')");
    return rowsAt(database);
  });

  await expect(cluster.settle(overtaken)).rejects.toMatchObject({
    ...lockLost,
    outcome: "unknown",
  });
  const late = vi.fn<() => Promise<void>>();
  await expect(role.guard(late)).rejects.toMatchObject(lockLost);
  expect(late).not.toHaveBeenCalled();
});
