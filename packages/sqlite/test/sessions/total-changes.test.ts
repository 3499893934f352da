// `total_changes()` counts the writes of one connection, although all callers share the writer.

import { DatabaseSync } from "node:sqlite";
import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = `
  create table t (a unique);
  create table log (a);
  create table child (a references t (a) on delete cascade);
  create trigger logs after insert on t begin insert into log values (new.a); end;
  create view total as select total_changes()`;
const TOTAL = "select total_changes()";

async function start() {
  const cluster = await VirtualCluster.start([schema]);
  const client = libsql(cluster.follower);
  const run = (sql: string) => cluster.settle(client.execute(sql));
  return { cluster, client, run };
}

it("gives the rows of a plain connection, with triggers, cascades and rollbacks", async () => {
  const { cluster, run } = await start();
  using plain = new DatabaseSync(":memory:");
  plain.exec(schema);
  const program = `
    ${TOTAL}; insert into t values (1), (2); insert into child values (1); ${TOTAL};
    insert into t values (10 * Total_Changes ( )) returning a, 'total_changes()';
    begin; ${TOTAL}; delete from t where a = 1; ${TOTAL} + 1 order by total_changes(); rollback;
    ${TOTAL}; create table u (a); ${TOTAL}, changes()`;

  for (const sql of program.split(";")) {
    const expected = plain.prepare(sql).all();
    expect({ sql, rows: (await run(sql)).rows }).toEqual({ sql, rows: expected });
    if (!plain.isTransaction) await cluster.settle(cluster.leader.sql`insert into log values (0)`);
  }
});

it("adds up a client's batches, its transactions and the writes beside them", async () => {
  const { cluster, client, run } = await start();
  const batch = await cluster.settle(client.batch(["insert into t values (1)", TOTAL]));
  const tx = await client.transaction("deferred");

  await run("insert into t values (2)");
  await cluster.settle(tx.execute("insert into t values (3)"));
  await cluster.settle(tx.commit());

  expect([batch[1]?.rows[0]?.[0], (await run(TOTAL)).rows[0]?.[0]]).toEqual([2, 6]);
});

it("continues with the baton of a stream", async () => {
  const { cluster } = await start();
  const service = await HranaService.start(cluster.follower);
  const post = (baton: string | null, sql: string) =>
    cluster.settle(
      service.post("write", { baton, requests: [{ type: "execute", stmt: { sql } }] }),
    );

  const { baton } = await post(null, "insert into t values (1)");
  const { results } = await post(baton, TOTAL);

  expect(results).toMatchObject([{ response: { result: { rows: [[{ value: "2" }]] } } }]);
});

it("is rejected in a view, and after a failure that leaves the count uncertain", async () => {
  const { cluster, client, run } = await start();
  const rejection = { code: "QUORATE_SQL_REJECTED" };
  await expect(run("select * from total")).rejects.toMatchObject(rejection);

  await run("begin");
  const script = client.executeMultiple("insert into t values (1); insert into t values (1)");
  await expect(cluster.settle(script)).rejects.toThrow("UNIQUE");
  await run("insert into t values (2)");

  await expect(run(TOTAL)).rejects.toMatchObject(rejection);
});
