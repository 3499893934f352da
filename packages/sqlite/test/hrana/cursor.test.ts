// `POST /v3/cursor`, through which the clients in Rust and `@tursodatabase/serverless` read rows.

import { describe, expect, it, vi } from "vitest";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table orders (item text unique); insert into orders values ('tea')"];
const step = (sql: string, condition?: object) => ({ stmt: { sql }, condition });
const batchOf = (...statements: string[]) => ({ steps: statements.map((sql) => step(sql)) });
const end = { type: "replication_index" };
const failure = (code: string) => ({ type: "step_error", error: { code } });

async function start(options = {}) {
  const cluster = await VirtualCluster.start(schema);
  const service = await HranaService.start(cluster.follower, options);
  const cursor: HranaService["cursor"] = (...args) => cluster.settle(service.cursor(...args));
  const stored = () => cluster.settle(cluster.leader.sql`select item from orders`);
  return { cluster, service, cursor, stored };
}

describe("a cursor", () => {
  it("has lines for the rows and errors of its steps, and none for a skipped step", async () => {
    const { cursor } = await start();
    const steps = [
      step("insert into orders values ('tea')"),
      step("select 1", { type: "ok", step: 0 }),
      step("insert into orders values ('a\nb') returning item, 1e999 as n"),
    ];

    const { entries } = await cursor("write", { baton: null, batch: { steps } });

    const error = { code: "SQLITE_CONSTRAINT", extended_code: "SQLITE_CONSTRAINT_UNIQUE" };
    expect(entries).toMatchObject([
      { type: "step_error", step: 0, error },
      { type: "step_begin", step: 2, cols: [{ name: "item" }, { name: "n" }] },
      { type: "row", row: [{ value: "a\nb" }, { value: Infinity }] },
      { type: "step_end", affected_row_count: 1, last_insert_rowid: "2" },
      end,
    ]);
  });

  it("shares its transaction with the pipeline, and with no other caller", async () => {
    const { cluster, service, cursor, stored } = await start();
    const { baton } = await cursor("write", { batch: batchOf("begin", "delete from orders") });

    const foreign = await cursor("admin", { baton, batch: batchOf("commit") });
    const requests = [{ type: "execute", stmt: { sql: "commit" } }];
    await cluster.settle(service.post("write", { baton, requests }));

    expect(foreign).toMatchObject({ status: 400, code: "STREAM_EXPIRED" });
    expect(await stored()).toEqual([]);
  });

  it("has the rights of the pipeline", async () => {
    const allowed = new Set(["query", "call"]);
    const allow = ({ type }: { type: string }) => allowed.has(type);
    const { cursor, stored } = await start({ authorize: { allow } });
    const body = { batch: batchOf("delete from orders") };
    const forbidden = [failure("QUORATE_FORBIDDEN"), end];

    expect((await cursor("read", body)).entries).toMatchObject(forbidden);
    allowed.delete("call");
    expect((await cursor("write", body)).entries).toMatchObject(forbidden);
    allowed.delete("query");
    expect(await cursor("write", body)).toMatchObject({ status: 403 });

    expect(await stored()).toEqual([{ item: "tea" }]);
  });

  it("has the limits and guards of the pipeline", async () => {
    const { cursor } = await start();
    const entriesOf = async (sql: string) =>
      (await cursor("write", { batch: batchOf(sql) })).entries;

    expect(await cursor("write", " ".repeat(2 ** 20 + 1))).toMatchObject({ status: 413 });
    expect(await cursor("write", { requests: [] })).toMatchObject({ status: 400 });
    expect(await entriesOf("attach 'x' as x")).toMatchObject([
      failure("QUORATE_SQL_REJECTED"),
      end,
    ]);
    expect(await entriesOf("select zeroblob(51000000)")).toMatchObject([
      failure("QUORATE_TOO_LARGE"),
      { type: "error", error: { code: "QUORATE_TOO_LARGE" } },
    ]);
  });

  it("whose client has disconnected commits nothing", async () => {
    const { cursor, stored } = await start();
    const connection = new AbortController();
    const batch = batchOf("begin", "delete from orders", "commit");

    const running = cursor("write", { batch }, { signal: connection.signal });
    connection.abort();
    await running;

    expect(await stored()).toEqual([{ item: "tea" }]);
  });

  it("sends an atomic batch of @tursodatabase/serverless to the leader at once", async () => {
    const { cluster, cursor } = await start();
    const send = vi.spyOn(cluster.follower.router.link, "send");
    const ok = (at: number) => ({ type: "ok", step: at });
    const steps = [
      step("BEGIN IMMEDIATE"),
      step("delete from orders", ok(0)),
      step("COMMIT", ok(1)),
      step("ROLLBACK", { type: "and", conds: [ok(0), { type: "not", cond: ok(2) }] }),
    ];

    await cursor("write", { batch: { steps } });

    expect(send).toHaveBeenCalledTimes(1);
  });
});
