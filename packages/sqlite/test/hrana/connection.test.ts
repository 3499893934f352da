// A stream keeps the state of its connection over any pause, and never loses it in silence.

import { describe, expect, it } from "vitest";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = `
  create table parent (id integer primary key);
  create table child (parent references parent on delete cascade);
  insert into parent values (1); insert into child values (1)`;
const OFF = "pragma foreign_keys = off";
const ON = "pragma foreign_keys = on";
const execute = (sql: string) => ({ type: "execute", stmt: { sql } });
const rowOf = (...values: string[]) => ({
  response: { result: { rows: [values.map((value) => ({ value }))] } },
});

async function start() {
  const cluster = await VirtualCluster.start([schema]);
  const service = await HranaService.start(cluster.follower);
  const post = (baton: string | null, requests: readonly object[], to = service) =>
    cluster.settle(to.post("write", { baton, requests }));
  const children = () => cluster.settle(cluster.leader.sql`select * from child`);
  return { cluster, service, post, children };
}

describe("the libsql client", () => {
  const closed = { code: "TRANSACTION_CLOSED" };

  it.each(["begin", "BEGIN IMMEDIATE;", "savepoint a"])(
    "cannot send %s as a call of its own, because the next calls would commit",
    async (sql) => {
      const { cluster, service } = await start();
      const client = service.client("write");

      await expect(cluster.settle(client.execute(sql))).rejects.toThrow("transaction()");
      await expect(cluster.settle(client.executeMultiple(sql))).rejects.toThrow("transaction()");
    },
  );

  it("commits no statement of a batch that contains ROLLBACK", async () => {
    const { cluster, service, children } = await start();

    const batch = service.client("write").batch(["select 1", "rollback", "delete from child"]);

    await expect(cluster.settle(batch)).rejects.toMatchObject({ ...closed, statementIndex: 2 });
    expect(await children()).toHaveLength(1);
  });

  it("reports TRANSACTION_CLOSED after a statement that has failed with a rollback", async () => {
    const { cluster, service } = await start();
    const tx = await cluster.settle(service.client("write").transaction("write"));
    const run = (sql: string) => cluster.settle(tx.execute(sql));

    await expect(run("insert or rollback into parent values (1)")).rejects.toThrow("UNIQUE");

    await expect(run("delete from child")).rejects.toMatchObject(closed);
  });
});

describe("a stream without a transaction", () => {
  it("continues with its state after a pause, after many other streams, at any node", async () => {
    const { cluster, post, children } = await start();
    const other = await HranaService.start(cluster.leader);
    const first = [OFF, "pragma busy_timeout = 7", "insert into parent values (5), (6)"];
    let { baton } = await post(null, first.map(execute));

    await cluster.clock.run(13_000);
    await Promise.all(Array.from({ length: 130 }, () => post(null, [])));
    ({ baton } = await post(baton, []));
    const later = [
      "select last_insert_rowid(), changes()",
      "pragma busy_timeout",
      "drop table parent",
    ];
    const { results } = await post(baton, later.map(execute), other);

    expect(results).toMatchObject([rowOf("6", "2"), rowOf("7"), { type: "ok" }]);
    expect(await children()).toHaveLength(1);
  });

  it("keeps its stored SQL over a pause, after which a transaction has expired", async () => {
    const { cluster, post } = await start();
    const storing = await post(null, [{ type: "store_sql", sql_id: 1, sql: "select 4" }]);
    const open = await post(null, [execute("begin")]);

    await cluster.clock.run(13_000);

    const { results } = await post(storing.baton, [{ type: "execute", stmt: { sql_id: 1 } }]);
    expect(results).toMatchObject([rowOf("4")]);
    expect(await post(open.baton, [execute("commit")])).toMatchObject({ code: "STREAM_EXPIRED" });
  });

  it("has a short baton, whatever its pragmas, and rejects a corrupted one", async () => {
    const { post } = await start();

    const { baton } = await post(null, [execute(`pragma cache_size = '${"x".repeat(9000)}'`)]);

    expect(baton?.length).toBeLessThan(500);
    expect(await post(baton?.slice(0, -4) ?? null, [])).toMatchObject({ code: "BATON_INVALID" });
  });

  it("describes a pragma without running or rejecting it", async () => {
    const { post } = await start();

    const { results } = await post(null, [execute(OFF), { type: "describe", sql: ON }]);

    expect(results).toMatchObject([{ type: "ok" }, { type: "ok" }]);
  });
});

describe("the client in Rust, which closes its stream after each write,", () => {
  const write = (...statements: string[]) => [
    { type: "batch", batch: { steps: statements.map((sql) => ({ stmt: { sql } })) } },
    { type: "get_autocommit" },
    { type: "close" },
  ];
  const rejection = { type: "error", error: { code: "QUORATE_SQL_REJECTED" } };

  it("cannot switch foreign keys off for a later call", async () => {
    const { post } = await start();

    const { results } = await post(null, write(OFF));

    expect(results[0]).toMatchObject(rejection);
  });

  it("cannot lose that pragma with the first write after a query has set it", async () => {
    const { post } = await start();
    const { baton } = await post(null, [execute(OFF)]);

    const { results } = await post(baton, write("create table copy (id)"));

    expect(results[0]).toMatchObject(rejection);
  });

  it("can rebuild a table in one call", async () => {
    const { post, children } = await start();
    const rebuild = ["drop table parent", "create table parent (id integer primary key)"];

    const { results } = await post(null, write(OFF, "begin", ...rebuild, "commit", ON));

    expect(results[0]).toMatchObject({
      response: { result: { step_errors: Array(6).fill(null) } },
    });
    expect(await children()).toHaveLength(1);
  });
});
