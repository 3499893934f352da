// Queries and `prepare` run in the calling thread, with the results and errors of the node.

import { utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import Database from "../src/index.ts";
import { Link } from "../src/link/link.ts";
import { completionOf, connect, newPair } from "./support/pair.ts";

const { ours } = newPair();
const ALL = "select * from t";

function fresh(options: Database.Options = {}): Database {
  const db = connect(ours, options);
  onTestFinished(() => void db.close());
  return db.exec("drop table if exists t; create table t (a); insert into t values (1), (2)");
}

function openWithSetup(body: string): Database {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, "options.mjs"), `export default { setup(db) { ${body} } }`);
  vi.stubEnv("QUORATE_OPTIONS_FILE", join(folder, "options.mjs"));
  const db = new Database(join(folder, "shop.db"));
  vi.unstubAllEnvs();
  onTestFinished(() => void db.close());
  return db;
}

/** Returns the methods that `run` calls in the node's thread. */
function hopsOf(run: () => unknown): string[] {
  using spy = vi.spyOn(Link.prototype, "call");
  run();
  return spy.mock.calls.map(([request]) => ("method" in request ? request.method : request.type));
}

/** On a busy machine, the node may withdraw a loan before this thread has woken. */
async function untilLocal(run: () => unknown): Promise<void> {
  await expect.poll(() => hopsOf(run)).toEqual([]);
}

test.each(["lease", "linearizable"] as const)(
  "a lone node's %s reads make no hop",
  async (level) => {
    const db = fresh({ consistency: level });
    await untilLocal(() => db.prepare(ALL).all());
    const results: unknown[] = [];

    const hops = hopsOf(() =>
      results.push(
        db.prepare("select a from t where a = ?").get(2),
        db.prepare("select a from t where a = :a").raw().all({ a: 1 }),
        [...db.prepare(ALL).pluck().iterate()],
        db.prepare(ALL).expand().get(),
      ),
    );

    expect(results).toEqual([{ a: 2 }, [[1]], [1, 2], { t: { a: 1 } }]);
    expect(hops).toEqual([]);
  },
);

test("prepare makes no hop for a write, even after a write and in a transaction", async () => {
  const db = fresh();
  await untilLocal(() => db.prepare(ALL));
  db.exec("insert into t values (3); begin; insert into t values (4)");
  const texts = ["insert into t values (?) returning a", "delete from t", "commit"];
  let readers: boolean[] = [];

  const hops = hopsOf(() => (readers = texts.map((sql) => db.prepare(sql).reader)));

  expect([hops, readers]).toEqual([[], [true, false, false]]);
});

test("a lone node prepares and reads statements about the schema without a hop", async () => {
  const db = fresh();
  await untilLocal(() => db.prepare(ALL).all());
  const texts = ["create table u (a)", "drop table t", "pragma user_version"];
  let names: unknown[] = [];

  const hops = hopsOf(() => {
    for (const sql of texts) db.prepare(sql);
    names = db.prepare("select name as migration from sqlite_schema").pluck().all();
  });

  expect([hops, names]).toEqual([[], ["t"]]);
  expect(() => db.prepare("create table t (a)")).toThrow("table t already exists");
});

test("only its own connection sees a transaction, and all see its commit at once", () => {
  const db = fresh();
  const other = connect(ours);
  onTestFinished(() => void other.close());
  const both = () => [db, other].map((each) => each.prepare(ALL).pluck().all().join());
  both();

  db.exec("begin; insert into t values (3)");
  expect(both()).toEqual(["1,2,3", "1,2"]);

  db.exec("commit");
  expect(both()).toEqual(["1,2,3", "1,2,3"]);
});

test("statements follow a change of the schema, even one that is not committed", async () => {
  const db = fresh();
  const old = db.prepare(ALL);
  await untilLocal(() => old.all());

  db.exec("alter table t add b default 9");
  expect(old.get()).toEqual({ a: 1, b: 9 });
  await untilLocal(() => old.all());

  db.exec("begin; drop table t");
  expect(() => db.prepare(ALL)).toThrow("no such table: t");
});

test("each connection reads with its own pragmas and its last rowid", async () => {
  const db = fresh();
  const other = connect(ours);
  onTestFinished(() => void other.close());
  db.exec("create view if not exists latest as select last_insert_rowid()");
  db.pragma("reverse_unordered_selects = on");
  const both = (sql: string) => [db, other].map((each) => each.prepare(sql).pluck().all().join());

  await untilLocal(() => both(ALL));

  expect(both(ALL)).toEqual(["2,1", "1,2"]);
  expect(both("select * from latest")).toEqual(["2", "0"]);
});

test("defaults, checks and views get the connection's last rowid and change count", async () => {
  const db = fresh();
  db.exec(`create view counted as select changes();
    create table lines (id default (last_insert_rowid()), n default (changes()), check (changes()))`);
  const counted = () => db.prepare("select * from counted").pluck().get();
  await untilLocal(counted);
  expect(counted()).toBe(2);

  db.prepare("insert into lines default values").run();

  expect(db.prepare("select * from lines").all()).toEqual([{ id: 2, n: 2 }]);
});

test("a function runs once for each row, even if its statement fails later", async () => {
  const db = fresh();
  await untilLocal(() => db.prepare(ALL).all());
  const seen: unknown[] = [];
  db.function("note", (value: unknown) => seen.push(value));
  const failing = db.prepare("select note(a), json(iif(a = 2, '{', '1')) from t");

  expect(() => failing.all()).toThrow("malformed JSON");

  expect(seen).toEqual([1, 2]);
});

test("a statement that has failed once runs without a hop again", async () => {
  const statement = fresh().prepare("select json(?)");

  const { error } = completionOf(() => statement.get("{"));

  expect(error).toBe("SqliteError SQLITE_ERROR malformed JSON");
  await untilLocal(() => statement.get("1"));
});

test("a query that has needed a function once runs without a hop again", async () => {
  const db = fresh().function("twice", (value: number) => 2 * value);
  const statement = db.prepare("select case when ? then twice(2) end").pluck();

  expect(statement.get(1)).toBe(4);

  for (let run = 0; run < 100; run += 1) statement.get(0);
  await untilLocal(() => statement.get(0));
});

test("reads have the pragmas of setup, and its replacement of a function of SQLite", async () => {
  const db = openWithSetup(
    `db.exec("pragma case_sensitive_like = on"); db.function("upper", (text) => text + "!")`,
  );
  const value = (sql: string) => db.prepare(sql).pluck().get();

  await untilLocal(() => value("select 'a' like 'A'"));

  expect([value("select 'a' like 'A'"), value("select upper('a')")]).toEqual([0, "a!"]);
});

test("the node runs all reads if another thread cannot repeat its setup", () => {
  const db = openWithSetup(`db.prepare("pragma case_sensitive_like = on").run()`);

  expect(db.prepare("select 'a' like 'A'").pluck().get()).toBe(0);
});

test("a read asks the node after another program has written to the file", async () => {
  const statement = fresh().prepare(ALL);
  await untilLocal(() => statement.all());

  utimesSync(`${ours.file}.quorate/sqlite/database-0.sqlite`, 1, 1);

  await expect.poll(() => hopsOf(() => statement.all())).toContain("borrow");
  await untilLocal(() => statement.all());
});

test("the constructor rejects an unknown level", () => {
  expect(() => connect(ours, { consistency: "stale" as never })).toThrow(TypeError);
});
