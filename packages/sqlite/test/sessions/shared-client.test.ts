// The requests of a web server share one client, while one of them has a transaction open.

import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const INSERT = "insert into t values (1)";
const COUNT = "select count(*) as n from t";

async function start() {
  const cluster = await VirtualCluster.start(["create table t (a)"]);
  const client = libsql(cluster.follower);
  const count = async (sql = COUNT) => (await client.execute(sql)).rows[0]?.["n"];
  return { cluster, client, count };
}

it.each(["write", "deferred"] as const)(
  "a %s transaction reads through its client while other writes wait for it",
  async (mode) => {
    const { cluster, client, count } = await start();
    const tx = await client.transaction(mode);
    await cluster.settle(tx.execute(INSERT));
    const waiting = Promise.all([client.execute(INSERT), client.executeMultiple(INSERT)]);

    const reader = await cluster.settle(client.transaction("read"));
    const counts = Promise.all([count(), count(`with c as (${COUNT}) select n from c`)]);
    expect(await cluster.settle(counts)).toEqual([0, 0]);
    reader.close();

    await cluster.settle(Promise.all([tx.commit(), waiting]));
    expect(await cluster.settle(count())).toBe(3);
  },
);

it("the callback of db.transaction reads through a client whose write waits for it", async () => {
  const { cluster, client, count } = await start();
  const hasLock = Promise.withResolvers<void>();
  const waiting = hasLock.promise.then(() => client.execute(INSERT));

  const counted = cluster.follower.transaction(async (tx) => {
    await tx.execute(INSERT);
    hasLock.resolve();
    await tx.execute(INSERT);
    return count();
  });

  expect(await cluster.settle(Promise.all([counted, waiting]))).toMatchObject([0, {}]);
});

it("requests that mix transactions, reads and writes all succeed", async () => {
  const { cluster, client, count } = await start();
  const request = async () => {
    const tx = await client.transaction();
    await tx.execute(INSERT);
    await count();
    await tx.commit();
  };

  const calls = [1, 2, 3, 4].flatMap(() => [request(), count(), client.execute(INSERT)]);

  await cluster.settle(Promise.all(calls));
  expect(await cluster.settle(count())).toBe(8);
});

it("a read never overtakes a pragma", async () => {
  const { cluster, client, count } = await start();
  await cluster.settle(client.execute("insert into t values (1), (2)"));
  const tx = await client.transaction();

  const write = client.execute("insert into t values (3)");
  const pragma = client.execute("pragma reverse_unordered_selects = on");
  const first = count("select a as n from t");

  await cluster.settle(Promise.all([tx.commit(), write, pragma]));
  expect(await cluster.settle(first)).toBe(3);
});

it("a read waits for an earlier write if the open transactions block no write", async () => {
  const { cluster, client, count } = await start();
  const forgotten = await client.transaction();
  await cluster.settle(forgotten.execute(INSERT));
  await cluster.clock.run(6000);
  await cluster.settle((await client.transaction("deferred")).execute(COUNT));

  const [, counted] = await cluster.settle(Promise.all([client.execute(INSERT), count()]));

  expect(counted).toBe(1);
});
