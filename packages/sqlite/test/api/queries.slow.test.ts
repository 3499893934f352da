// `sql`, `execute`, `batch`, `stale` and `transaction`: their values, results, options and errors.

import { constants } from "node:buffer";
import { describe, expect, it } from "vitest";
import type { Database, SqlInput } from "../../src/index.ts";
import {
  expectEverywhere,
  hold,
  roles,
  watch,
  withholdAcknowledgements,
} from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (id integer primary key, a unique)"];
const invalid = { code: "QUORATE_ARGUMENT_INVALID" };

describe("values", () => {
  /** The input, its type in SQLite, and the result if it differs from the input. */
  const cases: [SqlInput, string, unknown?][] = [
    [null, "null"],
    [true, "integer", 1],
    [false, "integer", 0],
    [-0, "integer", 0],
    [5n, "integer", 5],
    [-(2n ** 63n), "integer"],
    [2n ** 63n - 1n, "integer"],
    [2 ** 53, "real"],
    [0.1, "real"],
    [-Infinity, "real"],
    ["", "text"],
    ["'; drop table t; -- 茶🍵", "text"],
    ["\ufeffmark", "text"],
    ["before\0after", "text"],
    ["\ud800", "text", "\ufffd"],
    [new Uint8Array(0), "blob"],
    [Buffer.from([9, 0, 255]).subarray(1), "blob", Uint8Array.of(0, 255)],
    [Float32Array.of(9, 1, 9).subarray(1, 2), "blob", Uint8Array.of(0, 0, 128, 63)],
    [new DataView(Uint8Array.of(9, 1, 9).buffer, 1, 1), "blob", Uint8Array.of(1)],
    [Uint8Array.of(1, 2).buffer, "blob", Uint8Array.of(1, 2)],
  ];

  it.each(roles)("keep their type in a write, a transaction and a read of the %s", async (role) => {
    const cluster = await VirtualCluster.start(["create table t (a)"]);
    const db = cluster[role];

    for (const [input, type, a = input] of cases) {
      const written = db.sql`replace into t (rowid, a) values (1, ${input}) returning a`;
      expect(await cluster.settle(written)).toEqual([{ a }]);
      const inTransaction = db.transaction((tx) => tx.sql`select ${input} as a`);
      expect(await cluster.settle(inTransaction)).toEqual([{ a }]);
      expect(await db.stale.sql`select a, typeof(a) as type from t`).toEqual([{ a, type }]);
    }
  });

  it("are rejected if SQLite cannot store them", async () => {
    const { leader } = await VirtualCluster.start();

    for (const value of [undefined, NaN, 2n ** 63n, new Date(0), {}, []]) {
      const rejection = { ...invalid, message: expect.stringMatching(/values\[1\]`? must be/) };
      await expect(leader.sql`select ${1}, ${value as never}`).rejects.toMatchObject(rejection);
    }
  });

  it("are rejected if they are longer than a string of JavaScript can be", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const text = `cast(zeroblob(${constants.MAX_STRING_LENGTH + 1}) as text)`;

    const calls = Promise.allSettled([
      db.execute(`select ${text}`),
      db.execute(`insert into t values (1, 1) returning ${text}`),
    ]);

    const reason = { code: "SQLITE_TOOBIG", outcome: "none" };
    expect(await cluster.settle(calls)).toMatchObject([{ reason }, { reason }]);
    await expectEverywhere(cluster, "select * from t", []);
  });

  it("are copied when the call begins", async () => {
    const cluster = await VirtualCluster.start();
    const bytes = Uint8Array.of(1);

    const read = cluster.follower.sql`select ${bytes} as a`;
    bytes.fill(2);

    expect(await cluster.settle(read)).toEqual([{ a: Uint8Array.of(1) }]);
  });

  it("may have names, and a column may have any name", async () => {
    const cluster = await VirtualCluster.start(schema);
    const sql = "insert into t values (:id, $a) returning id, a as __proto__";

    const { rows } = await cluster.settle(cluster.follower.execute(sql, { id: 4, $a: "x" }));

    expect(JSON.stringify(rows)).toBe('[{"id":4,"__proto__":"x"}]');
  });
});

describe("execute", () => {
  it("reports only the changes and the rowid of its own statement", async () => {
    const cluster = await VirtualCluster.start(schema);
    const expected: [string, number, number?][] = [
      ["insert into t (a) values ('x'), ('y')", 2, 2],
      ["insert into t (a) values ('z') returning id", 1, 3],
      ["insert or ignore into t (a) values ('z')", 0],
      ["update t set a = a || '!'", 3],
      ["with x as (select 1) update t set a = 1 where id in x", 1],
      ["with x as (select 1) delete from t where id in x returning id", 1],
      ["create index i on t (a)", 0],
      ["select * from t", 0],
      ["-- nothing", 0],
    ];

    for (const [sql, changes, lastInsertRowid] of expected) {
      const executed = await cluster.settle(cluster.follower.execute(sql));
      expect({ sql, ...executed }).toMatchObject({ sql, changes, lastInsertRowid });
    }
  });

  it.each([
    ["selec 1", "SQLITE_ERROR"],
    ["insert into missing values (1)", "SQLITE_ERROR"],
    ["insert into t values (2, 'x')", "SQLITE_CONSTRAINT_UNIQUE"],
    ["insert into t values ('one', 1)", "SQLITE_MISMATCH"],
    ["insert into t values (2, fail())", "SQLITE_ERROR"],
    ["delete from t; select 1", "QUORATE_SQL_REJECTED"],
    ["delete from t\0 where id = 2", "QUORATE_SQL_REJECTED"],
    ["savepoint s", "QUORATE_SQL_REJECTED"],
  ])("of %j rejects with %s, and changes nothing", async (sql, code) => {
    const cluster = await VirtualCluster.start([`${schema[0]}; insert into t values (1, 'x')`], {
      setup: (connection) => connection.function("fail", () => JSON.parse("{")),
    });

    const executed = cluster.settle(cluster.follower.execute(sql));

    await expect(executed).rejects.toMatchObject({ name: "QuorateError", code, outcome: "none" });
    await expectEverywhere(cluster, "select * from t", [{ id: 1, a: "x" }]);
  });

  it("of INSERT OR FAIL keeps the earlier rows, and has the outcome unknown", async () => {
    const cluster = await VirtualCluster.start(schema);

    const failed = cluster.follower.sql`insert or fail into t (a) values (1), (1)`;

    await expect(cluster.settle(failed)).rejects.toMatchObject({ outcome: "unknown" });
    await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
  });

  it("of a write whose rows are too large for the log changes nothing", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { sql } = cluster.leader;

    const large = sql`insert into t (a) values (1) returning zeroblob(17 * 1024 * 1024)`;

    await expect(cluster.settle(large)).rejects.toMatchObject({ code: "QUORATE_TOO_LARGE" });
    await cluster.settle(sql`insert into t (a) values (2)`);
    await expectEverywhere(cluster, "select * from t", [{ id: 1, a: 2 }]);
  });
});

describe("batch", () => {
  it("has a result for each statement, or names the statement that has failed", async () => {
    const cluster = await VirtualCluster.start(schema);
    const add = (a: number) =>
      cluster.follower.batch((sql) => [
        sql`insert into t (a) values (${a})`,
        { sql: "insert into t (a) values (?)", values: [0] },
        sql`select count(*) as n from t`,
      ]);

    const results = await cluster.settle(add(1));

    expect(results).toMatchObject([{ lastInsertRowid: 1 }, { changes: 1 }, { rows: [{ n: 2 }] }]);
    await expect(cluster.settle(add(2))).rejects.toMatchObject({ details: { statementIndex: 1 } });
    await expectEverywhere(cluster, "select count(*) as n from t", [{ n: 2 }]);
    expect(await cluster.settle(cluster.follower.batch(() => []))).toEqual([]);
  });
});

describe("stale", () => {
  it("reads without the network, and rejects a write", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    await cluster.settle(db.sql`insert into t values (1, 'own')`);
    cluster.isolate(db.node.id);

    expect(await db.stale.sql`select a from t`).toEqual([{ a: "own" }]);
    const rejection = { code: "SQLITE_READONLY", hint: expect.stringContaining("stale") };
    await expect(db.stale.sql`delete from t`).rejects.toMatchObject(rejection);
  });
});

describe("transaction", () => {
  it("continues after a failed statement, but not after one that has rolled it back", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { tx, commit } = await hold(cluster, cluster.follower, "insert into t values (1, 1)");
    const run = (sql: string) => cluster.settle(tx.execute(sql));

    await expect(run("insert into t values (1, 1)")).rejects.toThrow("UNIQUE");
    expect(await run("select id from t")).toMatchObject({ rows: [{ id: 1 }] });
    await expect(run("insert or rollback into t values (1, 1)")).rejects.toThrow("UNIQUE");

    const lost = { code: "QUORATE_TRANSACTION_LOST" };
    await expect(run("insert into t values (2, 2)")).rejects.toMatchObject(lost);
    await expect(commit()).rejects.toMatchObject(lost);
    await expect(run("select 1")).rejects.toMatchObject({ code: "QUORATE_CLOSED" });
    await expectEverywhere(cluster, "select * from t", []);
  });

  it("has no effect if its signal aborts before its commit", async () => {
    const cluster = await VirtualCluster.start(schema);
    const controller = new AbortController();

    const ended = cluster.follower.transaction(
      (tx) => tx.sql`insert into t values (1, 1)`.then(() => controller.abort()),
      { signal: controller.signal },
    );

    const aborted = { code: "QUORATE_ABORTED", outcome: "none" };
    await expect(cluster.settle(ended)).rejects.toMatchObject(aborted);
    const next = watch(cluster.leader.sql`insert into t values (2, 2)`);
    await cluster.clock.run(500);
    expect(next.isSettled).toBe(true);
    await expectEverywhere(cluster, "select id from t", [{ id: 2 }]);
  });
});

describe("the options of a call", () => {
  const insert = "insert into t (a) values (random() || ?) returning id";

  it("idempotencyKey runs a write once on all nodes, and belongs to that write", async () => {
    const cluster = await VirtualCluster.start(schema);
    const write = (db: Database, value: string) =>
      cluster.settle(db.execute(insert, [value], { idempotencyKey: "order-1" }));

    const first = await write(cluster.leader, "x");

    expect(await write(cluster.follower, "x")).toEqual(first);
    await expect(write(cluster.follower, "y")).rejects.toThrow("key");
    await expectEverywhere(cluster, "select id from t", [{ id: 1 }]);
  });

  it("idempotencyKey covers a write that begins like a read", async () => {
    const cluster = await VirtualCluster.start(schema);
    const sql = "with one as (select 1) insert into t (a) select * from one";
    const keyed = { idempotencyKey: "order-1" };
    const first = await cluster.settle(cluster.leader.execute(sql, [], keyed));

    // If the retry were tried as a read, it would now fail, and report that it has no effect.
    await cluster.settle(cluster.leader.sql`alter table t rename to renamed`);

    expect(await cluster.settle(cluster.follower.execute(sql, [], keyed))).toEqual(first);
    await expectEverywhere(cluster, "select id from renamed", [{ id: 1 }]);
  });

  it("idempotencyKey is rejected for a write that needs several messages", async () => {
    const cluster = await VirtualCluster.start(schema);

    const write = cluster.follower.execute(insert, ["x".repeat(600_000)], { idempotencyKey: "k" });

    await expect(cluster.settle(write)).rejects.toMatchObject({ code: "QUORATE_TOO_LARGE" });
    await expectEverywhere(cluster, "select id from t", []);
  });

  it.each(roles)("an aborted signal keeps a call of the %s from running", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster[role];
    const options = { signal: AbortSignal.abort() };

    const calls = Promise.allSettled([
      db.execute(insert, ["x"], options),
      db.execute("select 1", [], options),
      db.stale.execute("select 1", [], options),
      db.batch((sql) => [sql`insert into t values (1, 1)`], options),
      db.transaction((tx) => tx.execute(insert, ["x"]), options),
      db.migrate([...schema, "insert into t values (1, 1)"], options),
      db.backup("never.db", options),
    ]);

    const reason = { code: "QUORATE_ABORTED", outcome: "none" };
    expect(await cluster.settle(calls)).toMatchObject(
      Array.from({ length: 7 }, () => ({ reason })),
    );
    await expectEverywhere(cluster, "select id from t", []);
  });

  it("timeoutMs ends a write that cannot commit with the outcome unknown", async () => {
    const cluster = await VirtualCluster.start(schema, { timeoutMs: 70 });
    withholdAcknowledgements(cluster);
    const startMs = cluster.clock.now();

    const write = cluster.settle(cluster.follower.execute(insert, ["x"]));

    await expect(write).rejects.toMatchObject({
      code: "QUORATE_PROPOSAL_TIMEOUT",
      outcome: "unknown",
    });
    expect(cluster.clock.now() - startMs).toBe(70);
  });
});

describe("a call", () => {
  it("with a wrong argument rejects with a coded error", async () => {
    const { leader: db } = await VirtualCluster.start();
    const wrong = (value: unknown) => value as never;

    const calls = [
      db.sql(wrong("select 1")),
      db.sql(wrong(["select 1"])),
      db.execute(wrong(undefined)),
      db.execute("select ?", wrong("text")),
      db.execute("select 1", [], wrong({ timeout: 1 })),
      db.stale.execute("select 1", wrong(null)),
      db.batch(wrong([])),
      db.batch(wrong(async () => [])),
      db.batch(() => [wrong("select 1")]),
      db.transaction(wrong(undefined)),
      db.transaction(() => {}, wrong({ idempotencyKey: "k" })),
      db.migrate(wrong("create table t (a)")),
      db.backup(""),
    ];

    expect(await Promise.allSettled(calls)).toMatchObject(calls.map(() => ({ reason: invalid })));
  });

  it.each(roles)("of a closed %s rejects, and so does its open transaction", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster[role];
    const held = await hold(cluster, db, "insert into t values (1, 1)");
    await cluster.crash(db.node.id);

    const calls = [
      db.sql`select 1`,
      db.sql`delete from t`,
      db.stale.sql`select 1`,
      db.batch((sql) => [sql`delete from t`]),
      db.transaction((tx) => tx.sql`select 1`),
      db.migrate(schema),
      db.backup("never.db"),
      held.commit(),
    ];

    const reason = { code: "QUORATE_CLOSED", outcome: "none" };
    expect(await Promise.allSettled(calls)).toMatchObject(calls.map(() => ({ reason })));
    await db.close();
    await expectEverywhere(cluster, "select id from t", []);
  });
});
