// The SQL of the cluster page, which runs in a process of its own beside a real member.

import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { serve, type ServeOptions } from "@quorate/server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { openDatabase } from "../../src/index.ts";

vi.setConfig({ testTimeout: 120_000 });

async function served(options: ServeOptions = {}) {
  const data = temporaryDirectory();
  const db = await openDatabase({ data });
  const service = await serve(db.node, { access: "open", ...options });
  onTestFinished(() => service.close());
  await db.migrate(["create table notes (id integer primary key, body)"]);
  await db.sql`insert into notes (body) values ('first')`;
  const send = async (path: string, init: RequestInit = {}) => {
    const response = await service.handle(new Request(`http://localhost${path}`, init));
    return { ...Object(await response.json()), status: response.status };
  };
  const headers = { "content-type": "application/json" };
  const run = (sql: string) =>
    send("/v1/data/sql", { method: "POST", headers, body: JSON.stringify({ sql }) });
  return { db, data, send, run };
}

const endless = "with recursive n(i) as (select 1 union all select i + 1 from n)";

test("a query sees the file and the committed WAL, and leaves the node as it was", async () => {
  const { db, data, send, run } = await served();
  await db.node.raft.takeSnapshot();
  await db.sql`insert into notes (body) values (9223372036854775807), (x'0aff'), (null)`;
  const files = readdirSync(data, { recursive: true });
  const { database } = await send("/v1/status");
  expect(await run("select body from notes")).toEqual({
    status: 200,
    columns: ["body"],
    rows: [["first"], ["9223372036854775807"], ["x'0aff'"], [null]],
    hasMore: false,
  });
  expect(await send("/v1/status")).toMatchObject({ database, transport: "none" });
  expect(readdirSync(data, { recursive: true })).toEqual(files);
  expect(await send("/v1/data")).toMatchObject({ hasDatabase: true });
  expect((await send("/v1/status/usage")).disk.dataBytes).toBeGreaterThan(0);
});

test("a query does not see the writes of an open transaction", async () => {
  const { db, run } = await served();
  let result: unknown;
  const writing = db.transaction(async (tx) => {
    // The row exceeds the cache of the connection, so SQLite writes its pages to the WAL.
    await tx.sql`insert into notes (body) values (zeroblob(20000000))`;
    result = await run("select count(*) from notes");
    throw new Error("rolled back");
  });
  await expect(writing).rejects.toThrow("rolled back");
  expect(result).toMatchObject({ rows: [["1"]] });
});

test("a query is retried if a checkpoint begins while its process runs", async () => {
  const { db, run } = await served();
  await db.node.raft.takeSnapshot();
  const started = Promise.withResolvers<ChildProcess>();
  const onProcess = vi.fn<(message: unknown) => void>((message) =>
    started.resolve(Object(message).process),
  );
  subscribe("child_process", onProcess);
  onTestFinished(() => void unsubscribe("child_process", onProcess));

  const running = run("select count(*) from notes");
  const child = await started.promise;
  child.kill("SIGSTOP");
  await db.sql`insert into notes (body) values ('second')`;
  await db.node.raft.takeSnapshot();
  child.kill("SIGCONT");
  expect(await running).toMatchObject({ rows: [["2"]] });
  expect(onProcess).toHaveBeenCalledTimes(2);
});

test("a result has at most 200 rows, and a cell at most 500 characters", async () => {
  const { run } = await served();
  const result = await run(`${endless} select i, zeroblob(100000) from n`);
  expect(result).toMatchObject({ rows: { length: 200 }, hasMore: true });
  expect(result.rows[0]).toEqual(["1", `x'${"0".repeat(498)}…`]);
});

test("a query that computes or grows without end is stopped, and writes continue", async () => {
  const { db, run } = await served();
  const computing = run(`${endless} select count(*) from n`);
  const [first, second] = await Promise.all([computing, run("select 1")]);
  expect(first.detail).toContain("more than 1000 ms");
  expect(second).toMatchObject({ status: 503, code: "QUORATE_BUSY" });
  const growing = await run(`${endless} select zeroblob(9000000) || i from n order by 1`);
  expect(growing).toMatchObject({ status: 422, detail: expect.stringContaining("256 MiB") });
  expect(await run("select randomblob(1000000000)")).toMatchObject({ code: "SQLITE_TOOBIG" });
  expect(await db.sql`insert into notes (body) values ('later') returning id`).toEqual([{ id: 2 }]);
});

test("only a single statement that reads may run", async () => {
  const { db, data, run } = await served();
  const target = join(data, "copy.sqlite");
  for (const sql of [
    "delete from notes returning id",
    `attach '${target}' as other`,
    `vacuum into '${target}'`,
    "pragma wal_checkpoint",
    "pragma user_version = 0",
    "create temp table x (a)",
    "select fts3_tokenizer('simple')",
    "select 1; delete from notes",
  ]) {
    expect({ sql, ...(await run(sql)) }).toMatchObject({
      status: 422,
      code: "QUORATE_SQL_REJECTED",
    });
  }
  expect(existsSync(target)).toBe(false);
  expect(await db.sql`select body from notes`).toEqual([{ body: "first" }]);
  expect((await run("select * from missing")).detail).toContain("no such table: missing");
});

test("virtual tables can be read", async () => {
  const { db, run } = await served();
  await db.sql`create virtual table words using fts5(body)`;
  await db.sql`insert into words values ('green tea')`;
  const sql = `select body from words('tea') union all select value from json_each('[1]')
    union all select name from pragma_table_info('notes')`;
  expect(await run(sql)).toMatchObject({ rows: [["green tea"], ["1"], ["id"], ["body"]] });
});

test("an R-tree and a full-text index can be read, but not changed", async () => {
  const { db, run } = await served();
  await db.sql`create virtual table spans using rtree(id, low, high, +label)`;
  await db.sql`insert into spans values (1, 2, 3, 'tea')`;
  await db.sql`create virtual table words using fts5(body)`;
  expect(await run("select label from spans where low < 5")).toMatchObject({ rows: [["tea"]] });
  for (const sql of [
    "insert into spans values (2, 2, 3, 'milk') returning id",
    "delete from spans_node returning nodeno",
    "insert into words(words) values ('rebuild')",
  ]) {
    expect({ sql, ...(await run(sql)) }).toMatchObject({ status: 422 });
  }
  expect(await db.sql`select id from spans`).toEqual([{ id: 1 }]);
});

test.each(["admin", "query"])("authorize can reject the action %s", async (rejected) => {
  const { run } = await served({ authorize: { allow: ({ type }) => type !== rejected } });
  expect(await run("select 1")).toMatchObject({ status: 403, code: "QUORATE_FORBIDDEN" });
});
