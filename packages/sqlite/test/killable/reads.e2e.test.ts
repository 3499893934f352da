// Reads with a limit of their caller, which run in real processes beside a real node.

import { readdirSync } from "node:fs";
import type { DatabaseSync } from "node:sqlite";
import { fieldsOf } from "@quorate/contracts/internal";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { HranaService } from "../support/hrana-service.ts";
import { announced, announcing, endless, numbers, opened, patient } from "./real-node.ts";

vi.setConfig({ testTimeout: 120_000 });

test("an endless read ends at its timeout, and the node serves other calls meanwhile", async () => {
  const { db, processes } = await opened();
  const reading = db.execute(endless, [], { timeoutMs: 200 });
  const failure = { code: "QUORATE_READ_TIMEOUT", outcome: "none", retryable: false };
  await Promise.all([expect(reading).rejects.toMatchObject(failure), db.sql`delete from notes`]);
  await vi.waitFor(() => expect(processes[0]?.signalCode).toBe("SIGKILL"), 60_000);
  expect((await db.stale.execute("select * from notes", [], patient)).rows).toEqual([]);
});

test("a signal alone doesn't move a read into a child process", async () => {
  const { db, processes } = await opened();
  const { signal } = new AbortController();
  await db.execute("select 1", [], { signal });
  await db.stale.execute("select 1", [], { signal, timeoutMs: Infinity });
  await db.batch(() => [{ sql: "select 1" }], { signal });
  expect(processes).toEqual([]);
});

test("a signal ends a timed read, and so does close, which leaves no process or file", async () => {
  const { setup, began } = announcing();
  const { db, processes } = await opened({ setup });
  const caller = new AbortController();
  const options = { ...patient, signal: caller.signal };
  const aborted = db.execute(announced, [], options).catch((error) => error);
  await began();
  const closed = db.batch(() => [{ sql: announced }], patient).catch((error) => error);
  await began();
  caller.abort();
  expect(await aborted).toMatchObject({ code: "QUORATE_ABORTED", outcome: "none" });
  await db.close();
  expect(await closed).toMatchObject({ code: "QUORATE_CLOSED", outcome: "none" });
  expect(new Set(processes.map(({ signalCode }) => signalCode))).toEqual(new Set(["SIGKILL"]));
  expect(readdirSync(db.engine.directory).join()).not.toContain("scratch");
});

test("a process sees every commit across checkpoints and schemas, and no open write", async () => {
  const { db, processes, incidents } = await opened({ pageLimits: { checkpointFrames: 16 } });
  const query =
    "select *, (select sum(length(body)) from notes) from notes order by id desc limit 2";
  const expectSame = async () =>
    expect(await db.execute(query, [], patient)).toEqual(await db.execute(query));
  for (let round = 1; round <= 40; round += 1) {
    await db.sql`insert into notes (body) values (randomblob(${round * 500}))`;
    if (round % 9 === 0) await db.execute(`alter table notes add column c${round} default 1`);
    if (round === 30) await db.sql`delete from notes where id % 2 = 0`;
    if (round === 31) await db.sql`vacuum`;
    await expectSame();
  }
  await db.transaction(async (tx) => {
    // The row exceeds the cache of the connection, so SQLite writes its pages to the WAL.
    await tx.sql`insert into notes (body) values (zeroblob(20000000))`;
    const { rows } = await db.execute("select max(length(body)) as n from notes", [], patient);
    expect(rows).toEqual([{ n: 20_000 }]);
    await tx.sql`delete from notes where length(body) > 20000`;
  });
  expect(processes.length).toBeGreaterThan(0);
  expect(incidents).toEqual([]);
});

test("a read begins again if a checkpoint changes the file under it", async () => {
  let onCall = (): void => {};
  const setup = (connection: DatabaseSync) => connection.function("pause", () => (onCall(), 1));
  const { db, processes } = await opened({ setup });
  await db.migrate(["create table notes (id integer primary key, body)", "create table t (n)"]);
  await db.batch((sql) => [sql`update notes set body = 1`, sql`insert into t values (1)`]);
  await db.node.raft.takeSnapshot();
  const paused = Promise.withResolvers<void>();
  onCall = () => {
    onCall = () => {};
    processes[0]?.kill("SIGSTOP");
    paused.resolve();
  };
  const reading = db.batch(
    (sql) => [sql`select body as n from notes`, sql`select pause()`, sql`select n from t`],
    patient,
  );
  await paused.promise;
  await db.batch((sql) => [sql`update notes set body = 2`, sql`update t set n = 2`]);
  await db.node.raft.takeSnapshot();
  processes[0]?.kill("SIGCONT");
  expect(await reading).toMatchObject([{ rows: [{ n: 2 }] }, {}, { rows: [{ n: 2 }] }]);
});

test("values, errors, pragmas and functions are those of an ordinary read", async () => {
  const setup = (connection: DatabaseSync) => {
    connection.exec("pragma case_sensitive_like = on");
    connection.function("upper", { deterministic: true }, (value) => `own ${String(value)}`);
    connection.function("kinds", { varargs: true, useBigIntArguments: true }, (...values) =>
      values.map((value) => typeof value).join(),
    );
    connection.function("wrong", (kind) => Object([Promise.resolve(), () => {}][Number(kind)]));
    connection.function("fail", () => {
      throw new RangeError("own error");
    });
    connection.aggregate<string>("joined", {
      start: "",
      step: (all, value) => all + String(value),
      inverse: (all, _value) => all.slice(1),
      result: (all) => `<${all}>`,
    });
  };
  const { db, processes, incidents } = await opened({ setup });
  const resultOf = (sql: string, options?: typeof patient) =>
    db
      .batch(
        () => [{ sql: "select ?, ?", values: [2n ** 62n, Buffer.from("a")] }, { sql }],
        options,
      )
      .catch((error) => ({ ...fieldsOf(error), cause: [error.cause?.message, error.cause?.code] }));
  for (const sql of [
    "select 9223372036854775807, -0.0, 1e999, 1.0, 'a' || char(0) || '😀', x'00ff', x'', null",
    "select 'a' like 'A', upper('a'), kinds(1, 1.5, 'a', x'00', null)",
    "select joined(value) over (rows 1 preceding) from json_each('[1, 2, 3]')",
    "select joined(value) from json_each('[1, 2, 3]') group by value % 2",
    "select zeroblob(300000)",
    "select upper(1, 2)",
    "select wrong(0)",
    "select wrong(1)",
    "select fail()",
    "select * from missing",
    "select fts3_tokenizer('simple')",
  ]) {
    expect([sql, await resultOf(sql, patient)]).toEqual([sql, await resultOf(sql)]);
  }
  const { rows } = await db.execute<{ b: Uint8Array }>("select x'0102' as b", [], patient);
  expect(rows[0]?.b.buffer.byteLength).toBe(2);
  const write = "with t as (select 1) delete from notes";
  expect(await db.execute(write, [], patient)).toMatchObject({ changes: 1 });
  const calling = db.execute(`${numbers} select max(upper(i)) from n`, [], { timeoutMs: 200 });
  await expect(calling).rejects.toMatchObject({ code: "QUORATE_READ_TIMEOUT" });
  expect(processes.length).toBeGreaterThan(0);
  expect(incidents).toEqual([]);
});

test("a remote read ends when its client disconnects, even in a transaction", async () => {
  const { setup, began } = announcing();
  const { db } = await opened({ setup, timeoutMs: 100_000 });
  const service = await HranaService.start(db);
  for (const [role, statements] of [
    ["read", [announced]],
    ["write", [announced]],
    ["write", ["begin", "savepoint a", announced]],
    ["read", [`begin; ${announced}; release`]],
  ] as const) {
    const client = new AbortController();
    const requests = statements.map((sql) => {
      return sql.includes(";") ? { type: "sequence", sql } : { type: "execute", stmt: { sql } };
    });
    const replying = service.post(role, { requests }, { signal: client.signal });
    await began();
    client.abort();
    expect(JSON.stringify(await replying)).toContain("QUORATE_ABORTED");
  }
});

test("a remote transaction keeps its version until a checkpoint ends it", async () => {
  const { db, incidents } = await opened();
  const client = (await HranaService.start(db)).client("read");
  const tx = await client.transaction("read");
  const count = "select count(*) as n, * from notes";
  const before = (await tx.execute(count)).rows;
  await db.sql`insert into notes (body) values ('second')`;
  expect((await client.execute(count)).rows).toMatchObject([{ n: 2 }]);
  expect((await tx.execute(count)).rows).toEqual(before);
  await db.sql`alter table notes add column author`;
  expect((await client.execute(count)).columns).toContain("author");
  expect((await tx.execute(count)).rows).toEqual(before);
  await db.node.raft.takeSnapshot();
  await expect(tx.execute(count)).rejects.toThrow("checkpoint or repair");
  expect(incidents).toEqual([]);
});

test("a setup that no process can repeat keeps reads in the thread, with an incident", async () => {
  const { db, processes, incidents } = await opened({
    setup(connection) {
      const answer = connection.prepare("select 42 as n");
      connection.function("answer", () => answer.get()?.["n"] ?? null);
    },
  });
  for (const _ of [1, 2]) {
    expect((await db.execute("select answer() as n", [], patient)).rows).toEqual([{ n: 42 }]);
  }
  expect([processes, incidents]).toEqual([[], [expect.stringContaining("connection.prepare")]]);
});

test("a node that cannot start a process reads in its thread, with an incident", async () => {
  const { db, incidents } = await opened();
  const { execPath } = process;
  onTestFinished(() => void (process.execPath = execPath));
  process.execPath = `${temporaryDirectory()}/missing`;
  expect((await db.execute("select 1 as n", [], patient)).rows).toEqual([{ n: 1 }]);
  expect(incidents).toEqual([expect.stringContaining("ENOENT")]);
});

test("reads without a limit of their own start no process", async () => {
  const { db, processes } = await opened({ timeoutMs: 100_000 });
  await db.migrate([], patient);
  await db.execute("select 1", [], { timeoutMs: Infinity });
  await db.stale.sql`select 1`;
  expect(processes).toEqual([]);
});
