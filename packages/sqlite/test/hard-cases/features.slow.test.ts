// The features of SQLite that break the replication of statements or of changesets.

import { DatabaseSync } from "node:sqlite";
import { describe, expect, it } from "vitest";
import { expectEqualFiles } from "../support/equal-files.ts";
import { insertBlobs } from "../support/plain-sqlite.ts";
import { expectEverywhere, roles, smallLimits } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

/** The last statement of each case reads. */
const repeatable: Record<string, readonly string[]> = {
  "a table without a primary key": [
    "create table t (a, b)",
    "insert into t values (1, null), (1, null), (2, 2)",
    "delete from t where rowid = 1",
    "select rowid, * from t",
  ],
  "NULL in a key, and the rowids behind it": [
    "create table t (k text primary key, v)",
    "insert into t values (null, 1), ('z', 2), (null, 3), ('a', 4)",
    "select rowid, * from t order by rowid",
  ],
  AUTOINCREMENT: [
    "create table t (id integer primary key autoincrement)",
    "insert into t values (null), (null), (null)",
    "delete from t where id > 1",
    "insert into t values (null) returning id",
    "select * from t, sqlite_sequence",
  ],
  triggers: [
    "create table t (a)",
    "create table audit (id)",
    "create trigger g after insert on t begin insert into audit values (last_insert_rowid()); end",
    "insert into t values (7), (8)",
    "select * from audit",
  ],
  cascades: [
    "create table p (id integer primary key)",
    "create table c (p references p on delete cascade on update cascade)",
    "insert into p values (1), (2)",
    "insert into c values (1), (2)",
    "delete from p where id = 1",
    "update p set id = 9",
    "select * from c",
  ],
  "generated columns and RETURNING": [
    "create table t (a, b as (a * 2) stored, c as (b + 1))",
    "insert into t values (1), (2) returning *",
    "update t set a = a + 1 returning c",
    "delete from t where a = 2 returning b",
    "select * from t",
  ],
  "changes of the schema between writes": [
    "create table t as select 1 as a",
    "select * from t",
    "alter table t add b default 'x'",
    "insert into t (a) values (2) returning *",
    "alter table t rename a to c",
    "insert into t (b) values (2) returning *",
    "select * from t",
  ],
  FTS5: [
    "create virtual table t using fts5 (body)",
    "insert into t values ('green tea'), ('black tea'), ('coffee')",
    "insert into t (t) values ('optimize')",
    "select highlight(t, 0, '[', ']') as hit from t where t match 'tea' order by rank",
  ],
  "R-tree": [
    "create virtual table t using rtree (id, low, high)",
    "insert into t values (1, 0, 10), (2, 20, 30)",
    "select id from t where low <= 25 and high >= 25",
  ],
  user_version: ["pragma user_version = 7", "pragma user_version"],
  ANALYZE: [
    "create table t (a unique)",
    "insert into t values (1), (2)",
    "analyze",
    "select * from sqlite_stat1",
  ],
  VACUUM: [
    "create table t (a)",
    insertBlobs("t", { count: 100, sizeBytes: 3000 }),
    "delete from t where rowid > 3",
    "vacuum",
    "select count(*), page_count, freelist_count from t, pragma_page_count, pragma_freelist_count",
  ],
};

const unrepeatable: Record<string, readonly string[]> = {
  "random()": ["create table t (a)", "insert into t values (random()), (hex(randomblob(9)))"],
  "'now'": ["create table t (a)", "insert into t values (unixepoch('now', 'subsec'))"],
  defaults: [
    "create table t (a default (random()), b default current_timestamp)",
    "insert into t default values",
  ],
  "CREATE TABLE AS with random()": ["create table t as select random() as a"],
  "the row after the largest rowid": [
    "create table t (id integer primary key)",
    "insert into t values (9223372036854775807), (null)",
  ],
  "an application function": ["create table t (a)", "insert into t values (next()), (next())"],
};

describe("random(), 'now', defaults, application functions and the other features", () => {
  it.each(Object.entries(repeatable))("%s: as in plain SQLite", async (_name, statements) => {
    const cluster = await VirtualCluster.start([], { limits: smallLimits });
    using plain = new DatabaseSync(":memory:");

    for (const sql of statements) {
      const { rows } = await cluster.settle(cluster.follower.execute(sql));
      expect({ sql, rows }).toEqual({ sql, rows: plain.prepare(sql).all() });
    }

    await expectEqualFiles(cluster);
  });

  it.each(Object.entries(unrepeatable))("%s: equal on all nodes", async (_name, statements) => {
    let calls = 0;
    const setup = (connection: DatabaseSync) => connection.function("next", () => (calls += 1));
    const cluster = await VirtualCluster.start([], { setup });

    for (const sql of statements) await cluster.settle(cluster.follower.execute(sql));

    const rows = await cluster.leader.stale.sql`select * from t`;
    expect(rows).not.toEqual([]);
    await expectEverywhere(cluster, "select * from t", rows);
    await expectEqualFiles(cluster);
  });

  it.each(roles)("DDL with DML in one batch at the %s is atomic", async (role) => {
    const cluster = await VirtualCluster.start();
    const create = (value: number | null) =>
      cluster[role].batch((sql) => [
        sql`create table t (a not null)`,
        sql`insert into t values (${value})`,
      ]);

    await expect(cluster.settle(create(null))).rejects.toThrow("NOT NULL");
    await cluster.settle(create(1));

    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });

  it.each(["analyze", "pragma optimize = 0x10002"])(
    "%s changes the plans of reads",
    async (sql) => {
      const cluster = await VirtualCluster.start([
        `create table t (a, b); create index by_a on t (a); create index by_b on t (b);
       insert into t values (1, 0), (2, 0), (3, 0), (4, 0); analyze; delete from t`,
      ]);
      const db = cluster.follower;
      const plan = "explain query plan select * from t where a = 0 and b = 0";
      const using = (index: string) => ({ rows: [{ detail: expect.stringContaining(index) }] });
      expect(await db.stale.execute(plan)).toMatchObject(using("by_a"));
      const values = JSON.stringify(Array.from({ length: 500 }, (_, at) => at));
      await cluster.settle(db.sql`insert into t select 0, value from json_each(${values})`);

      await cluster.settle(db.execute(sql));

      expect(await db.stale.execute(plan)).toMatchObject(using("by_b"));
      await expectEverywhere(cluster, "select name from sqlite_schema where type = 'view'", []);
    },
  );

  it("INSERT OR ROLLBACK and a deferred foreign key fail only their own call", async () => {
    const cluster = await VirtualCluster.start([
      "create table t (id integer primary key, p references t deferrable initially deferred)",
    ]);
    const { sql } = cluster.leader;

    const settled = await cluster.settle(
      Promise.allSettled([
        sql`insert into t values (1, null)`,
        sql`insert or rollback into t values (1, null)`,
        sql`insert into t values (2, 99)`,
        sql`insert into t values (3, 1)`,
      ]),
    );

    expect(settled).toMatchObject([
      { status: "fulfilled" },
      { reason: { code: "SQLITE_CONSTRAINT_PRIMARYKEY", outcome: "none" } },
      { reason: { code: "SQLITE_CONSTRAINT_FOREIGNKEY", outcome: "none" } },
      { status: "fulfilled" },
    ]);
    await expectEverywhere(cluster, "select id from t", [{ id: 1 }, { id: 3 }]);
  });
});
