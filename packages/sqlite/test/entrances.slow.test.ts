// Every way to send SQL, against every guard.

import { AsyncLocalStorage } from "node:async_hooks";
import type { DatabaseSync } from "node:sqlite";
import type { Client } from "@libsql/client";
import { LibsqlDialect } from "@libsql/kysely-libsql";
import { drizzle } from "drizzle-orm/libsql";
import { CompiledQuery, Kysely } from "kysely";
import { describe, expect, it } from "vitest";
import type { Database } from "../src/index.ts";
import { libsql } from "../src/libsql/index.ts";
import { HranaService } from "./support/hrana-service.ts";
import { expectEverywhere, sleep } from "./support/steps.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

type Run = (sql: string) => Promise<unknown>;
type Transact = (callback: (run: Run) => Promise<unknown>) => Promise<unknown>;
/** The entrances of one client. */
type Entrances = { calls: Record<string, Run>; transactions: Record<string, Transact> };

const user = new AsyncLocalStorage<string>();
const schema = `
  create table t (a);
  create table users (id integer primary key, name unique);
  create table seen (id default (last_insert_rowid()), changes default (changes()), user)`;

function ofClient(client: Client): Entrances {
  const orm = drizzle({ client });
  // One instance would make its own calls wait for its transaction, before they reach the client.
  const kysely = () => new Kysely({ dialect: new LibsqlDialect({ client: client as never }) });
  return {
    calls: {
      execute: (sql) => client.execute(sql),
      batch: (sql) => client.batch([sql]),
      script: (sql) => client.executeMultiple(sql),
      migrate: (sql) => client.migrate([sql]),
      Drizzle: async (sql) => orm.run(sql),
      Kysely: (sql) => kysely().executeQuery(CompiledQuery.raw(sql)),
    },
    transactions: {
      "Drizzle's transaction": (work) => orm.transaction((tx) => work(async (sql) => tx.run(sql))),
      "Kysely's transaction": (work) =>
        kysely()
          .transaction()
          .execute((tx) => work((sql) => tx.executeQuery(CompiledQuery.raw(sql)))),
    },
  };
}

function inProcess(db: Database): Entrances {
  const { calls, transactions } = ofClient(libsql(db));
  const steps = [schema];
  return {
    calls: {
      ...calls,
      "db.execute": (sql) => db.execute(sql),
      "db.batch": (sql) => db.batch(() => [{ sql }]),
      "db.migrate": (sql) => db.migrate([...steps, sql]).then(() => steps.push(sql)),
    },
    transactions: {
      ...transactions,
      "db.transaction": (work) => db.transaction((tx) => work(tx.execute)),
    },
  };
}

async function start(way = "in the process") {
  const connections: DatabaseSync[] = [];
  const setup = (connection: DatabaseSync): void => {
    connections.push(connection);
    connection.function("current_user", () => user.getStore() ?? null);
  };
  const cluster = await VirtualCluster.start([schema], { setup });
  const db = cluster.follower;
  const service = await HranaService.start(db);
  const { calls, transactions } =
    way === "over Hrana" ? ofClient(service.client("write")) : inProcess(db);
  const entrances = Object.entries(calls);
  for (const [name, transact] of Object.entries(transactions)) {
    entrances.push([name, (sql) => transact((run) => run(sql))]);
  }
  const failureOf = (call: Promise<unknown>) => cluster.settle(call).then(() => "none", withCause);
  return { cluster, db, service, connections, entrances, transactions, failureOf };
}

function withCause(error: Error): string {
  return `${error.message} ${String(error.cause)}`;
}

/** A client in the process is one connection, so it has a state. The other entrances have none. */
const rejectionsWithoutState = {
  "insert into t values (last_insert_rowid())": "shared between callers",
  "insert into t values (total_changes())": "every caller's writes",
  "pragma recursive_triggers = on": "only affect one connection",
};

function hasState(way: string, entrance: string): boolean {
  return way === "in the process" && !entrance.startsWith("db.");
}

/** A remote transaction has one stream for all its statements, so a pragma lasts until its end. */
const inRemoteTransaction = { "pragma recursive_triggers = on": /^none$/ };

const rejections = {
  "insert into t values (?)": /missing value|given 0 values/,
  "insert into t values (:a)": /missing value .*":a"/,
  "create temp table x (a)": "can't outlive",
  "create trigger temp.x after insert on t begin select 1; end": "can't outlive",
  "drop table quorate_reset": "shared by all callers",
  "pragma TEMP.application_id = 1": "shared by all callers",
  "pragma max_page_count = 9": "only affect one connection",
  "pragma user_version = 0": "count migration steps",
  "pragma writable_schema = on": "replication depends",
  "attach ':memory:' as other": "only one database file",
  "select fts3_tokenizer('simple')": "process's memory",
};

describe.each(["in the process", "over Hrana"])("every entrance %s", (way) => {
  it("rejects the same statements", async () => {
    const { cluster, entrances, failureOf } = await start(way);

    for (const [name, run] of entrances) {
      const expected = {
        ...rejections,
        ...(!hasState(way, name) && rejectionsWithoutState),
        ...(way === "over Hrana" && name.endsWith("transaction") && inRemoteTransaction),
      };
      for (const [sql, reason] of Object.entries(expected)) {
        expect.soft(await failureOf(run(sql)), `${name}: ${sql}`).toMatch(reason);
      }
    }

    await expectEverywhere(cluster, "select * from t", []);
  });

  it("shows no rowid, count or context of another caller", async () => {
    const { cluster, db, entrances, failureOf } = await start(way);
    await cluster.settle(db.sql`insert into users (id) values (1000)`);
    const expected = [];
    let previous = { id: 0, changes: 0 };

    for (const [name, run] of entrances) {
      await cluster.settle(db.sql`insert into users (name) values (${name})`);
      const insert = (sql: string) => user.run("ada", () => failureOf(run(sql)));
      const failure = await insert("insert into seen (user) values (current_user())");
      // A connection keeps its own rowid and count. The other entrances have to supply the values.
      expect(failure).toMatch(hasState(way, name) ? /^none$/ : /shared between callers/);
      if (!hasState(way, name)) await insert("insert into seen values (0, 0, current_user())");
      expected.push({ id: 0, changes: 0, ...(hasState(way, name) && previous), user: null });
      if (hasState(way, name)) previous = { id: expected.length, changes: 1 };
    }

    await expectEverywhere(cluster, "select * from seen", expected);
  });

  it("rejects a write beside the transaction that waits for it", async () => {
    const { cluster, entrances, transactions, failureOf } = await start(way);

    for (const [outer, transact] of Object.entries(transactions)) {
      let failures: string[] = [];
      const transaction = transact(async (run) => {
        await run("insert into t values ('debit')");
        const strays = entrances.map(([name, stray]) =>
          stray("insert into t values ('credit')").then(() => name, withCause),
        );
        failures = await Promise.all(strays);
        throw new Error("rolled back by its callback");
      });
      expect.soft(await failureOf(transaction), `in ${outer}`).toMatch("by its callback");
      expect
        .soft(failures, `in ${outer}`)
        .toEqual(
          entrances.map(() => expect.stringMatching(/would deadlock|waiting for this write/)),
        );
    }

    await expectEverywhere(cluster, "select * from t", []);
  });

  it("lets concurrent writes and transactions succeed", async () => {
    const { cluster, entrances } = await start(way);

    const writes = entrances.toReversed().map(([, run]) => run("insert into t values (1)"));
    await cluster.settle(Promise.all(writes));

    await expectEverywhere(cluster, "select count(*) n from t", [{ n: entrances.length }]);
  });
});

describe("a write beside the transaction of an ORM", () => {
  it("fails even before the first statement, and across a change of the leader", async () => {
    const { cluster, db, failureOf } = await start();
    const orm = drizzle({ client: libsql(db) });
    const credit = async () => orm.run("insert into t values ('credit')");

    const early = await failureOf(orm.transaction(credit));
    const interrupted = orm.transaction(async (tx) => {
      await tx.run("insert into t values ('debit')");
      await Promise.all([credit(), cluster.leader.node.raft.transferLeadership(db.node.id)]);
    });

    expect(early).toMatch("SQLITE_BUSY");
    expect(await failureOf(interrupted)).toMatch("rolled back");
    await expectEverywhere(cluster, "select * from t", []);
  });

  it("ends without an effect at its timeout, its abort and the close of its node", async () => {
    const { cluster, db } = await start();
    await libsql(db).transaction();
    const aborting = new AbortController();
    const bounds = [{ timeoutMs: 10 }, { signal: aborting.signal }, {}];

    const writes = Promise.allSettled(bounds.map((each) => db.execute("delete from t", [], each)));
    aborting.abort();
    await cluster.clock.run(20);
    await cluster.crash(db.node.id);

    const codes = ["SQLITE_BUSY", "QUORATE_ABORTED", "QUORATE_CLOSED"];
    expect(await writes).toMatchObject(
      codes.map((code) => ({ reason: { code, outcome: "none" } })),
    );
  });

  it("succeeds if it is of another client, or if the transaction was forgotten", async () => {
    const { cluster, db, service } = await start();
    const forgotten = await libsql(db).transaction();
    await cluster.settle(forgotten.execute("insert into t values (0)"));

    const remote = service.client("write").execute("insert into t values (1)");
    const later = sleep(cluster, 5001).then(() => db.sql`insert into t values (1)`);
    await cluster.settle(Promise.all([remote, later]));

    await expectEverywhere(cluster, "select * from t", [{ a: 1 }, { a: 1 }]);
  });
});

it("an insert that adds no row does not report the rowid of another caller", async () => {
  const { cluster, db } = await start();
  await cluster.settle(db.sql`insert into users (name) values ('ada'), ('ben')`);

  const results = db.batch((sql) => [
    sql`insert or ignore into users (name) values ('ada')`,
    sql`select last_insert_rowid() as id`,
    sql`insert into users (name) values ('ada') on conflict do update set name = name`,
  ]);

  const expected = [{}, { rows: [{ id: 0 }] }, { lastInsertRowid: 0 }];
  expect(await cluster.settle(results)).toMatchObject(expected);
});

it("no read sees a context, or a pragma of an earlier read", async () => {
  const { cluster, db } = await start();
  const view = await libsql(db).transaction("read");
  await cluster.settle(db.sql`pragma defer_foreign_keys = on`);

  expect(await db.stale.sql`pragma defer_foreign_keys`).toEqual([{ defer_foreign_keys: 0 }]);
  for (const reader of [db, db.stale, view]) {
    const read = user.run("ada", async () => reader.execute("select current_user() as user"));
    expect(await cluster.settle(read)).toMatchObject({ rows: [{ user: null }] });
  }
});

it("nothing is written past a batch, past the log, or without its options", async () => {
  const { cluster, db, connections, failureOf } = await start();
  const insert = "insert into t values (1)";
  const keyed = { idempotencyKey: "a" } as never;

  const pastBatch = await failureOf(db.batch(() => [db.execute(insert) as never]));
  const withKey = await failureOf(db.transaction((tx) => tx.execute(insert, [], keyed)));

  expect.soft(pastBatch).toMatch("aren't part of the batch");
  expect.soft(withKey).toMatch("options passed to `transaction`");
  await expectEverywhere(cluster, "select * from t", []);
  for (const kept of connections.filter(({ isOpen }) => isOpen)) {
    expect(() => kept.exec(insert)).toThrow("not authorized");
  }
});
