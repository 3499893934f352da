// A default, `CHECK`, trigger or view that asks about the previous write gets the same value as on
// a plain SQLite connection, or its statement is rejected.

import { DatabaseSync } from "node:sqlite";
import { describe, expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { sqliteFile } from "../support/plain-sqlite.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const TABLES = "create table orders (id integer primary key); create table log (value, item)";
const ORDER = "insert into orders values (40), (41)";
const LINE = "insert into lines (item) values ('tea')";
const READ = "select value from lines union all select value from log";
const CLEAR = "delete from orders; delete from lines; delete from log";

const rejection = (name: string) => ({
  code: "QUORATE_SQL_REJECTED",
  message: expect.stringContaining(`\`${name}()\``),
});

const LINES = "create table lines (value, item)";
const placesOf = (name: string, value: number) =>
  Object.entries({
    "a default": `create table lines (value default (${name}()), item)`,
    "a quoted default": `create table lines (value default ("${name.toUpperCase()}"/**/()), item)`,
    "an added default": `create table lines (item); alter table lines add value default (${name}())`,
    "a CHECK": `create table lines (value, item, check (${name}() = ${value}))`,
    "a trigger": `${LINES}; create trigger early before insert on lines
      begin insert into log (value) values (${name}()); end`,
    "a view in a trigger": `${LINES}; create view latest as select ${name}();
      create trigger early before insert on lines
      begin insert into log (value) select * from latest; end`,
  }).map(([place, schema]) => ({ name, place, schema }));

function plainRows(script: string): unknown[] {
  using plain = new DatabaseSync(":memory:");
  plain.exec(script);
  return plain.prepare(READ).all();
}

async function start(schema: string) {
  const cluster = await VirtualCluster.start([TABLES, schema]);
  const db = cluster.follower;
  const rows = async () => (await cluster.settle(db.execute(READ))).rows;
  return { cluster, db, rows, run: (sql: string) => cluster.settle(db.execute(sql)) };
}

describe.each([...placesOf("last_insert_rowid", 41), ...placesOf("changes", 2)])(
  "$name in $place",
  ({ name, schema }) => {
    it("is rejected after a separate call, and works in a batch or on a connection", async () => {
      const { cluster, db, rows, run } = await start(schema);
      const remote = (await HranaService.start(db)).client("write");
      const local = libsql(db);
      const expected = plainRows([TABLES, schema, ORDER, LINE].join(";"));
      const clear = () => cluster.settle(local.executeMultiple(CLEAR));
      await run(ORDER);

      for (const call of [
        () => db.execute(LINE),
        () => db.batch(() => [{ sql: LINE }]),
        () => db.transaction((tx) => tx.execute(LINE)),
        () => db.migrate([TABLES, schema, LINE]),
        () => remote.execute(LINE),
      ]) {
        await expect(cluster.settle<unknown>(call())).rejects.toMatchObject(rejection(name));
      }
      expect(await rows()).toEqual([]);

      for (const call of [
        () => db.batch(() => [{ sql: ORDER }, { sql: LINE }]),
        () => remote.batch([ORDER, LINE]),
        () => local.execute(ORDER).then(() => local.execute(LINE)),
      ]) {
        await clear();
        await cluster.settle<unknown>(call());
        expect(await rows()).toEqual(expected);
      }
    });
  },
);

const DEFAULT = "create table lines (value default (last_insert_rowid()), item)";

it("a write that doesn't use the default is accepted", async () => {
  const { rows, run } = await start(DEFAULT);

  await run("insert into lines values (41, 'tea'), (42, 'jam')");
  await run("update lines set item = 'milk'");
  await run("delete from lines where value = 42");

  expect(await rows()).toEqual([{ value: 41 }]);
});

it("total_changes() is rejected when a default or CHECK calls it, even on a connection", async () => {
  const { cluster, db, rows } =
    await start(`create table lines (value default (total_changes()), item);
    create table checked (item check (total_changes() < 5))`);

  for (const sql of [LINE, "insert into checked values (1)"]) {
    const call = cluster.settle(libsql(db).execute(sql));
    await expect(call).rejects.toMatchObject(rejection("total_changes"));
  }

  expect(await rows()).toEqual([]);
});

it("an imported database opens, and can be read, indexed and vacuumed", async () => {
  const cluster = new VirtualCluster({
    from: sqliteFile(`${TABLES}; ${DEFAULT}; ${ORDER}; ${LINE}`),
  });
  await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));
  const run = (sql: string) => cluster.settle(cluster.follower.execute(sql));

  await expect(run(LINE)).rejects.toMatchObject(rejection("last_insert_rowid"));
  await run("create index by_value on lines (value)");
  await run("vacuum");

  expect((await run(READ)).rows).toEqual([{ value: 41 }]);
});

it("a new leader finds the calls in a schema that it didn't create", async () => {
  const { cluster, db, run } = await start("create table lines (item check (changes() < 5))");

  await cluster.settle(cluster.leader.node.raft.transferLeadership(db.node.id));

  await expect(run(LINE)).rejects.toMatchObject(rejection("changes"));
});

it("an insert that was ignored or is still in flight doesn't supply a rowid", async () => {
  const { cluster, db, rows, run } = await start(DEFAULT);
  const client = libsql(db);
  await run(ORDER);

  const ignored = db.batch(() => [
    { sql: "insert or ignore into orders values (41)" },
    { sql: LINE },
  ]);
  await expect(cluster.settle(ignored)).rejects.toMatchObject(rejection("last_insert_rowid"));
  const both = Promise.all([client.execute("insert into orders values (7)"), client.execute(LINE)]);
  await expect(cluster.settle(both)).rejects.toMatchObject(rejection("last_insert_rowid"));

  expect(await rows()).toEqual([]);
});

it("a view gives a connection's values, and is rejected without one", async () => {
  const { cluster, db, run } = await start(
    "create view latest as select last_insert_rowid() as id, changes() as count",
  );
  const client = libsql(db);
  await cluster.settle(client.execute(ORDER));

  const { rows } = await cluster.settle(client.execute("select * from latest"));

  expect(rows).toEqual([{ id: 41, count: 2 }]);
  await expect(run("select * from latest")).rejects.toMatchObject(rejection("last_insert_rowid"));
});

it.each([
  `create table audit (value default (last_insert_rowid()), item);
   create trigger late after insert on lines
   begin insert into audit (item) values (1); insert into log select * from audit; end`,
  `create trigger early before insert on lines begin ${ORDER};
   insert into log (value) values (100 * last_insert_rowid() + changes()); end`,
  `create trigger early before insert on lines begin update orders set id = 1;
   insert into log (value) select 7 where changes() = 0; end`,
])("a trigger can refer to its own writes, and to the insert that fired it (%#)", async (sql) => {
  const { rows, run } = await start(`${LINES}; ${sql}`);

  await run(`with unused as (select 1) ${LINE}`);

  expect(await rows()).toEqual(plainRows([TABLES, LINES, sql, LINE].join(";")));
});

it("inserting into a WITHOUT ROWID table doesn't give its trigger a rowid", async () => {
  const { run } = await start(`create table lines (item primary key) without rowid;
    create trigger late after insert on lines
    begin insert into log (value) values (last_insert_rowid()); end`);

  await expect(run(LINE)).rejects.toMatchObject(rejection("last_insert_rowid"));
});

it.each(["changes", "total_changes"])(
  "existing rows aren't checked against %s() = 0",
  async (name) => {
    const { run } = await start(`${LINES}; ${LINE}`);

    const added = run(`alter table lines add other check (${name}() = 0)`);

    await expect(added).rejects.toMatchObject(rejection(name));
  },
);
