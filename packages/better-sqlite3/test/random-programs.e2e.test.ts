// Random programs on two connections have the results and the errors of the real better-sqlite3.
// They avoid the differences that the guide lists, which interface.e2e.test.ts shows one by one.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import type Database from "../src/index.ts";
import { completionOf, connect, newPair, type Side } from "./support/pair.ts";

type Step = { readonly on: 0 | 1; readonly action: Action };
type Action =
  | { readonly type: "exec"; readonly sql: string }
  | { readonly type: "transaction"; mode: Mode; actions: Action[]; throws: boolean }
  | { readonly type: "statement"; sql: string; method: Method; format: Format; values: unknown[] };
type Mode = "deferred" | "immediate" | "exclusive";
type Method = "run" | "get" | "all" | "iterate";
type Format = "flat" | "pluck" | "raw" | "expand" | "safeIntegers";

const SCHEMA = `
  drop table if exists extra; drop table if exists child; drop table if exists parent;
  create table parent (id integer primary key, name text unique, n not null check (n is not 3));
  create table child (id integer primary key, parent references parent on delete cascade, v);
  insert into parent values (1, 'a', 1), (2, 'b', 2);
  insert into child values (1, 1, 'x')`;

const { ours, real } = newPair();

/** Without -0, which the encoding of the messages between nodes turns into 0. */
const odd = [null, undefined, 1.5, NaN, "", "a", "é\0🙂", 2n ** 60n, Buffer.from([0, 255]), true];
const value = fc.oneof(fc.integer({ min: 1, max: 4 }), fc.constantFrom<unknown>(...odd));
const reads = [
  "select * from parent order by id",
  "select p.id, c.*, typeof(c.v) from parent p join child c on c.parent = p.id order by c.id",
  "select count(*), ? from child",
  "with ids as (select id from parent) select max(id) from ids",
  "pragma user_version",
  "select * from missing",
];
const writes = [
  "insert into parent (name, n) values (?, ?)",
  "insert into parent (id, name, n) values (?, ?, 1) returning *",
  "insert or ignore into parent (name, n) values (?, 2)",
  "insert into parent (name, n) values (?, 1) on conflict (name) do update set n = n + 1",
  "insert into child (parent, v) values (?, ?)",
  "update parent set n = ? where id = ?",
  "with ids as (select ? as id) delete from parent where id in ids",
  "update child set v = ? returning v",
];
const controls = "begin,begin,begin immediate,commit,commit,rollback".split(",");
const savepoints = ["savepoint s", "release s", "rollback to s"];

const statement: fc.Arbitrary<Action> = fc.constantFrom(...reads, ...writes).chain((sql) =>
  fc.record({
    type: fc.constant("statement"),
    sql: fc.constant(sql),
    method: /^(select|pragma)|returning|max/.test(sql)
      ? fc.constantFrom<Method>("run", "get", "all", "iterate")
      : fc.constant("run"),
    format: fc.constantFrom<Format>("flat", "flat", "pluck", "raw", "expand", "safeIntegers"),
    values: fc.tuple(...Array.from(sql.matchAll(/\?/g), () => value)),
  }),
);
const exec = (...scripts: string[]): fc.Arbitrary<Action> =>
  fc.record({ type: fc.constant("exec"), sql: fc.constantFrom(...scripts) });
const transactionOf = (inner: fc.Arbitrary<Action>): fc.Arbitrary<Action> =>
  fc.record({
    type: fc.constant("transaction"),
    mode: fc.constantFrom<Mode>("deferred", "immediate", "exclusive"),
    actions: fc.array(inner, { maxLength: 3 }),
    throws: fc.boolean(),
  });
const action = fc.oneof(
  { weight: 10, arbitrary: statement },
  { weight: 4, arbitrary: exec(...controls) },
  { weight: 1, arbitrary: exec(...savepoints) },
  { weight: 1, arbitrary: exec("pragma user_version = 7", "delete from child; select 1") },
  { weight: 2, arbitrary: transactionOf(fc.oneof(statement, transactionOf(statement))) },
);
const program = fc.array(fc.record({ on: fc.constantFrom<0 | 1>(0, 1), action }), {
  minLength: 30,
  maxLength: 40,
});

function perform(db: Database, step: Action): unknown {
  if (step.type === "exec") return db.exec(step.sql) === db;
  if (step.type === "transaction") {
    const results: unknown[] = [];
    const body = db.transaction(() => {
      for (const inner of step.actions) results.push(completionOf(() => perform(db, inner)));
      if (step.throws) throw new Error("undo");
    });
    return [completionOf(body[step.mode]), results];
  }
  const prepared = db.prepare(step.sql);
  if (prepared.reader && step.format !== "flat") prepared[step.format]();
  const returned = prepared[step.method](...step.values);
  const result = step.method === "iterate" ? [...Object(returned)] : returned;
  return [prepared.reader, prepared.readonly, result];
}

/** Returns the completion of each step, and at last the content of the tables. */
function trace(side: Side, steps: readonly Step[]): unknown[] {
  connect(side).exec(`${SCHEMA}; pragma user_version = 0`).close();
  const connections = [connect(side), connect(side)] as const;
  const completions: unknown[] = steps.map(({ on, action: each }) => {
    const db = connections[on];
    return { on, each, ...completionOf(() => perform(db, each)), isOpen: db.inTransaction };
  });
  for (const db of connections) db.close();
  const last = connect(side);
  completions.push(["parent", "child"].map((name) => last.prepare(`select * from ${name}`).all()));
  last.close();
  return completions;
}

/** SQLite rejects a write after any other commit. This driver does so only after a conflict. */
function untilStaleSnapshot(steps: readonly Step[]): readonly Step[] {
  const texts = trace(real, steps).map((each) => JSON.stringify(each, withoutBigints));
  const first = texts.findIndex((text) => text.includes("SQLITE_BUSY_SNAPSHOT"));
  return first === -1 ? steps : steps.slice(0, first);
}

function withoutBigints(_key: string, part: unknown): unknown {
  return typeof part === "bigint" ? String(part) : part;
}

test("random programs on two connections behave as with the real better-sqlite3", async () => {
  const property = fc.property(program, (generated) => {
    const steps = untilStaleSnapshot(generated);
    const expected = trace(real, steps);
    const actual = trace(ours, steps);
    for (const [at, completion] of expected.entries()) expect(actual[at]).toStrictEqual(completion);
  });
  await fc.assert(property, { numRuns: 30, endOnFailure: true });
});
