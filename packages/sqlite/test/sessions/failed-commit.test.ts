// After a failed commit, a connection accepts the usual rollback, and commits no part of the work.

import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const ORPHAN = "insert into t values (1, 9)";
const TEMPORARY = "create temp table left_over (a)";
const lost = { code: "QUORATE_TRANSACTION_LOST" };

/** Returns a function that runs statements one by one, and returns the rows of the last. */
async function connect() {
  const cluster = await VirtualCluster.start([
    "create table t (id integer primary key, parent references t deferrable initially deferred)",
  ]);
  const client = libsql(cluster.follower);
  return async (...statements: string[]) => {
    let rows: unknown[] = [];
    for (const sql of statements) rows = (await cluster.settle(client.execute(sql))).rows;
    return rows;
  };
}

it("after a violated foreign key, a correction does not commit alone", async () => {
  const run = await connect();
  await expect(run("begin", ORPHAN, "commit")).rejects.toThrow("FOREIGN KEY");

  await expect(run("commit")).rejects.toMatchObject(lost);
  await expect(run("insert into t values (9, null)")).rejects.toMatchObject(lost);

  expect(await run("rollback", "select * from t")).toEqual([]);
});

it("after another failure, one ROLLBACK succeeds, and is optional", async () => {
  const run = await connect();

  await expect(run("begin", TEMPORARY, "commit")).rejects.toThrow("can't outlive");
  await run("rollback");
  await expect(run("begin", TEMPORARY, "commit")).rejects.toThrow("can't outlive");
  await run("insert into t values (9, null)");

  await expect(run("rollback")).rejects.toThrow("no transaction is active");
});

it.each([ORPHAN, TEMPORARY])("ROLLBACK TO and RELEASE end a savepoint with: %s", async (sql) => {
  const run = await connect();
  await expect(run("savepoint s", sql, "release s")).rejects.toThrow(/FOREIGN KEY|can't outlive/);

  await run("rollback to s", "release s");

  expect(await run("begin", "select * from t")).toEqual([]);
});
