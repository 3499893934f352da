// An idle transaction is only rolled back while something else is waiting for it.

import { describe, expect, test } from "vitest";
import type { Database } from "../src/index.ts";
import { libsql } from "../src/libsql/index.ts";
import { expectEqualFiles } from "./support/equal-files.ts";
import { expectEverywhere, hold, roles, watch } from "./support/steps.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const schema = ["create table t (a)"];
const INSERT = "insert into t values (1)";
const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none", retryable: false };

describe.each(roles)("an idle transaction on the %s", (role) => {
  test("survives reads and checkpoints, and still commits a minute later", async () => {
    const cluster = await VirtualCluster.start(schema);
    const transaction = await libsql(cluster[role]).transaction("write");
    await cluster.settle(transaction.execute(INSERT));

    await cluster.clock.run(30_000);
    await expectEverywhere(cluster, "select a from t", []);
    await cluster.files();
    await cluster.clock.run(30_000);

    await cluster.settle(transaction.execute("insert into t values (2)"));
    await cluster.settle(transaction.commit());
    await expectEverywhere(cluster, "select a from t", [{ a: 1 }, { a: 2 }]);
    await expectEqualFiles(cluster);
  });

  test("survives if the write that was waiting for it has given up", async () => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster[role], INSERT);

    watch(cluster.leader.execute(INSERT, [], { timeoutMs: 2000 }));
    watch(cluster.follower.execute(INSERT, [], { timeoutMs: 2000 }));
    await cluster.clock.run(10_000);

    await held.commit();
    await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
  });

  test.each<[string, (db: Database) => Promise<unknown>]>([
    ["a write", (db) => db.execute("delete from t where a = 2")],
    ["a transaction", (db) => db.transaction((tx) => tx.execute("select 1"))],
    ["a migration", (db) => db.migrate([...schema, "create table u (a)"])],
    ["a fence", (db) => db.router.link.raiseFence({ token: 1, holder: null }, {})],
  ])("gives way to %s immediately", async (_, wait) => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster[role], INSERT);
    await cluster.clock.run(7000);

    const waiting = watch(wait(cluster.follower));
    await cluster.clock.run(300);

    expect(waiting.isSettled).toBe(true);
    await expect(held.commit()).rejects.toMatchObject(lost);
    await expectEverywhere(cluster, "select a from t", []);
  });

  test("doesn't delay a node's graceful shutdown", async () => {
    const cluster = await VirtualCluster.start(schema);
    await hold(cluster, cluster[role], INSERT);
    await cluster.clock.run(7000);

    const closing = watch(cluster.leader.close({ timeoutMs: 15_000 }));
    await cluster.clock.run(3000);

    expect(closing.isSettled).toBe(true);
  });
});

test("an idle transaction is rolled back when the disk is full", async () => {
  // Use a single node, because a leadership transfer would end the transaction anyway.
  const cluster = new VirtualCluster({ node: { members: { a: "a" } } });
  const db = await cluster.settle(cluster.start("a"));
  const held = await hold(cluster, db, "create table t (a)");
  await cluster.clock.run(7000);
  expect(db.engine.lockHolder).toBeDefined();

  db.node.raft.reportSpace({ isDiskLow: true });
  await cluster.clock.run(200);
  db.node.raft.reportSpace({ isDiskLow: false });

  await expect(held.commit()).rejects.toMatchObject(lost);
});
