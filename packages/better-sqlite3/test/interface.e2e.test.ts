// Each method and option is honoured as by the real better-sqlite3, or rejected with a remedy.

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import Database from "../src/index.ts";
import { completionOf, connect, newPair, type Side } from "./support/pair.ts";

type Use = (db: Database, side: Side) => unknown;

const { ours, real, folder } = newPair();

afterEach(() => void vi.unstubAllEnvs());

function fresh(side: Side = ours): Database {
  const db = connect(side);
  onTestFinished(() => void db.close());
  return db.exec(`
    drop table if exists c; drop table if exists t;
    create table t (id integer primary key, name text unique);
    insert into t values (1, 'a'), (2, 'b'), (3, 'c')`);
}

const each = (...runs: (() => unknown)[]) => runs.map(completionOf);
const wrong = (value: unknown) => value as never;
const names = (db: Database) => db.prepare("select name from t order by id").pluck().all();

const alike: Record<string, Use> = {
  "the constructor checks its arguments": (_db, { Driver, file }) =>
    each(
      () => new Driver(wrong({})),
      () => new Driver(wrong(3)),
      () => new Driver(file, wrong("options")),
      () => new Driver(file, wrong({ readOnly: true })),
      () => new Driver(file, wrong({ memory: true })),
      () => new Driver(file, wrong({ readonly: 1 })),
      () => new Driver(file, { timeout: -1 }),
      () => new Driver(file, { timeout: 2 ** 31 }),
      () => new Driver(file, wrong({ verbose: 1 })),
      () => new Driver(":memory:", { readonly: true }),
      () => new Driver(join(file, "missing", "x.db")),
      () => new Driver(`${file}-missing`, { fileMustExist: true }),
      () => new Driver(`${file}-missing`, { readonly: true }),
    ),
  "the constructor works without new, and as a base class": (_db, { Driver, file }) => {
    class Own extends Driver {}
    const opened = [Driver(file), new Own(file)];
    return opened.map((db) => [db instanceof Driver, db instanceof Own, db.close().open]);
  },
  "a connection reports its properties": (db, { file }) => {
    return [db.name === file, db.open, db.memory, db.readonly, db.inTransaction];
  },
  "an error is a SqliteError with its extended code": (db, { Driver }) => {
    try {
      return db.exec("insert into t values (9, 'a')");
    } catch (error) {
      return error instanceof Driver.SqliteError && [error.name, error.code, error.message];
    }
  },
  "a read-only connection rejects writes": (_db, side) => {
    const db = connect(side, { readonly: true });
    return each(
      () => db.transaction(() => names(db))(),
      () => db.prepare("delete from t").run(),
      () => db.close().readonly,
    );
  },
  "prepare reports mistakes at once": (db) =>
    [
      "",
      " ; -- none",
      "selec",
      "select * from x",
      "select limit",
      "select 1; select 2",
      "create table t (a)",
    ].map((sql) => completionOf(() => db.prepare(sql).source)),
  "a statement knows whether it returns rows and whether it writes": (db) =>
    [
      "values (1);",
      "delete from t returning id",
      "create table x (a)",
      "vacuum",
      "with x as (select replace('a', 'b', 'c')) select * from x",
      "begin",
      "begin immediate",
      "commit",
      "savepoint a",
      "pragma foreign_keys",
      "pragma foreign_keys = on",
      "pragma main.table_info(t)",
      "pragma user_version = 0",
      "pragma busy_timeout = 0",
    ].map((sql) => [sql, db.prepare(sql).reader, db.prepare(sql).readonly]),
  "values reach their parameters": (db) =>
    each(
      () => db.prepare("select ?, ?, ?").raw().get([1], "a", [null]),
      () => db.prepare("select :a, @a, $b, :a").raw().get({ a: 1, b: 2, unused: 3 }),
      () => db.prepare("select ?, :a, '?', ?").raw().get(1, { a: 2 }, 3),
      () => db.prepare("select ?2, ?1, ?").raw().get({ 1: "a", 2: "b" }, "c"),
      () =>
        db
          .prepare("select typeof(?), typeof(?), ?")
          .raw()
          .get(1, 1n, new Uint16Array([1])),
      () => db.prepare("select ?").get(Float32Array.of(9, 1, 9).subarray(1, 2)),
      () => db.prepare("select ?").get(new ArrayBuffer(1)),
      () => db.prepare("select ?").get(true),
      () => db.prepare("select ?").get(),
      () => db.prepare("select ?").get(1, 2),
      () => db.prepare("select :a").get(),
      () => db.prepare("select :a").get({}),
      () => db.prepare("select :a").get({ a: 1 }, { a: 2 }),
      () => db.prepare("select :a").get(new Map()),
      () => db.prepare("select ?").get(new Date(0)),
      () => db.prepare("select ?").get(2n ** 63n),
    ),
  "bind keeps its values": (db) => {
    const bound = db.prepare("select ? as a, ? as b").bind("it's", 2n);
    return each(
      () => [bound.get(), String(bound)],
      () => bound.get(1),
      () => bound.bind(1),
    );
  },
  "only a statement with rows has formats and columns": (db) => {
    const write = db.prepare("delete from t");
    const read = db.prepare("select id as n, name, 1 + 1 from t");
    return each(
      ...(["get", "all", "iterate", "pluck", "raw", "expand", "columns"] as const).map(
        (method) => () => write[method](),
      ),
      () => read.columns(),
      () => read.raw().pluck(false).get(),
      () => read.raw(false).get(),
      () => read.pluck(wrong(1)),
    );
  },
  "a prepared statement follows a change of the schema": (db) => {
    const read = db.prepare("select * from t");
    const inside = db.transaction(() => {
      db.exec("alter table t add column more default 5; create table c (a)");
      return [read.get(), db.prepare("select * from c").columns()];
    });
    return [inside(), read.get()];
  },
  "get reads only the first row": (db) =>
    db.prepare("select iif(id = 1, id, json('{')) from t order by id").pluck().get(),
  "an open iterator blocks writes, unless the mode is unsafe": (db) => {
    const read = db.prepare("select id from t");
    const rows = read.iterate();
    return each(
      () => [rows.next(), read.busy, names(db)],
      () => read.get(),
      () => db.exec("update t set name = name"),
      () => db.close(),
      () => db.unsafeMode().prepare("update t set name = name").run().changes,
      () => [rows.return?.(), read.busy, rows.next()],
    );
  },
  "defaultSafeIntegers applies to later statements": (db) => {
    const earlier = db.prepare("select 9007199254740993").pluck();
    db.defaultSafeIntegers();
    return [earlier.get(), db.prepare(earlier.source).get(), db.prepare("delete from t").run()];
  },
  "a transaction passes this and its arguments, and rejects a promise": (db) => {
    const echo = db.transaction(function (this: unknown, a: number) {
      return [this, a, db.inTransaction];
    });
    const later = db.transaction(async () => db.exec("delete from t"));
    return [echo.immediate.call("self", 1), completionOf(later), names(db)];
  },
  "a write after a conflicting commit fails": (db, side) => {
    db.exec("begin");
    const before = names(db);
    connect(side).exec("update t set name = 'z' where id = 1").close();
    return [before, names(db), completionOf(() => db.exec("delete from t")), db.inTransaction];
  },
  "a table is rebuilt without the loss of its children": (db) => {
    db.exec("create table c (t references t on delete cascade); insert into c values (1)");
    db.pragma("foreign_keys = off");
    db.exec("create table n (id integer primary key, name); insert into n select * from t");
    db.prepare("drop table t").run();
    db.prepare("insert into c values (2)").run();
    db.exec("alter table n rename to t");
    return [db.pragma("foreign_keys", { simple: true }), db.prepare("select * from c").all()];
  },
  "pragma and explain return rows": (db) => [
    db.pragma("table_info(t)"),
    db.pragma("foreign_keys = on"),
    db.pragma("foreign_keys", { simple: true }),
    db.explain("query plan select * from t where id = ?"),
  ],
  "a read calls a function with its closure": (db, side) => {
    const seen: unknown[] = [];
    const thrown = new RangeError("of the function");
    db.function("note", (value: unknown) => seen.push(value));
    db.function("many", { varargs: true, safeIntegers: true }, (...all: unknown[]) => all.join());
    db.function("fail", () => {
      throw thrown;
    });
    db.function("invalid", () => ({}));
    db.function("nested", () => db.prepare("select 1").get());
    const other = connect(side);
    onTestFinished(() => void other.close());
    return each(
      () => [db.prepare("select note(name), note(x'01'), MANY(id, 2) from t").all(), seen],
      ...["fail()", "invalid()", "nested()", "note()"].map(
        (call) => () => db.prepare(`select ${call}`).get(),
      ),
      () => other.prepare("select note(1)").get(),
    );
  },
  "a read calls aggregates and window functions": (db) => {
    db.aggregate("list", {
      start: (): unknown[] => [],
      step: (all, next: unknown) => void all.push(next),
      result: (all) => all.join(),
    });
    db.aggregate("moving", {
      start: 0,
      step: (sum, next: number) => sum + next,
      inverse: (sum, old: number) => sum - old,
    });
    return [
      "select list(name) from t group by id % 2",
      "select list(name) from t where false",
      "select moving(id) over (order by id rows 1 preceding) from t",
    ].map((sql) => db.prepare(sql).pluck().all());
  },
  "verbose receives each statement with its values": (_db, side) => {
    const log: string[] = [];
    const db = connect(side, { verbose: (sql) => log.push(sql) });
    db.transaction(() => db.prepare("select ?, :a, ?").get("x", { a: 1 }, null))();
    db.exec("select 1; select 2").close();
    return log;
  },
  "a closed connection rejects calls, and has rolled back": (db, side) => {
    const other = connect(side);
    const read = other.prepare("select 1");
    other.exec("begin; delete from t").close().close();
    return each(
      () => read.get(),
      () => other.exec("select 1"),
      () => [other.inTransaction, db.exec("delete from t where id = 1") && names(db)],
    );
  },
};

test("the compared file is replicated, and is not passed to the original", () => {
  expect(() => connect({ ...real, file: ours.file }).exec("vacuum")).toThrow("not a database");
});

test("a DataView is bound as its bytes, although better-sqlite3 rejects it", () => {
  const view = new DataView(Uint8Array.of(9, 1, 9).buffer, 1, 1);
  expect(fresh().prepare("select hex(?)").pluck().get(view)).toBe("01");
});

test.for(Object.entries(alike))("%s, as in better-sqlite3", ([, use]) => {
  expect(use(fresh(ours), ours)).toStrictEqual(use(fresh(real), real));
});

test("every method of better-sqlite3 exists", () => {
  const methodsOf = (db: Database) =>
    [db, db.prepare("select 1")].flatMap((object) =>
      Reflect.ownKeys(Object.getPrototypeOf(object)),
    );
  const expected = methodsOf(fresh(real)).filter((name) => typeof name === "string");
  expect(methodsOf(fresh(ours))).toEqual(expect.arrayContaining(expected));
});

test("a backup and a serialized database have the rows", async () => {
  const db = fresh();
  const file = join(folder, "backup.db");
  expect(await db.backup(file)).toMatchObject({ remainingPages: 0 });
  const copies = [new real.Driver(file), new Database(db.serialize())];
  expect(copies.map(names)).toEqual([names(db), names(db)]);
  for (const copy of copies) copy.close();
});

describe("differences from better-sqlite3", () => {
  const rejected: Record<string, [(db: Database) => unknown, RegExp]> = {
    table: [(db) => db.table("x", {}), /json_each/],
    loadExtension: [(db) => db.loadExtension("x.so"), /`setup` option/],
    nativeBinding: [
      () => new Database(ours.file, { nativeBinding: "x.node" }),
      /remove the option/,
    ],
    "a function that replaces one of SQLite": [(db) => db.function("lower", () => 1), /setup/],
    "a function in a write": [
      (db) => db.function("one", () => 1).exec("update t set name = id + one()"),
      /`setup` option/,
    ],
    "a function in a transaction that then writes": [
      (db) =>
        db
          .function("one", () => 1)
          .exec("begin; select one()")
          .exec("delete from t"),
      /`setup` option/,
    ],
    "an UPDATE with LIMIT": [
      (db) => db.prepare("update t set name = 'z' order by id limit 1"),
      /where rowid in \(select rowid/,
    ],
    "a DELETE with LIMIT in a script": [(db) => db.exec("delete from t limit 1"), /subquery/],
    attach: [(db) => db.exec("attach ':memory:' as other"), /single database/],
  };
  test.for(Object.entries(rejected))("%s is rejected with a remedy", ([, [use, remedy]]) => {
    const { error } = completionOf(() => use(fresh()));
    expect(error).toMatch(/^SqliteError QUORATE_SQL_REJECTED/);
    expect(error).toMatch(remedy);
  });

  test("a write beside the transaction of another connection fails without a wait", () => {
    const holder = fresh().exec("begin; delete from t");
    const other = connect(ours, { timeout: 2 ** 31 - 1 });
    expect(() => other.exec("delete from t")).toThrow(
      expect.objectContaining({ code: "SQLITE_BUSY", hint: expect.stringMatching(/this thread/) }),
    );
    other.close();
    expect(holder.exec("commit").inTransaction).toBe(false);
  });

  test("the subquery that replaces LIMIT changes the same rows", () => {
    const limit = "where id > 1 order by name desc limit 1";
    const db = fresh().exec(`delete from t where rowid in (select rowid from t ${limit})`);
    expect(names(db)).toEqual(names(fresh(real).exec(`delete from t ${limit}`)));
  });

  test("a write stores -0 as 0", () => {
    const db = fresh().exec("create table c (a)");
    db.prepare("insert into c values (?)").run(-0);
    expect(db.prepare("select a from c").pluck().get()).toBe(0);
  });

  test("after a failed commit, no statement commits until the rollback", () => {
    const db = fresh().exec("create table c (t references t deferrable initially deferred)");
    db.exec("begin; insert into c values (9)");
    expect(completionOf(() => db.exec("commit")).error).toMatch(/SQLITE_CONSTRAINT_FOREIGNKEY/);
    expect(completionOf(() => db.exec("delete from t")).error).toMatch(/TRANSACTION_LOST/);
    expect(names(db.exec("rollback"))).toHaveLength(3);
  });

  test("a script's failed commit counts too, and its successful commit does not", () => {
    const db = fresh().exec("create table d (t references t deferrable initially deferred)");
    expect(() => db.exec("begin; insert into d values (9); commit")).toThrow(/FOREIGN KEY/);
    expect(completionOf(() => db.exec("delete from t")).error).toMatch(/TRANSACTION_LOST/);
    db.exec("rollback").exec("begin");
    expect(() => db.exec("commit; insert into d values (9)")).toThrow(/FOREIGN KEY/);
    expect(names(db.exec("drop table d"))).toHaveLength(3);
  });

  test("after a failed RELEASE, the usual ROLLBACK TO and RELEASE end the transaction", () => {
    const db = fresh().exec("create table e (t references t deferrable initially deferred)");
    db.exec("savepoint s; insert into e values (9)");
    expect(() => db.exec("release s")).toThrow(/FOREIGN KEY/);
    db.exec("rollback to s; release s");
    expect(names(db.exec("drop table e"))).toHaveLength(3);
  });

  test("after a statement that rolls back, no statement commits until the rollback", () => {
    const db = fresh().exec("begin");
    expect(() => db.exec("insert or rollback into t values (1, 'x')")).toThrow(/UNIQUE/);
    expect(completionOf(() => db.exec("delete from t")).error).toMatch(/TRANSACTION_LOST/);
    expect(names(db.exec("rollback"))).toHaveLength(3);
  });
});

describe("QUORATE_BEGIN_IMMEDIATE", () => {
  function connectWith(value: string, options?: Database.Options): Database {
    vi.stubEnv("QUORATE_BEGIN_IMMEDIATE", value);
    const db = connect(ours, options);
    onTestFinished(() => void db.close());
    return db;
  }

  test("makes a BEGIN take the lock, for which the same thread cannot wait", () => {
    connectWith("true").prepare("BEGIN;").run();
    expect(() => connectWith("true").exec("begin")).toThrow(
      expect.objectContaining({ code: "SQLITE_BUSY", hint: expect.stringMatching(/pool to one/) }),
    );
  });

  test("leaves the BEGIN of a read-only connection without a lock", () => {
    const writer = fresh();
    const reader = connectWith("true", { readonly: true }).exec("begin; select * from t");
    expect([names(writer.exec("delete from t")), names(reader)]).toEqual([[], ["a", "b", "c"]]);
  });

  test("must be true or false", () => {
    expect(() => connectWith("yes")).toThrow('"true" or "false"');
  });
});

test("a trigger that calls a function of the program is rejected when it is created", () => {
  const db = fresh().function("shout", (text) => `${text}!`);
  const trigger = "create trigger loud after insert on t begin select shout(1); end";
  const rejection = /trigger can't call shout\(\).*`setup` option/;

  expect(() => db.exec(`select 1; ${trigger}`)).toThrow(rejection);
  expect(() => db.prepare(trigger).run()).toThrow(rejection);
  expect(db.transaction(() => db.exec(trigger))).toThrow(rejection);
  expect(db.prepare("select 1 from sqlite_schema where name = 'loud'").all()).toEqual([]);
});

describe("the meaning of a filename", () => {
  test("a plain file is imported once, and a later file of that name is an error", () => {
    const file = join(folder, "plain.db");
    new real.Driver(file).exec("create table t (id, name); insert into t values (1, 'a')").close();
    new Database(file).exec("insert into t values (2, 'b')").close();
    const again = new Database(file);
    expect(names(again)).toEqual(["a", "b"]);
    again.close();

    rmSync(file);
    new real.Driver(file).exec("create table later (a)").close();
    expect(() => new Database(file)).toThrow(/would be ignored/);
  });

  test("the constructor reports a file that is no database", () => {
    const file = join(folder, "text.db");
    writeFileSync(file, "not a database, but long enough ".repeat(10));
    expect(() => new Database(file)).toThrow(/failed to import .*text\.db/);
  });

  test("a remedy names a variable, because the program does not call openDatabase", () => {
    expect(() => fresh().pragma("secure_delete = on")).toThrow("QUORATE_OPTIONS_FILE");
    vi.stubEnv("QUORATE_PEERS", "127.0.0.1:1,127.0.0.1:2");
    vi.stubEnv("QUORATE_STANDBY", "false");
    expect(() => new Database(join(folder, "portless.db"))).toThrow("use QUORATE_LISTEN");
  });

  test("a function of the option setup works in a write", () => {
    const module = join(folder, "options.mjs");
    writeFileSync(module, 'export default { setup: (db) => db.function("one", () => 1) }');
    vi.stubEnv("QUORATE_OPTIONS_FILE", module);
    const db = new Database(join(folder, "setup.db")).function("one", () => 1);
    db.exec("create table t as select 1 as id, one() as name");
    expect(names(db)).toEqual([1]);
    db.close();
  });
});
