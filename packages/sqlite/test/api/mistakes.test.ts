// The usual mistakes of a new user: none may lose data silently, and each error names its remedy.

import { describe, expect, it } from "vitest";
import type { SqlArguments, Transaction } from "../../src/index.ts";
import { sqliteFile } from "../support/plain-sqlite.ts";
import { expectEverywhere } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a unique)"];
const code = "QUORATE_ARGUMENT_INVALID";

describe("the values of a statement", () => {
  it("are rejected if a parameter has none", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const cases: [string, SqlArguments, RegExp][] = [
      ["insert into t values (?)", [], /1 parameter .* 0 values$/],
      ["insert into t values (?2)", [1], /2 parameters .* 1 value$/],
      ["insert into t values (:a), (:b)", { a: 1 }, /missing value .*":b"/],
      ["insert into t values (:a), (?)", [1], /missing value .*":a"/],
      ["insert into t values (:a), (?)", { a: 1 }, /missing value .*"\?"/],
      ["insert into t values (:a), (':b')", { a: 1, b: 2 }, /no parameter named "b"/],
    ];

    for (const [sql, values, pattern] of cases) {
      const calls = Promise.allSettled([
        db.execute(sql, values),
        db.transaction((tx) => tx.execute(sql, values)),
        db.batch(() => [{ sql: "select 1" }, { sql, values }]),
      ]);
      const reason = { code, message: expect.stringMatching(pattern), outcome: "none" };
      const inBatch = { ...reason, details: { statementIndex: 1 } };
      expect(await cluster.settle(calls)).toMatchObject([
        { reason },
        { reason },
        { reason: inBatch },
      ]);
    }
    await expectEverywhere(cluster, "select * from t", []);
  });

  it("are counted as SQLite counts them", async () => {
    const { leader: db } = await VirtualCluster.start();
    const cases: [string, SqlArguments][] = [
      ["select ?2 + ?2 - ? as n", [0, 2, 1]],
      ["select :a + :a + @B as n", { a: 1, "@B": 1 }],
      ["select ? as n, 'it''s ? :a' as \"?\", 1 as [:b], 2 as `@c`, 3 as d$e /* ? */ -- ?", [3]],
    ];

    for (const [sql, values] of cases) {
      expect(await db.stale.execute(sql, values)).toMatchObject({ rows: [{ n: 3 }] });
    }
  });

  it("are rejected inside quotes, with the remedy", async () => {
    const { leader: db } = await VirtualCluster.start(schema);

    const read = db.stale.sql`select * from t where a like '%${"tea"}%'`;

    await expect(read).rejects.toMatchObject({ code, hint: expect.stringContaining("quotes") });
  });
});

describe("a statement without await", () => {
  it.each([
    [1, "SQLITE_CONSTRAINT_UNIQUE"],
    [NaN, code],
  ])("with the value %d rolls its transaction back with %s", async (value, expected) => {
    const cluster = await VirtualCluster.start(schema);

    const ended = cluster.follower.transaction(async (tx) => {
      void tx.sql`insert into t values (1)`;
      void tx.sql`insert into t values (${value})`;
    });

    await expect(cluster.settle(ended)).rejects.toMatchObject({ code: expected, outcome: "none" });
    await expectEverywhere(cluster, "select * from t", []);
  });

  it("rolls its transaction back even if it fails before the callback ends", async () => {
    const cluster = await VirtualCluster.start(schema);

    const ended = cluster.follower.transaction(async (tx) => {
      void tx.sql`insert into t values (1), (1)`;
      await tx.sql`insert into t values (2)`;
    });

    await expect(cluster.settle(ended)).rejects.toMatchObject({ code: "SQLITE_CONSTRAINT_UNIQUE" });
    await expectEverywhere(cluster, "select * from t", []);
  });

  it("lets its transaction commit if the callback catches the error later", async () => {
    const cluster = await VirtualCluster.start(schema);

    const ended = cluster.follower.transaction(async (tx) => {
      const failed = tx.sql`insert into t values (1), (1)`;
      await tx.sql`insert into t values (2)`;
      await failed.catch(() => {});
    });

    await cluster.settle(ended);
    await expectEverywhere(cluster, "select * from t", [{ a: 2 }]);
  });

  it("is committed if it succeeds", async () => {
    const cluster = await VirtualCluster.start(schema);
    const insert = (tx: Transaction) => void tx.sql`insert into t values (1)`;

    await cluster.settle(cluster.follower.transaction(insert));

    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });
});

describe("the error", () => {
  it("of a usual slip names its remedy", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const slips = {
      "sql.join": db.sql`select * from t where a in (${[1, 2] as never})`,
      "sql.identifier": db.sql`select * from ${"t"}`,
      "third argument": db.execute("select 1", { timeoutMs: 100 }),
      pragma_list: db.execute("PRAGMA foriegn_keys=ON"),
      "`setup`": db.execute("PRAGMA Secure_Delete=ON"),
    };

    const ends = await cluster.settle(Promise.allSettled(Object.values(slips)));

    const hints = Object.keys(slips).map((remedy) => expect.stringContaining(remedy));
    expect(ends).toMatchObject(hints.map((hint) => ({ reason: { hint } })));
    const named = db.stale.execute("select :timeoutMs as n", { timeoutMs: 100 });
    expect(await cluster.settle(named)).toMatchObject({ rows: [{ n: 100 }] });
  });

  it("of a promise in a batch has the outcome unknown, because its write runs", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;

    const begun = db.sql`insert into t values (1)`;
    const batch = db.batch(() => [begun as never]);

    const message = expect.stringContaining("promise");
    await expect(batch).rejects.toMatchObject({ code, message, outcome: "unknown" });
    await cluster.clock.run(1000);
    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });

  it("of migrate names its step, and the remedy for an imported table", async () => {
    const cluster = await VirtualCluster.start([], { from: sqliteFile("create table t (a)") });

    const migrated = cluster.follower.migrate(["create table u (a)", ...schema]);

    await expect(cluster.settle(migrated)).rejects.toMatchObject({
      code: "SQLITE_ERROR",
      message: expect.stringContaining("step 2: table t already exists"),
      hint: expect.stringContaining("if not exists"),
      details: { step: 2 },
    });
  });

  it("of a call after close names that cause", async () => {
    const cluster = await VirtualCluster.start();
    const db = cluster.follower;
    await cluster.crash(db.node.id);

    const hint = expect.stringContaining("before `close()`");
    await expect(db.sql`select 1`).rejects.toMatchObject({ hint });
  });
});
