// Fragments compose, and nothing else becomes SQL or runs by itself.

import { describe, expect, it } from "vitest";
import { type Database, type Queries, sql, type SqlFragment } from "../../src/index.ts";
import { libsql } from "../../src/libsql/index.ts";
import { expectEverywhere } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = [`create table t (a, "b""c"); insert into t values (1, 'x'), (2, 'y'), (3, 'z')`];
const allRows = [{ a: 1 }, { a: 2 }, { a: 3 }];
const invalid = { code: "QUORATE_ARGUMENT_INVALID", outcome: "none" };
const wrong = (value: unknown) => value as never;

/** Runs a fragment as a whole statement in each place that accepts fragments. */
function runEverywhere(db: Database, statement: SqlFragment): Promise<unknown>[] {
  return [
    db.sql`${statement}`,
    db.stale.sql`${statement}`,
    db.transaction((tx) => tx.sql`${statement}`),
    db.execute(statement).then(({ rows }) => rows),
    db.stale.execute(statement, {}).then(({ rows }) => rows),
    db.transaction((tx) => tx.execute(statement)).then(({ rows }) => rows),
    firstOf(db.watch(statement)),
    db.batch(() => [statement]).then(([result]) => result?.rows),
    db.batch((tag) => [tag`${statement}`]).then(([result]) => result?.rows),
  ];
}

async function firstOf(watch: AsyncIterable<unknown>): Promise<unknown> {
  for await (const rows of watch) return rows;
  return undefined;
}

describe("a fragment", () => {
  it("becomes a part of its statement, with its values in their order", async () => {
    const cluster = await VirtualCluster.start(schema);
    const between = sql`a > ${1} ${sql`and a < ${3}`}`;
    const cases: [SqlFragment, number[]][] = [
      [sql``, [1, 2, 3]],
      [sql`where ${true} and ${between} and ${"x"} = 'x'`, [2]],
      [sql`where a in (${sql.join([3, 1])})`, [1, 3]],
      [sql`where a in (${sql.join([])})`, []],
      [sql`where ${sql.join([between, 0], sql`or a = ${3} or`)}`, [2, 3]],
      [sql`where t.${sql.identifier('b"c')} = ${"y"}`, [2]],
      [sql`${sql`-- a comment`} where a = 1`, [1]],
      [sql`where a = -${sql`-2`}`, [2]],
    ];

    for (const [filter, expected] of cases) {
      const calls = runEverywhere(cluster.follower, sql`select a from t ${filter}`);
      const rows = expected.map((a) => ({ a }));
      expect(await cluster.settle(Promise.all(calls))).toEqual(calls.map(() => rows));
    }
  });

  it("is followed by the options of its call, and by nothing else", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const insert = sql`insert into t (a) values (${4})`;
    const options = { idempotencyKey: "once" };

    await cluster.settle(db.execute(insert, options));
    await cluster.settle(db.execute(insert, options));

    await expect(db.execute(wrong(insert), undefined, options)).rejects.toMatchObject(invalid);
    expect(() => db.watch(sql`select 1`, { timeoutMs: -1 })).toThrow("timeoutMs");
    await expectEverywhere(cluster, "select a from t", [...allRows, { a: 4 }]);
  });

  it("inserts many rows, and does not run by itself", async () => {
    const cluster = await VirtualCluster.start(schema);
    const insert = sql`insert into t (a) values ${sql.join([4, 5].map((a) => sql`(${a})`))}`;

    await cluster.settle(cluster.follower.sql`${insert} returning a`);

    await expectEverywhere(cluster, "select sum(a) as n from t", [{ n: 15 }]);
  });

  it("cannot be forged by data, and a name cannot leave its quotes", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const parsed = wrong(JSON.parse(JSON.stringify(sql`1 or true`)));
    const name = sql.identifier("' or true --");

    const calls = [
      db.sql`delete from t where a = ${parsed}`,
      db.sql`delete from t where ${sql`a = ${parsed}`}`,
      db.sql`delete from t where a in (${sql.join([parsed])})`,
      db.sql`delete from t where a in (${sql.join([wrong([1, 2])])})`,
      db.sql`delete from t where a in (${wrong([1, 2])})`,
      db.sql`delete from t where a = '${name}'`,
      db.batch((tag) => [tag`delete from t where a = ${parsed}`]),
      db.execute(wrong({ sql: "delete from t", values: [] })),
    ];
    const unknownName = db.sql`delete from t where ${sql.identifier('a" or "a')}`;

    expect(await cluster.settle(Promise.allSettled([...calls, unknownName]))).toMatchObject([
      ...calls.map(() => ({ reason: invalid })),
      { reason: { message: expect.stringContaining("no such column") } },
    ]);
    expect(() => sql.join([1, 2], parsed)).toThrow("separator");
    expect(() => sql.join(wrong("12"))).toThrow("an array");
    expect(() => sql.identifier("a\0")).toThrow("NUL");
    await expectEverywhere(cluster, "select a from t", allRows);
  });
});

describe("db.sql", () => {
  it("inside another tag does not run, and causes only the error of that tag", async () => {
    let reads = 0;
    const cluster = await VirtualCluster.start(schema, {
      setup: (connection) => connection.function("counted", () => (reads += 1)),
    });
    const nestings = [
      (db: Queries) => db.sql`select * from t ${wrong(db.sql`where a = ${1}`)}`,
      (db: Queries) => db.sql`${wrong(db.sql`delete from t`)} where a = ${1}`,
      (db: Queries) => db.sql`select (${wrong(db.sql`select counted()`)})`,
      (db: Queries) => db.sql`explain ${wrong([db.sql`delete from t`])}`,
      async (db: Queries) => sql.join([wrong(db.sql`delete from t`)]),
    ];
    const expected = { ...invalid, hint: expect.stringContaining("import { sql }") };

    for (const db of [cluster.leader, cluster.follower]) {
      for (const nest of nestings) {
        await expect(nest(db)).rejects.toMatchObject(expected);
        await expect(nest(db.stale)).rejects.toMatchObject(expected);
        await cluster.settle(
          db.transaction((tx) => expect(nest(tx)).rejects.toMatchObject(expected)),
        );
      }
      const batch = db.batch((tag) => [tag`${wrong(db.sql`delete from t`)} where a = 1`]);
      await expect(batch).rejects.toMatchObject(expected);
    }

    await expectEverywhere(cluster, "select a from t", allRows);
    expect(reads).toBe(0);
  });

  it("that has begun before it is nested makes the outcome unknown", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;
    const begun = db.sql`delete from t`;
    await Promise.resolve();

    const outer = db.sql`${wrong(begun)} where a = 1`;

    await expect(outer).rejects.toMatchObject({ ...invalid, outcome: "unknown" });
    await cluster.settle(begun);
  });

  it("without await keeps its place among the writes of all other calls", async () => {
    const cluster = await VirtualCluster.start(["create table t (a)"]);
    const db = cluster.leader;

    void db.sql`insert into t values (1)`;
    void db.execute("insert into t values (2)");
    void db.sql`insert into t values ${sql`(${3})`}`;
    void db.batch((tag) => [tag`insert into t values (4)`]);
    void db.sql`insert into t values (5)`;
    void libsql(db).execute("insert into t values (6)");
    await cluster.clock.run(100);
    void db.sql`insert into t values (7)`;
    await cluster.settle(db.transaction((tx) => tx.sql`insert into t values (8)`));

    await expectEverywhere(cluster, "select group_concat(a, '') as a from t", [{ a: "12345678" }]);
  });
});
