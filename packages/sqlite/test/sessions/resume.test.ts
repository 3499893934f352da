// A session continues on another node with its settings. Its open transaction is lost.

import { expect, it } from "vitest";
import { Session } from "../../src/sessions/session.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

/** Returns a function that runs a statement in the resumed session, and returns its rows. */
async function resumeAfter(script: string) {
  const cluster = await VirtualCluster.start(["create table t (id integer primary key)"]);
  const first = new Session(cluster.follower.router, {});
  await cluster.settle(first.executeScript(script));
  const next = Session.resume(cluster.leader.router, structuredClone(first.saved), {});
  first.close();
  return async (sql: string) => (await cluster.settle(next.execute({ sql }))).rows;
}

it("a resumed session keeps its pragmas and its last rowid", async () => {
  const run = await resumeAfter("pragma foreign_keys = off; insert into t values (7)");

  expect(await run("pragma foreign_keys")).toEqual([[0n]]);
  expect(await run("select last_insert_rowid()")).toEqual([[7n]]);
});

it.each([
  ["begin; insert into t values (1)", ["rollback"]],
  ["savepoint s; insert into t values (1)", ["rollback to s", "release s"]],
  ["pragma query_only = on; begin; select * from t", ["rollback"]],
])("after %j, a resumed session rejects statements until %j", async (script, undo) => {
  const run = await resumeAfter(script);

  await expect(run("select * from t")).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });

  for (const sql of undo) await run(sql);
  expect(await run("select * from t")).toEqual([]);
});
