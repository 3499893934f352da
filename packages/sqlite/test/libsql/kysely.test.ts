// The real Kysely with the dialect for libsql, on a follower.

import { LibsqlDialect } from "@libsql/kysely-libsql";
import { type Generated, Kysely, SqliteAdapter, sql } from "kysely";
import { type Migration, Migrator } from "kysely/migration";
import { describe, expect, it } from "vitest";
import type { Database } from "../../src/database.ts";
import { libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

type Tables = { stock: { id: Generated<number>; item: string; n: number } };

const migrations: Record<string, Migration> = {
  "1": {
    up: (db) =>
      db.schema
        .createTable("stock")
        .addColumn("id", "integer", (column) => column.primaryKey())
        .addColumn("item", "text")
        .addColumn("n", "integer")
        .execute(),
  },
  "2": {
    async up(db) {
      await sql`insert into stock (item, n) values ('tea', 5)`.execute(db);
    },
  },
};
const provider = { getMigrations: async () => migrations };

/** The two classes of docs/sqlite/tools.md. */
class ClusterAdapter extends SqliteAdapter {
  override get supportsTransactionalDdl() {
    return true;
  }
  override get supportsMultipleConnections() {
    return true;
  }
}
class ClusterDialect extends LibsqlDialect {
  override createAdapter() {
    return new ClusterAdapter();
  }
}

function kyselyOf(db: Database, Dialect: typeof LibsqlDialect = ClusterDialect): Kysely<Tables> {
  return new Kysely({ dialect: new Dialect({ client: libsql(db) }) });
}

function remoteMigrator(service: HranaService, Dialect: typeof LibsqlDialect): Migrator {
  const client = service.client("write") as never; // the dialect has its own copy of the types
  return new Migrator({ db: new Kysely({ dialect: new Dialect({ client }) }), provider });
}

async function start() {
  const cluster = await VirtualCluster.start();
  const kysely = kyselyOf(cluster.follower);
  const { error } = await cluster.settle(new Migrator({ db: kysely, provider }).migrateToLatest());
  expect(error).toBeUndefined();
  return { cluster, kysely };
}

describe("Kysely", () => {
  it("commits and rolls back transactions", async () => {
    const { cluster, kysely } = await start();

    const committing = kysely.transaction().execute((tx) => {
      return tx.insertInto("stock").values({ item: "jam", n: 1 }).executeTakeFirst();
    });
    const failing = kysely.transaction().execute(async (tx) => {
      await tx.deleteFrom("stock").execute();
      throw new Error("sold out");
    });

    const [committed, failed] = await cluster.settle(Promise.allSettled([committing, failing]));
    expect(committed).toMatchObject({ value: { insertId: 2n, numInsertedOrUpdatedRows: 1n } });
    expect(failed).toMatchObject({ reason: { message: "sold out" } });
    const rows = await cluster.settle(kysely.selectFrom("stock").select("item").execute());
    expect(rows).toEqual([{ item: "tea" }, { item: "jam" }]);
  });

  it("finds no table of Quorate in its introspection", async () => {
    const { cluster, kysely } = await start();

    const tables = await cluster.settle(kysely.introspection.getTables());

    expect(tables.map(({ name }) => name)).toEqual(["stock"]);
    expect(tables[0]?.columns.map(({ name }) => name)).toEqual(["id", "item", "n"]);
  });

  it.each([
    ["with the plain dialect", LibsqlDialect, {}],
    [
      "with its own table names",
      LibsqlDialect,
      { migrationTableName: "a", migrationLockTableName: "b" },
    ],
    ["with transactions disabled", ClusterDialect, { disableTransactions: true }],
  ])("refuses a migrator %s before it runs a migration", async (_, Dialect, options) => {
    const cluster = await VirtualCluster.start();
    const db = kyselyOf(cluster.follower, Dialect);

    const migrate = () => new Migrator({ db, provider, ...options }).migrateToLatest();
    const results = await cluster.settle(Promise.all([migrate(), migrate()]));

    const error = { hint: expect.stringContaining("ClusterDialect") };
    expect(results).toMatchObject([{ error }, { error }]);
    const stock = cluster.leader.sql`select name from sqlite_schema where name = 'stock'`;
    expect(await cluster.settle(stock)).toEqual([]);
  });

  it("only runs a remote migrator if it uses a transaction", async () => {
    const cluster = await VirtualCluster.start();
    const service = await HranaService.start(cluster.follower);
    const migratorWith = (Dialect: typeof LibsqlDialect) => remoteMigrator(service, Dialect);

    const refused = await cluster.settle(migratorWith(LibsqlDialect).migrateToLatest());
    const accepted = await cluster.settle(migratorWith(ClusterDialect).migrateToLatest());

    expect(refused.error).toMatchObject({ message: expect.stringContaining("ClusterDialect") });
    expect(accepted).toMatchObject({ results: [{ status: "Success" }, { status: "Success" }] });
    expect(await cluster.settle(migratorWith(LibsqlDialect).getMigrations())).toHaveLength(2);
  });

  it("lets a remote program list and run migrations once it has the right dialect", async () => {
    const cluster = await VirtualCluster.start();
    const service = await HranaService.start(cluster.follower);
    await cluster.settle(remoteMigrator(service, LibsqlDialect).migrateToLatest());
    const migrator = remoteMigrator(service, ClusterDialect);

    const listed = await cluster.settle(migrator.getMigrations());
    const migrated = await cluster.settle(migrator.migrateToLatest());

    expect(listed).toHaveLength(2);
    expect(migrated).toMatchObject({ results: [{ status: "Success" }, { status: "Success" }] });
  });

  it("runs a query that resembles the migrator's after refusing a migrator", async () => {
    const cluster = await VirtualCluster.start();
    const db = kyselyOf(cluster.follower, LibsqlDialect);
    await cluster.settle(sql`create table events (name, timestamp)`.execute(db));
    await cluster.settle(new Migrator({ db, provider }).migrateToLatest());

    const events = sql`select "name", "timestamp" from "events"`.execute(db);

    expect(await cluster.settle(events)).toMatchObject({ rows: [] });
  });

  it("lists the migrations outside a transaction", async () => {
    const { cluster, kysely } = await start();

    const listed = await cluster.settle(new Migrator({ db: kysely, provider }).getMigrations());

    expect(listed).toMatchObject([{ executedAt: expect.any(Date) }, { name: "2" }]);
  });

  it("applies each migration once if three nodes run its migrator in a transaction", async () => {
    const cluster = await VirtualCluster.start();

    const migrating = [...cluster.running.values()].map((db) => {
      return new Migrator({ db: kyselyOf(db), provider }).migrateToLatest();
    });
    const results = await cluster.settle(Promise.all(migrating));

    expect(results.flatMap(({ error }) => error ?? [])).toEqual([]);
    const rows = await cluster.settle(cluster.leader.sql`select item from stock`);
    expect(rows).toEqual([{ item: "tea" }]);
  });
});
