// Opens the SQLite databases that an earlier release stored, from their data directories, an
// encrypted archive and backup files.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { run } from "@quorate/testkit/processes";
import { describe, expect, onTestFinished, test } from "vitest";
import { migrations, shop, stateLimits } from "./programs.ts";
import {
  copySample,
  logger,
  places,
  quorate,
  recordedWith,
  restore,
  untilArchived,
} from "./samples.ts";

type Recorded = {
  readonly clusterId: string;
  readonly schema: readonly object[];
};

const recorded = recordedWith("format-1", "sqlite") as Recorded;
const RETIRED_KEY_ID = "ecbdb79ad6b110a4";
const state = { shop };
type Orders = Database<typeof state>;

/** Long enough to need an overflow page. */
const labelOf = (customer: number) => Uint8Array.from({ length: 6000 }, (_, at) => at * customer);
const contents = {
  schema: recorded.schema,
  customers: [
    { id: 1, name: "snapshot", city: "Köln" },
    { id: 2, name: "tail", city: null },
  ],
  orders: [1, 2].flatMap((customer) => [
    { id: 2 * customer - 1, customer, item: "Tee 🍵", price: 2.5, label: null },
    { id: 2 * customer, customer, item: "two  spaces", price: null, label: labelOf(customer) },
  ]),
  overview: places.map((name) => ({ name, orders: 2 })),
  checks: [{ integrity_check: "ok", user_version: migrations.length }],
};

const copy = () => copySample("format-1", "sqlite");
const keyFlags = (sample: string) => ["--archive-key-file", join(sample, "archive.key")];

async function open(options: DatabaseOptions<typeof state>): Promise<Orders> {
  const db = await openDatabase({ cluster: "orders", state, stateLimits, logger, ...options });
  onTestFinished(() => db.close());
  await db.ready();
  return db;
}

async function contentsOf(db: Orders) {
  return {
    schema: await db.sql`select name, sql from sqlite_schema order by name`,
    customers: await db.sql`select * from customers order by id`,
    orders: await db.sql`select * from orders order by id`,
    overview: await db.sql`select * from "Übersicht" order by name`,
    checks: await db.sql`select * from pragma_integrity_check, pragma_user_version`,
  };
}

/** Checks that the stored checksums accept the original steps, and only those. */
async function expectMigrated(db: Orders): Promise<void> {
  await db.migrate(migrations);
  for (const [at, step] of migrations.entries()) {
    await expect(db.migrate(migrations.with(at, `${step}; select 1`))).rejects.toMatchObject({
      code: "QUORATE_SQL_REJECTED",
      details: { step: at + 1 },
    });
  }
}

async function expectWritable(db: Orders): Promise<void> {
  await db.migrate([...migrations, "alter table customers add column tier default 'new'"]);
  // The third customer was deleted, and `autoincrement` never reuses an ID.
  const added = await db.sql`insert into customers (name) values ('today') returning id, tier`;
  expect(added).toEqual([{ id: 4, tier: "new" }]);
}

describe.each([
  ["data directory", async (sample: string) => join(sample, "data")],
  ["encrypted archive", (sample: string) => restore(join(sample, "archive"), ...keyFlags(sample))],
  ["backup file", (sample: string) => restore(join(sample, "backup.snapshot"))],
])("the %s", (_, dataOf) => {
  test("has every row, table record and migration, and accepts a write", async () => {
    const db = await open({ data: await dataOf(copy()) });
    expect(await contentsOf(db)).toEqual(contents);
    expect(await db.node.read.shop.orders("")).toEqual([
      ["snapshot", { item: "tea", count: 1 }],
      ["tail", { item: "tea", count: 2 }],
    ]);
    await expectMigrated(db);
    await expectWritable(db);
  });
});

test("a file from `db.backup` is imported along with its migration checksum", async () => {
  const sample = copy();
  const db = await open({ data: join(sample, "imported"), from: join(sample, "backup.sqlite") });
  expect(await contentsOf(db)).toEqual(contents);
  await expectMigrated(db);
  await expectWritable(db);
});

test("a retry with an idempotency key gets its first result and doesn't run again", async () => {
  const db = await open({ data: join(copy(), "data") });
  for (const [at, name] of places.entries()) {
    const customer = at + 1;
    const { rows } = await db.execute(
      "insert into customers (name) values (:name) returning id",
      { name },
      { idempotencyKey: `${name}-customer` },
    );
    expect(rows).toEqual([{ id: customer }]);
    await db.batch(
      (sql) => [
        {
          sql: "insert into orders (price, customer, item) values (:price, :customer, :item)",
          values: { price: 2.5, item: "Tee 🍵", customer },
        },
        sql`insert into orders (customer, label) values (${customer}, ${labelOf(customer)})`,
      ],
      { idempotencyKey: `${name}-orders` },
    );
  }
  expect(await contentsOf(db)).toEqual(contents);
});

test("the node carries on uploading to its encrypted archive", async () => {
  const sample = copy();
  const archive = join(sample, "archive");
  const archiveKeyFile = join(sample, "archive.key");
  const db = await open({ data: join(sample, "data"), archive, archiveKeyFile });
  expect(db.node.raft.currentStatus().clusterId).toBe(recorded.clusterId);
  await expectWritable(db);
  const written = await contentsOf(db);
  await untilArchived(db.node.raft);
  await db.close();

  await quorate("archive", "verify", archive, ...keyFlags(sample));
  const restored = await open({ data: await restore(archive, ...keyFlags(sample)) });
  expect(await contentsOf(restored)).toEqual(written);
});

test("encrypted objects say which key they need", async () => {
  const sample = copy();
  const keyFile = join(sample, "archive.key");
  const [newestKey = ""] = readFileSync(keyFile, "utf8").split("\n");
  writeFileSync(keyFile, newestKey);
  const restoring = restore(join(sample, "archive"), ...keyFlags(sample));
  await expect(restoring).rejects.toThrow(RETIRED_KEY_ID);
});

test("the better-sqlite3 driver recognizes its marker and opens the data behind it", async () => {
  const cwd = copySample("format-1", "driver");
  const application = `
    import Database from "${import.meta.resolve("@quorate/better-sqlite3")}";
    const db = new Database("app.db");
    db.exec("insert into notes (text) values ('today')");
    console.log(db.prepare("select text from notes order by id").pluck().all().join());
    db.close();`;
  writeFileSync(join(cwd, "app.mjs"), application);
  const output = await run([process.execPath, "--conditions=quorate-source", "app.mjs"], {
    cwd,
    env: { QUORATE_DATABASE: "app.db" },
  });
  expect(output).toContain("imported,snapshot,tail,today\n");
});
