// Sessions keep their order, and deferred transactions lose no update, while messages get lost and
// the leader changes.

import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { seededRandom } from "@quorate/testkit/random";
import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import type { Database } from "../../src/index.ts";
import { sleep } from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const FAULTS_MS = 3000;
const seeds = seedsOf(byDepth({ normal: 6, deep: 20, deepest: 60 }));
const schema = `
  create table log (node, number);
  create table counter (n);
  insert into counter values (0);
  create table increments (node)`;

type World = { readonly cluster: VirtualCluster; readonly random: () => number; endMs: number };

async function disturb({ cluster, random, endMs }: World): Promise<void> {
  cluster.isLost = () => random() < 0.03;
  while (cluster.clock.now() < endMs) {
    await sleep(cluster, 400 * random());
    const id = members[Math.floor(random() * members.length)] ?? "";
    if (random() < 0.3) cluster.isolate(id);
    else if (random() < 0.5) cluster.network.heal();
    else {
      void Promise.allSettled([
        cluster.nodes.get(id)?.raft.transferLeadership(undefined, { forward: true }),
      ]);
    }
  }
  cluster.isLost = () => false;
  cluster.network.heal();
}

/** Returns the number of inserts. Each read must count exactly the inserts before it. */
async function sendWithoutWaiting({ cluster, random, endMs }: World, db: Database) {
  const client = libsql(db);
  const { id } = db.node;
  const calls: Promise<unknown>[] = [];
  const expectCount = async (expected: number): Promise<void> => {
    const { rows } = await client.execute("select count(*) from log where node = ?", [id]);
    expect(rows[0]?.[0]).toBe(expected);
  };
  let count = 0;
  while (cluster.clock.now() < endMs) {
    if (random() < 0.05) {
      calls.push(expectCount(count));
    } else {
      calls.push(client.execute("insert into log values (?, ?)", [id, count]));
      count += 1;
    }
    if (random() < 0.5) await sleep(cluster, 60 * random());
  }
  await Promise.all(calls);
  return count;
}

async function increment({ cluster, random, endMs }: World, db: Database): Promise<void> {
  const client = libsql(db);
  while (cluster.clock.now() < endMs) {
    try {
      await client.execute("begin");
      const { rows } = await client.execute("select n from counter");
      await sleep(cluster, 80 * random());
      await client.execute("update counter set n = ?", [Number(rows[0]?.[0]) + 1]);
      await client.execute("insert into increments values (?)", [db.node.id]);
      await client.execute("commit");
    } catch {
      await client.execute("rollback").catch(() => {});
    }
  }
}

async function run(seed: number, work: (world: World, db: Database) => Promise<unknown>) {
  const cluster = await VirtualCluster.start([schema]);
  const world = { cluster, random: seededRandom(seed), endMs: cluster.clock.now() + FAULTS_MS };
  const working = members.map((id) => work(world, cluster.member(id)));
  const [, ...results] = await cluster.settle(Promise.all([disturb(world), ...working]));
  const query = (sql: string) => cluster.settle(cluster.member("a").execute(sql));
  return { results, query };
}

it.each(seeds)("writes without await take effect in their order, with seed %i", async (seed) => {
  const { results, query } = await run(seed, sendWithoutWaiting);

  for (const [at, id] of members.entries()) {
    const { rows } = await query(`select number from log where node = '${id}' order by rowid`);
    expect(rows).toEqual(Array.from({ length: Number(results[at]) }, (_, number) => ({ number })));
  }
});

it.each(seeds)("deferred transactions lose no increment, with seed %i", async (seed) => {
  const { query } = await run(seed, increment);

  const { rows } = await query("select n, (select count(*) from increments) as count from counter");
  expect(rows[0]?.["n"]).toBeGreaterThan(0);
  expect(rows[0]?.["n"]).toBe(rows[0]?.["count"]);
});
