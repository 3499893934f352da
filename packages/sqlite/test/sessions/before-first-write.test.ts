// The statements of a transaction before its first write, and the state from before its begin.

import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

async function start() {
  const cluster = await VirtualCluster.start(["create table t (a); insert into t values (1), (2)"]);
  const client = libsql(cluster.follower);
  const run = (sql: string) => cluster.settle(client.execute(sql));
  const runOnOther = (sql: string) => cluster.settle(cluster.leader.execute(sql));
  return { run, runOnOther };
}

it("a transaction cannot write if a query that had failed would now succeed", async () => {
  const { run, runOnOther } = await start();
  await run("begin");
  await expect(run("select * from migrations")).rejects.toThrow("no such table");

  await runOnOther("create table migrations (name)");

  await expect(run("delete from t")).rejects.toMatchObject({ rawCode: 517 });
});

it("a transaction writes if that query still fails, even with foreign keys off", async () => {
  const { run, runOnOther } = await start();
  await run("begin");
  await expect(run("select * from migrations")).rejects.toThrow("no such table");
  await run("pragma foreign_keys");
  await run("pragma foreign_keys = off");

  await runOnOther("insert into t values (3)");

  expect(await run("delete from t")).toMatchObject({ rowsAffected: 3 });
});

it("changes() counts the write before the transaction, even after a query", async () => {
  const { run } = await start();
  await run("insert into t values (3), (4), (5)");

  await run("begin immediate");
  await run("select 1");

  const { rows } = await run("select changes() as count, last_insert_rowid() as id");
  expect(rows).toEqual([{ count: 3, id: 5 }]);
});
