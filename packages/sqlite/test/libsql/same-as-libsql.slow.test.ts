// Runs each case with the real `@libsql/client` on its own SQLite, and with a cluster: through the
// client in the process, and through the real client over Hrana.

import { type Client, createClient, type ResultSet } from "@libsql/client";
import { describe, expect, it, onTestFinished } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

type Step = (client: Client) => Promise<unknown>;

const schema = `
  drop table if exists posts;
  drop table if exists users;
  create table users (id integer primary key, name text unique, data blob);
  create table posts (user integer references users on delete cascade, title text not null);
  insert into users (name) values ('ada');
  insert into posts values (1, 'first');`;
const contents = "select name, (select count(*) from posts where user = id) from users";
const insert = (name: string) => `insert into users (name) values ('${name}')`;

const cases: Record<string, Step> = {
  "a query": (c) => c.execute("select id, name, data, 1.5 as real from users"),
  "a query without rows": (c) => c.execute("select name from users where 0"),
  "columns with the same name": (c) => c.execute("select 1 as a, 2 as a, 3 as __proto__"),
  "separate values": (c) => c.execute("select ?, ?, ?", ["é😀", null, 7n]),
  "numbers as reals": (c) => c.execute({ sql: "select typeof(?), 1 / ?", args: [1, 2] }),
  "dates and booleans": (c) => c.execute("select ?, ?, ?", [new Date(1e12), true, false]),
  bytes: (c) => c.execute("select ?, ?", [Uint8Array.of(1, 2).buffer, Buffer.from("abcd")]),
  "named values": (c) => c.execute("select :a, @b, $c, :a", { a: "x", "@b": "y", $c: "z" }),
  "an unused named value": (c) => c.execute("select :a, ':b' -- :b", { a: "x", b: "y" }),
  "numbered parameters": (c) => c.execute("select ?2, ?1", ["x", "y"]),
  "a list for named parameters": (c) => c.execute("select $1, $2, $1", ["x", "y"]),
  "an insert": async (c) => (await c.execute(insert("bob"))).toJSON(),
  "an update": (c) => c.execute("update users set name = 'eve'"),
  "a delete that cascades": (c) => c.execute("delete from users"),
  "a syntax error": (c) => c.execute("selec 1"),
  "a duplicate": (c) => c.execute(insert("ada")),
  "a missing parent": (c) => c.execute("insert into posts values (9, 'x')"),
  "an integer above 2^53": (c) => c.execute("select 9007199254740993"),
  "an undefined value": (c) => c.execute("select ?", [undefined as never]),
  "an infinite value": (c) => c.execute("select ?", [Infinity]),
  "a value above 2^63": (c) => c.execute("select ?", [2n ** 63n]),
  "an infinite result": (c) => c.execute("select 1e999, -1e999"),
  "an empty batch": (c) => c.batch([]),
  "a batch of all forms": (c) =>
    c.batch([insert("bob"), ["select ?", ["x"]], { sql: contents }, [contents]], "write"),
  "a batch that fails": (c) => c.batch([insert("bob"), insert("ada"), insert("eve")]),
  "a batch that fails at its commit": (c) =>
    c.batch(["pragma defer_foreign_keys = on", "insert into posts values (9, 'x')"]),
  "a read batch": (c) => c.batch([contents, "select 2"], "read"),
  "a migration that rebuilds a parent": (c) =>
    c.migrate([
      "create table new (id integer primary key, name text)",
      "insert into new select id, name from users",
      "drop table users",
      "alter table new rename to users",
    ]),
  "a migration that fails": (c) => c.migrate([insert("bob"), insert("ada")]),
  "a transaction with a failed statement": async (c) => {
    const tx = await c.transaction();
    const results = await tx.batch([insert("bob"), contents]);
    const failure = await tx.execute(insert("bob")).catch(({ code }) => code);
    await tx.executeMultiple(`${insert("eve")}; ${insert("joe")}`);
    const wasClosed = tx.closed;
    await tx.commit();
    await tx.rollback();
    return [results, failure, wasClosed, tx.closed];
  },
  "a rollback": async (c) => {
    const tx = await c.transaction("deferred");
    await tx.execute(insert("bob"));
    await tx.rollback();
    return tx.execute("select 1");
  },
  "a commit after close": async (c) => {
    const tx = await c.transaction("write");
    await tx.execute(insert("bob"));
    tx.close();
    return tx.commit();
  },
  "a script that fails": (c) => c.executeMultiple(["bob", "ada", "eve"].map(insert).join(";")),
  "a script with transactions": (c) =>
    c.executeMultiple(`
      BEGIN; ${insert("a;b")}; /* ; */ COMMIT; -- ;
      begin immediate transaction; ${insert("bob")}; rollback;
      begin; savepoint s; ${insert("eve")}; rollback to s; ${insert("joe")}; end`),
  "a script that fails in a transaction": (c) =>
    c.executeMultiple(`${insert("bob")}; begin; ${insert("eve")}; ${insert("ada")}; commit`),
  "a script without its commit": (c) => c.executeMultiple(`begin; ${insert("bob")}`),
  "a script without its begin": (c) => c.executeMultiple("commit"),
  "a script with two begins": (c) => c.executeMultiple("begin; begin"),
  "a script with a trigger": (c) =>
    c.executeMultiple(`
      create trigger greet after insert on users begin
        insert into posts values (new.id, case when 1 then 'hello' end);
        select case when 1 then 2 end;
      end;
      ${insert("bob")}`),
  "a script that rebuilds a parent": (c) =>
    c.executeMultiple(`
      PRAGMA foreign_keys=OFF; begin;
      create table new (id integer primary key, name text);
      insert into new select id, name from users;
      drop table users; alter table new rename to users;
      commit; PRAGMA foreign_keys=ON;`),
};

const integers: Record<string, Step> = {
  integers: (c) => c.execute("select 1 as one, -9223372036854775808 as least, 2.0 as real"),
};

describe.each(["in the process", "over Hrana"])("the client %s", (way) => {
  it.each([
    ["number", cases],
    ["bigint", integers],
    ["string", integers],
  ] as const)("behaves like libsql with the intMode %s", async (intMode, steps) => {
    const cluster = await VirtualCluster.start();
    const hasDetails = way === "in the process";
    const ours = hasDetails
      ? libsql(cluster.follower, { intMode })
      : (await HranaService.start(cluster.follower)).client("write", intMode);
    // After some errors, a connection of libsql can no longer drop its tables.
    const newReal = () => {
      const real = createClient({ url: ":memory:", intMode });
      onTestFinished(() => real.close());
      return real;
    };

    const observed = await cluster.settle(observeAll(() => ours, steps, hasDetails));

    expect(observed).toEqual(await observeAll(newReal, steps, hasDetails));
  });
});

async function observeAll(open: () => Client, steps: Record<string, Step>, hasDetails: boolean) {
  const observed: Record<string, unknown> = {};
  for (const [name, step] of Object.entries(steps)) {
    const client = open();
    await client.executeMultiple(`begin; ${schema} commit`);
    observed[name] = await observe(client, step, hasDetails);
  }
  return observed;
}

/** Returns the result or the error, and the rows afterwards. Hrana has no detailed codes. */
async function observe(client: Client, step: Step, hasDetails: boolean): Promise<unknown> {
  const result = await step(client).then(comparable, (error) => {
    const { name, code, statementIndex, extendedCode, rawCode } = error;
    const classes = [RangeError, TypeError];
    const isInstance = classes.map((each) => error instanceof each);
    // Here, even the error for a wrong value has a code.
    if (!name.startsWith("Libsql")) return { name, isInstance };
    return { name, isInstance, code, statementIndex, ...(hasDetails && { extendedCode, rawCode }) };
  });
  return { result, afterwards: comparable(await client.execute(contents)) };
}

/** libsql reports the counters of earlier statements for a statement that has changed no rows. */
function comparable(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(comparable);
  if (!isResultSet(value)) return value;
  const { lastInsertRowid: _rowid, rowsAffected: _count, ...json } = value.toJSON();
  return { json, rows: value.rows.map((row) => Object.getOwnPropertyDescriptors(row)) };
}

function isResultSet(value: unknown): value is ResultSet {
  return "toJSON" in Object(value);
}
