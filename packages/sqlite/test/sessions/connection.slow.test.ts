// A client of libsql behaves like one connection of SQLite, although it shares its connections.

import { DatabaseSync } from "node:sqlite";
import { describe, expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { expectEverywhere } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = `
  create table t (a);
  create table other (a);
  create table parent (id integer primary key, name);
  create table child (parent references parent on delete cascade);
  insert into parent values (1, 'a');
  insert into child values (1)`;
const rebuild = [
  "create table copy (id integer primary key, name not null)",
  "insert into copy select * from parent",
  "drop table parent",
  "alter table copy rename to parent",
];
const OFF = "pragma foreign_keys = off";
const ON = "pragma foreign_keys = on";

async function start() {
  const cluster = await VirtualCluster.start([schema]);
  /** Returns a function that runs statements one by one, and returns the rows of the last. */
  const connect = () => {
    const client = libsql(cluster.follower);
    return async (...statements: string[]) => {
      let rows: unknown[][] = [];
      for (const sql of statements) {
        rows = (await cluster.settle(client.execute(sql))).rows.map((row) => Array.from(row));
      }
      return rows;
    };
  };
  return { cluster, one: connect(), two: connect() };
}

describe("foreign keys", () => {
  it.each([
    ["before a transaction", [OFF, "begin", ...rebuild, "commit", ON]],
    ["without a transaction", [OFF, ...rebuild, ON]],
    ["after a read of its transaction", ["begin", "select 1", OFF, ...rebuild, ON, "commit"]],
    ["in an immediate transaction", ["begin immediate", OFF, ...rebuild, "commit"]],
  ])("that are switched off %s keep the children of a rebuilt table", async (_, statements) => {
    const { cluster, one } = await start();

    await one(...statements);

    await expectEverywhere(cluster, "select * from child", [{ parent: 1 }]);
    expect(await one("delete from parent", "select * from child")).toEqual([]);
  });

  it("are off only for the connection that says so", async () => {
    const { cluster, one, two } = await start();
    const orphan = "insert into child values (9)";
    const violation = "FOREIGN KEY constraint failed";

    await one(OFF, orphan);

    await expect(two(orphan)).rejects.toThrow(violation);
    await one(orphan, "select * from child");
    await expect(cluster.settle(cluster.leader.execute(orphan))).rejects.toThrow(violation);
    expect([await one("pragma foreign_keys"), await two("pragma foreign_keys")]).toEqual([
      [[0]],
      [[1]],
    ]);
  });

  it("cannot be switched off where that would not reach the next statement", async () => {
    const { cluster, one } = await start();
    const remote = (await HranaService.start(cluster.follower)).client("write");
    const attempts = [
      () => one("begin", "insert into t values (1)", OFF),
      () => cluster.settle(remote.execute(OFF)),
      () => cluster.settle(remote.executeMultiple(`pragma busy_timeout = 1; ${OFF}`)),
      () => cluster.settle(cluster.follower.execute(OFF)),
    ];

    for (const attempt of attempts) {
      await expect(attempt()).rejects.toThrow("delete its child rows");
    }
  });

  it("stay off after a script that has switched them off and then failed", async () => {
    const { cluster } = await start();
    const client = libsql(cluster.follower);

    const failing = client.executeMultiple(`${OFF}; alter table parent add column name; ${ON}`);
    await expect(cluster.settle(failing)).rejects.toThrow("duplicate column");
    for (const sql of rebuild) await cluster.settle(client.execute(sql));

    await expectEverywhere(cluster, "select * from child", [{ parent: 1 }]);
  });

  it("cascade in the parts of a script in which they are on", async () => {
    const { cluster } = await start();
    const replace = "delete from parent; insert into parent values (1, 'b')";

    const script = `${OFF}; create table u (a); ${ON}; ${replace}`;
    await cluster.settle(libsql(cluster.follower).executeMultiple(script));

    await expectEverywhere(cluster, "select * from child", []);
  });

  it("do not change the timeout", async () => {
    const { cluster, one } = await start();
    await one(OFF);
    cluster.isolate(cluster.follower.node.id);
    const startMs = cluster.clock.now();

    await expect(one("delete from t")).rejects.toThrow("QUORATE_");

    expect(cluster.clock.now() - startMs).toBeLessThanOrEqual(30_000);
  });

  it("are checked at the commit if SQLite would have ignored their pragma", async () => {
    const { cluster, one } = await start();

    await one("begin", OFF, "delete from parent");

    await expect(one("commit")).rejects.toThrow("without a parent");
    await expectEverywhere(cluster, "select id from parent", [{ id: 1 }]);
  });
});

it("pragmas, savepoints, last rowid and changes give the rows of a plain connection", async () => {
  const { one, two } = await start();
  using plain = new DatabaseSync(":memory:");
  plain.exec(schema);
  const previous = "select last_insert_rowid(), changes()";
  const program = `
    pragma busy_timeout = 5000; pragma busy_timeout; pragma synchronous = NORMAL;
    pragma synchronous; pragma cache_size = -20000; pragma main.cache_size;
    pragma temp_store('memory'); pragma temp_store; pragma journal_size_limit = 67108864;
    pragma page_size = 512; pragma page_size; pragma auto_vacuum = full; pragma encoding = 'UTF-8';
    pragma reverse_unordered_selects = yes; insert into t values (1), (2), (3); select a from t;
    ${previous}; insert into t values (100 * last_insert_rowid() + changes()); select a from t;
    update t set a = a where a < 3; ${previous}; create table u (a); ${previous};
    insert into parent values (1, 'b') on conflict do update set name = 'c'; ${previous};
    savepoint outer; savepoint "Inner"; select count(*) from t; delete from t; ${previous};
    rollback to inner; insert into t values (4); release inner; release savepoint OUTER;
    begin; pragma defer_foreign_keys = on; insert into child values (7);
    insert into parent values (7, 'x'); ${previous}; commit; select * from t;
    savepoint "a""b"; release 'a"b'; begin transaction named; commit transaction named;
    pragma query_only = on; pragma query_only; pragma query_only = 0; delete from t; ${previous}`;

  for (const sql of program.split(";")) {
    const statement = plain.prepare(sql);
    statement.setReturnArrays(true);
    expect({ sql, rows: await one(sql) }).toEqual({ sql, rows: statement.all() });
    if (!plain.isTransaction) await two("insert into other values (1), (2), (3), (4), (5)");
  }
});

it("tuning pragmas are accepted by db and by setup, and reduce no durability", async () => {
  const values = "journal_mode=delete synchronous=off mmap_size=1000000 locking_mode=exclusive";
  const pragmas = `${values} wal_autocheckpoint=1 busy_timeout=5 wal_checkpoint(truncate)`
    .split(" ")
    .map((pragma) => `pragma ${pragma}`);
  const cluster = await VirtualCluster.start([schema], {
    setup: (connection) => connection.exec(pragmas.join(";")),
  });
  const db = cluster.follower;

  for (const sql of pragmas) await cluster.settle(db.execute(sql));
  await cluster.settle(db.batch(() => [...pragmas, "delete from t"].map((sql) => ({ sql }))));

  const expected = { journal_mode: "wal", synchronous: 2, mmap_size: 0, wal_autocheckpoint: 0 };
  for (const [name, value] of Object.entries(expected)) {
    await expectEverywhere(cluster, `pragma ${name}`, [{ [name]: value }]);
  }
});

describe("a deferred transaction", () => {
  it("reads while another one has the write lock, and keeps its version", async () => {
    const { one, two } = await start();

    await one("begin", "insert into t values (1)");
    expect(await two("begin", "select count(*) from t")).toEqual([[0]]);
    await one("commit");

    expect(await two("select count(*) from t")).toEqual([[0]]);
    expect(await two("commit", "select count(*) from t")).toEqual([[1]]);
  });

  it("cannot write after a change of what it has read, but can still read", async () => {
    const { cluster, one, two } = await start();
    await one("begin", "select count(*) from t");
    await two("insert into t values (1)");

    for (const sql of ["insert into t values (2)", "with x as (select 1) delete from t"]) {
      await expect(one(sql)).rejects.toMatchObject({ rawCode: 517, outcome: "none" });
    }

    await two("insert into other values (1)");
    expect(await one("select count(*) from t")).toEqual([[0]]);
    await one("commit");
    await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
  });

  it("does not overlook a write that is not committed yet", async () => {
    const { cluster, one } = await start();
    await one("begin", "select count(*) from t");
    cluster.isLost = ({ type }) => type === "appendResponse";
    const pending = cluster.leader.sql`insert into t values (1)`;
    await cluster.clock.run(10);

    await expect(one("insert into t values (2)")).rejects.toMatchObject({ rawCode: 517 });

    cluster.isLost = () => false;
    await cluster.settle(pending);
  });

  it.each([
    ["others have changed only other rows", "select count(*) from t", ["delete from child"]],
    ["nobody has written, whatever it has read", "select randomblob(16)", []],
  ])("writes if %s", async (_, query, others) => {
    const { cluster, one, two } = await start();

    await one("begin", query);
    await two(...others);
    await one("insert into t values (2)", "commit");

    await expectEverywhere(cluster, "select a from t", [{ a: 2 }]);
  });
});

describe("a lost transaction that a savepoint has begun", () => {
  async function lose() {
    const { cluster, one } = await start();
    await one("savepoint s", "insert into t values (1)");
    await cluster.clock.run(6000);
    await cluster.settle(cluster.leader.sql`delete from t`);
    return one;
  }

  it("begins again at ROLLBACK TO that savepoint", async () => {
    const one = await lose();

    await one("rollback to s", "insert into t values (2)", "release s");

    expect(await one("select a from t")).toEqual([[2]]);
  });

  it("ends with an error at its RELEASE", async () => {
    const one = await lose();

    await expect(one("release s")).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });

    expect(await one("select a from t")).toEqual([]);
  });
});

describe("calls that are not awaited", () => {
  it("take effect in their order, even after a close", async () => {
    const { cluster } = await start();
    const client = libsql(cluster.follower);
    const insert = "insert into t values (1)";
    const count = "select count(*) from t";
    const program = [
      insert,
      count,
      insert,
      insert,
      count,
      "begin",
      insert,
      count,
      "rollback",
      count,
    ];

    const calls = program.map((sql) => client.execute(sql));
    client.close();

    const results = await cluster.settle(Promise.all(calls));
    expect(results.flatMap(({ rows }) => rows.map((row) => row[0]))).toEqual([1, 3, 4, 3]);
  });

  it("keep their order if a message is lost, and share their commits", async () => {
    const { cluster } = await start();
    const { leader, follower } = cluster;
    const client = libsql(follower);
    const insert = (a: number) => client.execute("insert into t values (?)", [a]);
    await cluster.settle(insert(0));
    const commitIndex = () => leader.node.raft.currentStatus().commitIndex;
    const before = commitIndex();
    const numbers = Array.from({ length: 30 }, (_, at) => at + 1);

    cluster.isLost = ({ from }) => from === follower.node.id;
    const first = insert(1);
    await cluster.clock.run(5);
    cluster.isLost = () => false;
    await cluster.settle(Promise.all([first, ...numbers.slice(1).map(insert)]));

    const rows = [0, ...numbers].map((a) => ({ a }));
    await expectEverywhere(cluster, "select a from t order by rowid", rows);
    expect(commitIndex() - before).toBeLessThan(10);
  });

  it("never commit alone after the end of their transaction", async () => {
    const { cluster } = await start();
    const tx = await libsql(cluster.follower).transaction();

    const calls = [tx.execute("rollback"), tx.execute("insert into t values (1)")];

    const [, late] = await cluster.settle(Promise.allSettled(calls));
    expect(late).toMatchObject({ status: "rejected" });
  });

  it("do not add up their timeouts without a majority", async () => {
    const { cluster } = await start();
    const client = libsql(cluster.follower);
    cluster.isolate(cluster.follower.node.id);
    const startMs = cluster.clock.now();

    const program = ["select 1", "delete from t", "select 2", "delete from t", "select 3"];
    await cluster.settle(Promise.allSettled(program.map((sql) => client.execute(sql))));

    expect(cluster.clock.now() - startMs).toBeLessThanOrEqual(60_000);
  });

  it("do not let a stray write commit after its transaction was forgotten", async () => {
    const { cluster } = await start();
    const client = libsql(cluster.follower);
    const tx = await client.transaction();
    await cluster.settle(tx.execute("insert into t values ('debit')"));
    cluster.isolate(cluster.follower.node.id);
    cluster.clock.schedule(cluster.clock.now() + 6000, () => cluster.network.heal());

    const calls = [client.execute("select 1"), client.execute("insert into t values ('credit')")];

    const [, stray] = await cluster.settle(Promise.allSettled(calls));
    expect(stray).toMatchObject({ reason: { code: "SQLITE_BUSY" } });
  });
});
