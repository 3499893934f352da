// Which node is active, and what happens to the requests of the previous one, in virtual time.

import { locks } from "@quorate/locks";
import type { Database } from "@quorate/sqlite";
import { VirtualCluster } from "@quorate/sqlite/fixtures";
import { beforeEach, describe, expect, test } from "vitest";
import { Standby } from "../src/node-thread/standby.ts";

const WRITE = "insert into t values ('old')";
const lockLost = { code: "QUORATE_LOCK_LOST", outcome: "none" };

let cluster: VirtualCluster;
let active: Set<string>;
let lines: string[];

beforeEach(async () => {
  const node = { state: { locks: locks.state } };
  cluster = await VirtualCluster.start(["create table t (a)"], { node, timeoutMs: 120_000 });
  active = new Set();
  lines = [];
});

function startProgram(database: Database): Promise<unknown> {
  const { id } = database.node;
  const standby = new Standby({
    database,
    locks: locks(database as never, { clock: cluster.clock }),
    print: (line) => lines.push(line),
    onLockEnded: () => active.delete(id),
  });
  return standby.fenced.then(() => active.add(id), String);
}

async function startAll(): Promise<Database> {
  await cluster.settle(Promise.race(Array.from(cluster.running.values(), startProgram)));
  return cluster.leader;
}

const rowsAt = (database: Database) => cluster.settle(database.sql`select a from t`);
const fence = ({ router }: Database, token: number) => router.link.fence(token, {});

test("the leader becomes active, and each node names it once", async () => {
  const { id } = (await startAll()).node;
  await cluster.clock.run(4000);

  expect([...active]).toEqual([id]);
  expect(lines).toEqual(Array(3).fill(expect.stringContaining(`"${id}" is active`)));
  expect(cluster.follower.engine.status().activeNodeId).toBe(id);
});

test("a follower becomes active if the leader runs no program", async () => {
  const { follower } = cluster;
  await cluster.settle(startProgram(follower));
  expect([...active]).toEqual([follower.node.id]);
});

test("a node stays active through elections, and requests the leadership once a minute", async () => {
  const { id, raft } = (await startAll()).node;
  const leadsAfter = async (ms: number) => {
    await cluster.clock.run(ms);
    return cluster.leader.node.id === id;
  };

  await cluster.settle(raft.transferLeadership(cluster.follower.node.id));
  expect(await leadsAfter(1000)).toBe(true);
  await cluster.settle(raft.transferLeadership(cluster.follower.node.id));
  expect([await leadsAfter(58_000), await leadsAfter(2000)]).toEqual([false, true]);
  expect([...active]).toEqual([id]);
});

test("standbys keep waiting while there is no majority", async () => {
  const { id } = (await startAll()).node;
  cluster.isLost = () => true;
  await cluster.clock.run(20_000);
  expect([...active]).toEqual([]);

  cluster.isLost = () => false;
  await cluster.clock.run(20_000);

  expect([...active]).toEqual([expect.not.stringMatching(id)]);
});

describe.each<[string, (database: Database) => Promise<unknown>]>([
  ["a write", (db) => db.execute(WRITE)],
  ["a write in chunks", (db) => db.sql`insert into t values (${"x".repeat(600_000)})`],
  ["a transaction", (db) => db.transaction((tx) => tx.execute(WRITE))],
  ["a migration", (db) => db.migrate(["create table t (a)", WRITE])],
])("%s of the old program", (_, write) => {
  test("is rejected if it arrives after the first read of the new one", async () => {
    const old = await startAll();
    cluster.isolate(old.node.id);
    await cluster.clock.run(1000);
    const delayed = write(old).catch((error: unknown) => error);
    await cluster.clock.run(11_000);
    expect([...active]).toEqual([cluster.leader.node.id]);
    expect(await rowsAt(cluster.leader)).toEqual([]);

    cluster.network.heal();

    expect(await cluster.settle(delayed)).toMatchObject(lockLost);
    expect(await rowsAt(cluster.leader)).toEqual([]);
  });
});

test("a fence waits for an open transaction, and rejects the write behind it", async () => {
  const { leader, follower: old } = cluster;
  await cluster.settle(fence(old, 1));
  const mayCommit = Promise.withResolvers<void>();
  const open = old.transaction((tx) => tx.execute(WRITE).then(() => mayCommit.promise));
  await cluster.clock.run(100);
  const firstRead = fence(leader, 2).then(() => leader.sql`select a from t`);
  await cluster.clock.run(100);
  const behind = old.execute(WRITE).catch((error: unknown) => error);
  await cluster.clock.run(100);

  mayCommit.resolve();

  const results = await cluster.settle(Promise.all([open, firstRead, behind]));
  expect(results).toMatchObject([undefined, [{ a: "old" }], lockLost]);
});

test("a fence survives a snapshot and a restart, is never lowered, and spares commands", async () => {
  await cluster.settle(fence(cluster.leader, 2 ** 52));
  await cluster.files();
  const ids = [...cluster.running.keys()];
  for (const id of ids) await cluster.crash(id);
  await cluster.settle(Promise.all(ids.map((id) => cluster.start(id))));
  const { leader, follower: old } = cluster;

  await expect(cluster.settle(fence(old, 2 ** 52 - 1))).rejects.toMatchObject(lockLost);
  await expect(cluster.settle(old.execute(WRITE))).rejects.toMatchObject(lockLost);
  await cluster.settle(leader.execute(WRITE));
});
