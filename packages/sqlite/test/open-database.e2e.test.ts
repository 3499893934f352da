// `openDatabase` with its worker thread and real files, on one member.

import { readdirSync, rmdirSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { healthOf, locks, start } from "quorate";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { type Database, openDatabase } from "../src/index.ts";
import { sqliteFile } from "./support/plain-sqlite.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const steps = ["create table orders (id integer primary key, item text)"];

async function twoFreeAddresses(): Promise<readonly string[]> {
  await using one = await start({ state: {}, data: ":memory:", admin: 0 });
  await using other = await start({ state: {}, data: ":memory:", admin: 0 });
  return [one, other].map(({ adminUrl = "" }) => new URL(adminUrl).host);
}

describe("a node that runs alone", () => {
  it("keeps its rows across a restart", async () => {
    const data = temporaryDirectory();
    const first = await openDatabase({ data });
    await first.migrate(steps);
    await first.sql`insert into orders (item) values (${"tea"})`;
    await first.close();

    await using second = await openDatabase({ data });
    await second.migrate(steps);

    expect(await second.stale.sql`select * from orders`).toEqual([{ id: 1, item: "tea" }]);
  });

  it.each([
    { variable: "", option: undefined, level: "linearizable" },
    { variable: "lease", option: undefined, level: "lease" },
    { variable: "linearizable", option: "lease", level: "lease" },
  ] as const)(
    "reads at $level with the variable '$variable' and the option $option",
    async (row) => {
      vi.stubEnv("QUORATE_CONSISTENCY", row.variable);
      onTestFinished(() => void vi.unstubAllEnvs());
      await using db = await openDatabase({ data: temporaryDirectory(), consistency: row.option });
      expect(db.router.consistency).toBe(row.level);
    },
  );

  it.each(["QUORATE_DATABASE", "QUORATE_STANDBY", "QUORATE_MEMBERS"])(
    "refuses %s, which it wouldn't use",
    async (name) => {
      vi.stubEnv(name, "true");
      onTestFinished(() => void vi.unstubAllEnvs());
      await expect(openDatabase({ data: temporaryDirectory() })).rejects.toThrow(`${name} is set`);
    },
  );

  it("rejects an unknown level of reads, as an option and as a variable", async () => {
    const data = temporaryDirectory();
    // @ts-expect-error -- Stale reads have their own methods.
    await expect(openDatabase({ data, consistency: "stale" })).rejects.toThrow(/^consistency must/);
    vi.stubEnv("QUORATE_CONSISTENCY", "strong");
    onTestFinished(() => void vi.unstubAllEnvs());
    await expect(openDatabase({ data })).rejects.toThrow(
      /^environment variable QUORATE_CONSISTENCY must/,
    );
  });

  it("is not disturbed by a second start in its directory, which waits for it", async () => {
    const data = temporaryDirectory();
    await using db = await openDatabase({ data });
    await db.migrate(steps);

    const firstEvent = Promise.withResolvers<unknown>();
    const opening = openDatabase({ data, onEvent: firstEvent.resolve });
    expect(await Promise.race([firstEvent.promise, opening])).toMatchObject({
      code: "QUORATE_DATA_LOCKED",
    });

    await db.sql`insert into orders (item) values (${"tea"})`;
    await db.close();
    await using successor = await opening;
    expect(await successor.sql`select * from orders`).toEqual([{ id: 1, item: "tea" }]);
  });

  it("returns no row that another program has changed while it was stopped", async () => {
    const data = temporaryDirectory();
    const first = await openDatabase({ data });
    await first.migrate([...steps, "insert into orders (item) values ('tea')"]);
    await first.close();
    rmdirSync(join(data, "sqlite", "database-0.sqlite-shm"));
    const outside = new DatabaseSync(join(data, "sqlite", "database-0.sqlite"));
    outside.exec("update orders set item = 'gin'");
    outside.close();
    utimesSync(join(data, "sqlite", "database-0.sqlite"), 1, 1);

    const read = async () => {
      await using second = await openDatabase({ data, onEvent: () => {} });
      return await second.stale.sql`select item from orders`;
    };

    await expect(read()).rejects.toMatchObject({ code: "QUORATE_STATE_CORRUPT" });
  });

  it("frees its directory if the signal aborts its start", async () => {
    const data = temporaryDirectory();
    const controller = new AbortController();
    const { signal } = controller;

    const aborted = openDatabase({ data, signal, onEvent: () => controller.abort() });

    await expect(aborted).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
    await using db = await openDatabase({ data });
    await db.migrate(steps);
  });

  it("stops waiting for its admin port if the signal aborts", async () => {
    await using predecessor = await start({ state: {}, data: ":memory:", admin: 0 });
    const controller = new AbortController();

    const opening = openDatabase({
      data: ":memory:",
      admin: new URL(predecessor.adminUrl ?? "").host,
      signal: controller.signal,
      onEvent(event) {
        if ("code" in event && event.code === "QUORATE_ADDRESS_IN_USE") controller.abort();
      },
    });

    await expect(opening).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
  });

  it("makes checkpoints while it waits for its admin port", async () => {
    await using predecessor = await start({ state: {}, data: ":memory:", admin: 0 });
    const [a = "", b = ""] = await twoFreeAddresses();
    const shared = { members: { a, b }, closeTimeoutMs: 0, onEvent() {} };
    const data = temporaryDirectory();
    const admin = new URL(predecessor.adminUrl ?? "").host;
    const pageLimits = { checkpointFrames: 16 };
    const opening = openDatabase({ ...shared, id: "a", data, admin, pageLimits });
    await using other = await openDatabase({ ...shared, id: "b", data: temporaryDirectory() });

    await other.migrate(steps);
    await other.sql`insert into orders (item) values (${"tea".repeat(50_000)})`;

    await expect.poll(() => readdirSync(data).join()).toMatch(/snapshot-\d/);
    await predecessor.close();
    await using waited = await opening;
    expect(await waited.sql`select id from orders`).toHaveLength(1);
  });

  it("writes a backup that SQLite opens, and that begins a new cluster", async () => {
    const backup = join(temporaryDirectory(), "shop.db");
    await using old = await openDatabase({ data: temporaryDirectory() });
    await old.migrate(steps);
    await old.sql`insert into orders (item) values (${"tea"})`;

    await old.backup(backup);

    using plain = new DatabaseSync(backup, { readOnly: true });
    expect(plain.prepare("select item from orders").all()).toEqual([{ item: "tea" }]);
    await using restored = await openDatabase({ data: temporaryDirectory(), from: backup });
    await restored.migrate(steps);
    expect(await restored.sql`select * from orders`).toEqual([{ id: 1, item: "tea" }]);
  });
});

describe("a database in memory", () => {
  it("has every feature, ignores the environment, and leaves nothing behind", async () => {
    const backup = join(temporaryDirectory(), "shop.db");
    const scratch = temporaryDirectory();
    vi.stubEnv("TMPDIR", scratch);
    vi.stubEnv("QUORATE_PEERS", "production.internal:7100");
    onTestFinished(() => void vi.unstubAllEnvs());
    const db = await openDatabase({ data: ":memory:", state: { locks: locks.state }, admin: 0 });

    await db.migrate(steps);
    await db.transaction((tx) => tx.sql`insert into orders (item) values ('tea')`);
    await db.backup(backup);
    await (await locks(db).acquire("import")).release();
    const metrics = await fetch(`${db.adminUrl}/metrics`);
    expect(await metrics.text()).toContain("quorate_database_bytes");
    expect(healthOf(db).database).toBeDefined();
    await db.close();

    expect(readdirSync(scratch)).toEqual([]);
    await using second = await openDatabase({ data: ":memory:", from: backup });
    expect(await second.stale.sql`select item from orders`).toEqual([{ item: "tea" }]);
  });
});

describe("a database whose peers have not started", () => {
  it("holds statements back until the file of the option from is imported", async () => {
    const { cluster, db } = await startFirst(sqliteFile("create table t (a)"));
    const early = Promise.all([
      db.stale.sql`select count(*) from t`,
      db.sql`select count(*) from t`,
      db.sql`insert into t values (1)`,
      db.transaction((tx) => tx.sql`insert into t values (2)`),
    ]);

    await cluster.settle(Promise.all([cluster.start("b"), cluster.start("c"), db.ready(), early]));

    expect(await db.stale.sql`select a from t order by a`).toEqual([{ a: 1 }, { a: 2 }]);
  });

  it("rejects a waiting call without effect at its timeout, its abort, or the close", async () => {
    const { cluster, db } = await startFirst(sqliteFile("create table t (a)"));
    const aborter = new AbortController();
    const calls = [{ timeoutMs: 100 }, { signal: aborter.signal }, {}].map((options) =>
      db.execute("insert into t values (1)", [], options).catch((error: unknown) => error),
    );

    await cluster.clock.run(200);
    aborter.abort();
    await db.close();

    expect(await cluster.settle(Promise.all(calls))).toMatchObject([
      { code: "QUORATE_NO_LEADER", outcome: "none" },
      { code: "QUORATE_ABORTED", outcome: "none" },
      { code: "QUORATE_CLOSED", outcome: "none" },
    ]);
  });
});

async function startFirst(from: string) {
  const cluster = new VirtualCluster();
  const running = Promise.withResolvers<Database>();
  cluster.start("a", { from, onRunning: running.resolve }).catch(() => {});
  return { cluster, db: await cluster.settle(running.promise) };
}

describe("a wrong option", () => {
  it("data that names a file points to the option from", async () => {
    await expect(openDatabase({ data: sqliteFile("create table t (a)") })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      outcome: "none",
      hint: expect.stringContaining("`from` option"),
    });
  });

  it("gets a list that has no rejected option", async () => {
    await expect(openDatabase({ file: "shop.db" } as never)).rejects.toMatchObject({
      hint: expect.stringMatching(/^the valid options are (?!.*random).*from/),
    });
  });
});

it("uses an inherited option, such as a getter of a class", async () => {
  await using db = await openDatabase(Object.create({ data: ":memory:", cluster: "shop" }));
  expect(db.node.cluster).toBe("shop");
});
