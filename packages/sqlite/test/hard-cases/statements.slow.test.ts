// Where a statement runs, the statements that may run nowhere, and the rebuild of a table.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { expectEverywhere, roles } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const rejection = (reason: string) => ({
  code: "QUORATE_SQL_REJECTED",
  outcome: "none",
  message: expect.stringContaining(reason),
});

describe("Table rebuild in a migration", () => {
  const schema = `
    create table parents (id integer primary key);
    create table children (parent references parents on delete cascade);
    insert into parents values (1), (2);
    insert into children values (1), (2)`;
  /** As drizzle-kit writes it. */
  const rebuild = [
    "PRAGMA foreign_keys=OFF",
    "create table __new (id integer primary key, name text)",
    "insert into __new (id) select id from parents",
    "drop table parents",
    "alter table __new rename to parents",
    "PRAGMA foreign_keys=ON",
  ];

  it.each(["db", "libsql"])("with migrate of %s keeps the child rows", async (client) => {
    const cluster = await VirtualCluster.start([schema]);
    const db = cluster.follower;

    await cluster.settle<unknown>(
      client === "db" ? db.migrate([schema, rebuild.join(";")]) : libsql(db).migrate(rebuild),
    );

    await expectEverywhere(cluster, "select * from children", [{ parent: 1 }, { parent: 2 }]);
    await cluster.settle(db.sql`delete from parents where id = 1`);
    await expectEverywhere(cluster, "select * from children", [{ parent: 2 }]);
  });

  it("is rolled back if it leaves an orphan, and foreign keys are on again", async () => {
    const cluster = await VirtualCluster.start([schema]);
    const db = cluster.follower;

    const migrated = db.migrate([schema, `${rebuild.join(";")}; delete from parents`]);

    const violation = { code: "SQLITE_CONSTRAINT_FOREIGNKEY", outcome: "none" };
    await expect(cluster.settle(migrated)).rejects.toMatchObject(violation);
    await expectEverywhere(cluster, "select * from parents", [{ id: 1 }, { id: 2 }]);
    const orphan = db.sql`insert into children values (3)`;
    await expect(cluster.settle(orphan)).rejects.toMatchObject(violation);
  });

  it("is rejected as a plain batch, which would delete the child rows", async () => {
    const cluster = await VirtualCluster.start([schema]);

    const batch = cluster.follower.batch(() => rebuild.map((sql) => ({ sql })));

    await expect(cluster.settle(batch)).rejects.toMatchObject(rejection("delete its child rows"));
  });
});

describe("Connection state", () => {
  const schema = ["create table t (a)"];

  it.each([
    ["attach ':memory:' as other", "ATTACH"],
    ["explain pragma query_only = off", "query_only"],
    ["pragma writable_schema = on", "writable_schema"],
    ["pragma recursive_triggers = on", "one connection"],
    ["pragma max_page_count = 9", "one connection"],
    ["create temp table x (a)", "can't outlive"],
    ["create table temp.x (a)", "can't outlive"],
    ["create temp view x as select 1", "can't outlive"],
    ["create temp trigger x after insert on t begin delete from t; end", "can't outlive"],
    ["begin", "share a connection"],
    ["commit", "share a connection"],
  ])("%s is rejected alone, in a batch and in a transaction", async (sql, reason) => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const insert = "insert into t values (1)";

    const calls = Promise.allSettled([
      db.execute(sql),
      db.batch(() => [{ sql: insert }, { sql }]),
      db.transaction((tx) => tx.execute(insert).then(() => tx.execute(sql))),
    ]);

    expect(await cluster.settle(calls)).toMatchObject(
      [1, 2, 3].map(() => ({ reason: rejection(reason) })),
    );
    await cluster.settle(db.sql`insert into t values (2)`);
    await expectEverywhere(cluster, "select * from t", [{ a: 2 }]);
  });

  it("a temporary table may live within one transaction", async () => {
    const cluster = await VirtualCluster.start(schema);

    await cluster.settle(
      cluster.follower.batch((sql) => [
        sql`create temp table x as select 1`,
        sql`insert into t select * from x`,
        sql`drop table x`,
      ]),
    );

    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });

  it("no statement can write another file, or load native code", async () => {
    const cluster = await VirtualCluster.start(schema, { setup: () => {} });
    const path = join(temporaryDirectory(), "copy.db");
    const { sql } = cluster.leader;

    await expect(cluster.settle(sql`vacuum into ${path}`)).rejects.toMatchObject(
      rejection("VACUUM INTO"),
    );
    await expect(cluster.settle(sql`select load_extension('x')`)).rejects.toThrow("not authorized");

    expect(existsSync(path)).toBe(false);
  });

  it("no statement can read or set an address in the memory of its process", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;

    const calls = Promise.allSettled([
      db.sql`select FTS3_Tokenizer(${"simple"})`,
      db.sql`select fts3_tokenizer('simple', ${new Uint8Array(8)})`,
      db.sql`insert into t values (fts3_tokenizer(${"simple"}))`,
    ]);

    expect(await cluster.settle(calls)).toMatchObject(
      [1, 2, 3].map(() => ({ reason: rejection("fts3_tokenizer") })),
    );
  });

  it("FTS4 cannot be made to call the function that reveals an address", async () => {
    const cluster = await VirtualCluster.start([
      "create virtual table f using fts4(a, compress=fts3_tokenizer, uncompress=hex)",
    ]);

    const inserted = cluster.follower.sql`insert into f values (${"simple"})`;

    await expect(cluster.settle(inserted)).rejects.toMatchObject(rejection("fts3_tokenizer"));
  });

  it("a statement cannot use the rowid of another caller's insert", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;

    const calls = Promise.allSettled([
      db.sql`select last_insert_rowid()`,
      db.sql`insert into t values (last_insert_rowid())`,
      db.sql`with r as (select last_insert_rowid()) insert into t select * from r`,
      db.batch((sql) => [sql`insert into t values (7)`, sql`select last_insert_rowid() as id`]),
      db.transaction((tx) => tx.sql`insert into t values (last_insert_rowid())`),
      db.batch((sql) => [sql`delete from t`, sql`select last_insert_rowid()`]),
    ]);

    expect(await cluster.settle(calls)).toMatchObject([
      { reason: rejection("last_insert_rowid") },
      { reason: rejection("last_insert_rowid") },
      { reason: rejection("last_insert_rowid") },
      { value: [{}, { rows: [{ id: 1 }] }] },
      { reason: rejection("last_insert_rowid") },
      { reason: rejection("last_insert_rowid") },
    ]);
  });

  it("a column's default may name the previous write, but a table's query may not", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;

    const calls = Promise.allSettled([
      db.sql`create table a (id default (1 + last_insert_rowid()), count default (changes()))`,
      db.sql`alter table a add column other default (last_insert_rowid())`,
      db.sql`create table b as select last_insert_rowid() as id`,
    ]);

    expect(await cluster.settle(calls)).toMatchObject([
      { status: "fulfilled" },
      { status: "fulfilled" },
      { reason: rejection("last_insert_rowid") },
    ]);
  });

  it("a script can use the rowid of an earlier statement that has committed", async () => {
    const cluster = await VirtualCluster.start(schema);
    const script = "insert into t values (7); insert into t values (last_insert_rowid())";

    await cluster.settle(libsql(cluster.follower).executeMultiple(script));

    await expectEverywhere(cluster, "select a from t", [{ a: 7 }, { a: 1 }]);
  });

  it("a trigger can use the rowid of the statement that has fired it", async () => {
    const cluster = await VirtualCluster.start([
      `create table t (a); create table log (id);
       create trigger g after insert on t begin insert into log values (last_insert_rowid()); end`,
    ]);

    await cluster.settle(cluster.follower.sql`insert into t (rowid) values (7)`);

    await expectEverywhere(cluster, "select * from log", [{ id: 7 }]);
  });

  it("foreign keys cannot seem to be switched on if setup has switched them off", async () => {
    const cluster = await VirtualCluster.start(schema, {
      setup: (connection) => connection.exec("pragma foreign_keys = off"),
    });
    const { sql } = cluster.follower;

    await cluster.settle(sql`pragma foreign_keys = off`);
    const switchedOn = cluster.settle(sql`pragma foreign_keys = on`);

    await expect(switchedOn).rejects.toMatchObject(rejection("setup"));
  });

  it("a read transaction may have savepoints", async () => {
    const cluster = await VirtualCluster.start(schema);
    const tx = await libsql(cluster.follower).transaction("read");

    await cluster.settle(tx.executeMultiple("savepoint s; select * from t; rollback to s"));
    await cluster.settle(cluster.follower.sql`insert into t values (1)`);

    const results = await cluster.settle(tx.batch(["release s", "select * from t"]));
    expect(results).toMatchObject([{}, { rows: [] }]);
  });

  it("the pragmas of setup hold for reads and writes", async () => {
    const cluster = await VirtualCluster.start(schema, {
      setup: (connection) => connection.exec("pragma recursive_triggers = on"),
    });
    const db = cluster.follower;

    const written = db.sql`insert into t select * from pragma_recursive_triggers returning a`;

    expect(await cluster.settle(written)).toEqual([{ a: 1 }]);
    expect(await db.stale.sql`pragma recursive_triggers`).toEqual([{ recursive_triggers: 1 }]);
  });
});

describe("Read or write?", () => {
  const schema = ["create table t (a text)"];

  it.each(roles)("a read at the %s adds nothing to the log", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster[role];
    const { lastIndex } = cluster.leader.node.raft.currentStatus();

    await cluster.settle(db.sql`with x as (select * from t) select * from x`);
    await cluster.settle(db.sql`explain insert into t values (1)`);
    await cluster.settle(db.batch((sql) => [sql`values (1)`, sql`pragma table_info(t)`]));

    expect(cluster.leader.node.raft.currentStatus().lastIndex).toBe(lastIndex);
  });

  it.each(roles)("a write that begins like a read is sent on by the %s", async (role) => {
    const cluster = await VirtualCluster.start(schema);

    await cluster.settle(
      cluster[role].sql`/* x */ with x as (select 1) insert into t select * from x`,
    );
    await cluster.settle(cluster[role].sql`pragma application_id = 5`);

    const expected = [{ a: "1", application_id: 5 }];
    await expectEverywhere(cluster, "select * from t, pragma_application_id", expected);
  });

  it("whole numbers are bound as integers, and those above 2^53 return as bigint", async () => {
    const cluster = await VirtualCluster.start(schema);

    const rows = cluster.follower.sql`
      insert into t values (${1}) returning a, ${2 ** 53 - 1} as safe, ${2n ** 53n + 1n} as large`;

    expect(await cluster.settle(rows)).toEqual([
      { a: "1", safe: 2 ** 53 - 1, large: 2n ** 53n + 1n },
    ]);
  });
});
