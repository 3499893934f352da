// The way in: the option `from`, and a cluster that had only tables.

import {
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { defineState, table } from "@quorate/state";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it } from "vitest";
import { type Database, openDatabase } from "../../src/index.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { insertBlobs, sqliteFile } from "../support/plain-sqlite.ts";
import { expectEverywhere, runUntil, smallLimits, watch } from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const oneRow = "create table t (a); insert into t (rowid, a) values (7, '茶')";
/** The import of these rows needs three requests. */
const manyRows = `create table t (a); ${insertBlobs("t", { count: 300, sizeBytes: 3000 })}`;
const count = "select count(*) as n from t";
const notImported = { details: { reason: "notImported" } };

function spoilIndex(path: string): void {
  const indexed = "create table t (a unique); insert into t values ('tea')";
  const bytes = readFileSync(sqliteFile(indexed));
  bytes.write("sea", bytes.indexOf("tea"));
  writeFileSync(path, bytes);
}

/** Returns a function that writes the files of a program that was killed. */
function withWal(change: (wal: Buffer) => Buffer, rolledBack = ""): (path: string) => void {
  return (path) => {
    const original = sqliteFile("pragma journal_mode = wal; create table t (a)");
    using running = new DatabaseSync(original);
    running.exec(`pragma synchronous = off; pragma cache_size = 2; begin; ${rolledBack}; rollback`);
    running.exec("insert into t values (1); insert into t values (2)");
    copyFileSync(original, path);
    writeFileSync(`${path}-wal`, change(readFileSync(`${original}-wal`)));
  };
}

function inWalMode(pageBytes: number): (path: string) => void {
  const pragmas = `pragma page_size = ${pageBytes}; pragma journal_mode = wal`;
  return (path) => copyFileSync(sqliteFile(`${pragmas}; ${oneRow}`), path);
}

function loseWal(path: string): void {
  const original = sqliteFile("pragma journal_mode = wal");
  using running = new DatabaseSync(original);
  running.exec(oneRow);
  for (const suffix of ["", "-shm"]) copyFileSync(original + suffix, path + suffix);
}

describe("the file of from", () => {
  it.each([
    "pragma journal_mode = delete",
    "pragma journal_mode = wal",
    "pragma page_size = 512",
    "pragma page_size = 65536; pragma journal_mode = wal",
    "pragma encoding = 'UTF-16be'",
    "pragma encoding = 'UTF-16le'; pragma page_size = 1024",
    "pragma auto_vacuum = full",
    "pragma auto_vacuum = incremental; pragma page_size = 8192",
  ])("with %s becomes the database, and is only read", async (pragmas) => {
    const from = sqliteFile(`${pragmas}; ${oneRow}`);
    const before = readFileSync(from);

    const cluster = await VirtualCluster.start([], { from, limits: smallLimits });

    await cluster.settle(
      cluster.follower.execute(insertBlobs("t", { count: 30, sizeBytes: 3000 })),
    );
    await cluster.settle(cluster.follower.sql`delete from t where rowid > 7`);
    await cluster.settle(cluster.follower.sql`pragma incremental_vacuum`);
    await expectEverywhere(cluster, "select rowid, a from t", [{ rowid: 7, a: "茶" }]);
    await expectEqualFiles(cluster);
    expect(readFileSync(from).equals(before)).toBe(true);
  });

  it.each<[string, (path: string) => void]>([
    ["in WAL mode", inWalMode(4096)],
    ["in WAL mode with another size of pages", inWalMode(1024)],
    ["with a WAL", withWal((wal) => wal)],
  ])("%s gets no file beside it, so it may be on a read-only volume", async (_, write) => {
    const from = join(temporaryDirectory(), "plain.db");
    write(from);
    const before = readdirSync(dirname(from));

    await VirtualCluster.start([], { from });

    expect(readdirSync(dirname(from))).toEqual(before);
  });

  it("includes the rows that are only in its WAL", async () => {
    const from = sqliteFile("pragma journal_mode = wal");
    using running = new DatabaseSync(from);
    running.exec(oneRow);

    const cluster = await VirtualCluster.start([], { from });

    await expectEverywhere(cluster, count, [{ n: 1 }]);
  });

  it("may have the WAL of a killed program, with the frames of a rollback", async () => {
    const from = sqliteFile("");
    withWal((wal) => wal, insertBlobs("t", { count: 50, sizeBytes: 3000 }))(from);

    const cluster = await VirtualCluster.start([], { from });

    await expectEverywhere(cluster, count, [{ n: 2 }]);
  });

  it("may have an index on a function that only its own program has", async () => {
    const from = sqliteFile(oneRow);
    using own = new DatabaseSync(from);
    own.function("slug", { deterministic: true }, (text) => text);
    own.exec("create index by_slug on t (slug(a))");

    const cluster = await VirtualCluster.start([], {
      from,
      setup: (connection) => connection.exec("pragma journal_mode = wal"),
    });

    await expectEverywhere(cluster, count, [{ n: 1 }]);
  });

  it("is rejected if the cluster has begun without it", async () => {
    const cluster = await VirtualCluster.start();
    await cluster.crash("a");

    const started = cluster.settle(cluster.start("a", { from: sqliteFile(oneRow) }));

    await expect(started.then(() => "started")).rejects.toMatchObject({
      message: expect.stringContaining("plain.db"),
      details: { reason: "notImported" },
    });
    await cluster.settle(cluster.start("a"));
  });

  it("is rejected with the remedy if its program has crashed in a transaction", async () => {
    const original = sqliteFile(manyRows);
    using crashed = new DatabaseSync(original);
    crashed.exec("pragma cache_size = 2; begin; update t set a = zeroblob(3000)");
    const from = `${original}.copy`;
    for (const suffix of ["", "-journal"]) copyFileSync(original + suffix, from + suffix);

    const started = VirtualCluster.start([], { from });

    await expect(started).rejects.toMatchObject({ hint: expect.stringContaining("roll it back") });
  });

  it("may have strings in double quotes in its schema, with any size of pages", async () => {
    const from = sqliteFile("");
    using old = new DatabaseSync(from, { enableDoubleQuotedStringLiterals: true });
    old.exec(`pragma page_size = 1024; create table t (a check (a <> "no"))`);

    const cluster = await VirtualCluster.start([], { from });

    const inserted = cluster.settle(cluster.follower.sql`insert into t values ('no')`);
    await expect(inserted).rejects.toMatchObject({ code: "SQLITE_CONSTRAINT_CHECK" });
  });

  it("may be empty", async () => {
    const cluster = await VirtualCluster.start([oneRow], { from: sqliteFile("vacuum") });

    await expectEverywhere(cluster, count, [{ n: 1 }]);
  });

  it("passes through a small maxCommandBytes", async () => {
    const node = { limits: { maxCommandBytes: 4096 } };
    const from = sqliteFile(
      `create table t (a); ${insertBlobs("t", { count: 40, sizeBytes: 3000 })}`,
    );

    const cluster = await VirtualCluster.start([], { from, node });

    const large = "x".repeat(20_000);
    const written = cluster.follower.sql`insert into t values (${large}) returning a`;
    expect(await cluster.settle(written)).toEqual([{ a: large }]);
    await expectEverywhere(cluster, count, [{ n: 41 }]);
    await expectEqualFiles(cluster);
  });

  it.each<[string, (path: string) => void]>([
    ["is not a database", (path) => writeFileSync(path, "text".repeat(500))],
    ["is cut off", (path) => writeFileSync(path, readFileSync(path).subarray(0, 8192))],
    ["has no bytes", (path) => truncateSync(path)],
    ["lacks its last byte", (path) => truncateSync(path, statSync(path).size - 1)],
    [
      "has a page of zeros",
      (path) => writeFileSync(path, readFileSync(path).fill(0, 8192, 12_288)),
    ],
    ["has an index that differs from its table", spoilIndex],
    ["has lost its WAL, but not the index of that WAL", loseWal],
    ["has a WAL that is cut off", withWal((wal) => wal.subarray(0, -1000))],
    ["has a WAL with a corrupted frame", withWal((wal) => wal.fill(7, 1000, 1010))],
    ["has a WAL with a corrupted header", withWal((wal) => wal.fill(7, 16, 24))],
  ])("fails the start if it %s, and a corrected start succeeds", async (_title, spoil) => {
    const from = sqliteFile(manyRows);
    spoil(from);
    const cluster = new VirtualCluster();
    const others = Promise.all([cluster.start("b"), cluster.start("c")]);

    const failed = cluster.settle(cluster.start("a", { from }));

    const message = expect.stringContaining(from);
    await expect(failed).rejects.toMatchObject({ code: "QUORATE_OPTIONS_INVALID", message });
    await cluster.settle(Promise.all([others, cluster.start("a", { from: sqliteFile(oneRow) })]));
    await expectEverywhere(cluster, count, [{ n: 1 }]);
  });

  it("fails the start of a single node if it is missing", async () => {
    const data = temporaryDirectory();

    const opened = openDatabase({ data, from: join(data, "missing.db") });

    await expect(opened).rejects.toThrow(/`from` .*missing\.db" doesn't exist/);
  });

  it("is awaited with a warning if no node has it", async () => {
    const cluster = new VirtualCluster({ from: join(temporaryDirectory(), "missing.db") });
    const started = watch(Promise.any(members.map((id) => cluster.start(id))));

    await cluster.clock.run(6000);

    expect(started.isSettled).toBe(false);
    const detail = expect.stringContaining(`missing.db" doesn't exist on this node`);
    expect(cluster.problems).toContainEqual(expect.objectContaining({ detail }));
  });
});

describe("a node that imports", () => {
  it.each(["no option from", "a from that is missing"])(
    "is awaited by the nodes with %s, even if it starts late",
    async (others) => {
      const missing = join(temporaryDirectory(), "missing.db");
      const cluster = new VirtualCluster(others === "no option from" ? {} : { from: missing });
      const early = Promise.all([cluster.start("a"), cluster.start("b")]);
      await cluster.clock.run(3000);

      await cluster.settle(Promise.all([early, cluster.start("c", { from: sqliteFile(oneRow) })]));

      await expectEverywhere(cluster, count, [{ n: 1 }]);
    },
  );

  it("is not reported as an obstacle after its import, because of an older request", async () => {
    const cluster = new VirtualCluster();
    const waiting = Promise.all([cluster.start("b"), cluster.start("c")]);
    watch(cluster.start("a", { from: join(temporaryDirectory(), "missing.db") }));
    await cluster.clock.run(4000);
    await cluster.settle(Promise.resolve(cluster.nodes.get("a")?.close()));
    await cluster.clock.run(300);

    // With this size of pages, the copy takes no real time.
    const from = sqliteFile(`pragma page_size = 1024; ${oneRow}`);
    await cluster.settle(Promise.all([waiting, cluster.start("a", { from })]));

    const detail = expect.stringContaining(`"a" isn't responding`);
    expect(cluster.problems).not.toContainEqual(expect.objectContaining({ detail }));
  });

  it("never mixes its file with the files of other nodes, which are rejected", async () => {
    const cluster = new VirtualCluster();
    const rejections: unknown[] = [];
    const start = (id: string) =>
      cluster.start(id, { from: sqliteFile(manyRows) }).catch((error: unknown) => {
        rejections.push(error);
        return cluster.start(id);
      });

    await cluster.settle(Promise.all(members.map(start)));

    expect(rejections).toMatchObject([notImported, notImported]);
    await expectEverywhere(cluster, count, [{ n: 300 }]);
    await expectEqualFiles(cluster);
  });

  /** Starts an import at a follower, and stops time when a third of its pages are committed. */
  async function interruptedImport() {
    const from = join(temporaryDirectory(), "late.db");
    const cluster = new VirtualCluster({ limits: smallLimits });
    const missing = { from: `${from}.missing` };
    const starts = new Map(members.map((id) => [id, cluster.start(id, missing)]));
    for (const start of starts.values()) watch(start);
    const statusOf = (id: string) => cluster.nodes.get(id)?.raft.currentStatus();
    await runUntil(cluster, () => statusOf("a")?.leaderId !== undefined);
    const leader = statusOf("a")?.leaderId ?? "";
    const importer = members.find((id) => id !== leader) ?? "";
    const stop = async (id: string) =>
      cluster.settle(cluster.nodes.get(id)?.close() ?? Promise.resolve());
    await cluster.clock.run(500);
    await stop(importer);
    writeFileSync(from, readFileSync(sqliteFile(manyRows)));
    const limit = (statusOf(leader)?.commitIndex ?? 0) + 25;
    const isPartlyDone = () => (statusOf(leader)?.commitIndex ?? 0) > limit;
    cluster.isLost = isPartlyDone;
    starts.set(importer, cluster.start(importer, { from }));
    watch(Promise.all(starts.values()));
    await runUntil(cluster, isPartlyDone);
    const restart = async (id: string, options: { from?: string }): Promise<void> => {
      await stop(id);
      cluster.isLost = () => false;
      starts.set(id, cluster.start(id, options));
      await cluster.settle(Promise.all(starts.values()));
    };
    expect(cluster.running.size).toBe(0);
    return { cluster, leader, importer, restart, missing };
  }

  it("continues if the leader is lost in the middle", async () => {
    const { cluster, leader, restart, missing } = await interruptedImport();

    await restart(leader, missing);

    await expectEverywhere(cluster, count, [{ n: 300 }]);
    await expectEqualFiles(cluster);
  });

  it("that is lost in the middle leaves none of its pages in a later import", async () => {
    const { cluster, importer, restart } = await interruptedImport();

    await restart(importer, { from: sqliteFile(oneRow) });

    await expectEverywhere(cluster, `${count} union all select * from pragma_page_count`, [
      { n: 1 },
      { n: 2 },
    ]);
    await expectEqualFiles(cluster);
  });

  it("removes the copy that a killed import has left, even if the database exists", async () => {
    const cluster = await VirtualCluster.start();
    const { node, engine } = cluster.follower;
    await cluster.crash(node.id);
    const copy = join(engine.directory, "scratch-import");
    writeFileSync(copy, "pages");

    await cluster.settle(cluster.start(node.id));

    expect(existsSync(copy)).toBe(false);
  });
});

describe("`from` stays in the configuration", () => {
  it("and fails every start once its file has changed, even on an empty disk", async () => {
    const from = sqliteFile(oneRow);
    const cluster = await VirtualCluster.start([], { from });
    const start = () => cluster.settle(cluster.start("a")).then(() => "started");
    await cluster.crash("a");

    copyFileSync(sqliteFile(`${oneRow}, (8, 'later')`), from);

    await expect(start()).rejects.toMatchObject(notImported);
    cluster.loseDisk("a");
    await expect(start()).rejects.toMatchObject(notImported);
    await expect(start()).rejects.toMatchObject(notImported);
    await expectEverywhere(await VirtualCluster.start([], { from }), count, [{ n: 2 }]);
  });

  it("and has no effect at a restart, nor on a node with an empty disk", async () => {
    const from = sqliteFile(oneRow);
    const cluster = await VirtualCluster.start([], { from });
    await cluster.settle(cluster.leader.sql`delete from t`);
    for (const id of members) await cluster.crash(id);
    cluster.loseDisk("c");

    await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));

    await expectEverywhere(cluster, count, [{ n: 0 }]);
    rmSync(from);
    await cluster.crash("a");
    await cluster.settle(cluster.start("a"));
  });
});

describe("a cluster that had only tables", () => {
  const counters = defineState({
    tables: { counters: table<number>("counters") },
    commands: {
      add({ counters: rows }) {
        rows.set("hits", (rows.get("hits") ?? 0) + 1);
        return rows.get("hits");
      },
    },
  });
  const state = { counters };

  it("gets a database when its last node is upgraded, and keeps working meanwhile", async () => {
    const cluster = new VirtualCluster({ node: { state } });
    const old = await Promise.all(members.map((id) => cluster.startWithoutDatabase(id, state)));
    const starts: Promise<Database>[] = [];

    for (const node of old) {
      await cluster.settle(node.call.counters.add());
      await cluster.settle(node.takeSnapshot());
      expect(cluster.running.size).toBe(0);
      await cluster.settle(node.close());
      starts.push(cluster.start(node.id));
      await cluster.clock.run(2000);
    }

    await cluster.settle(Promise.all(starts));
    const db = cluster.follower as unknown as Database<typeof state>;
    await cluster.settle(db.migrate([oneRow]));
    expect(await cluster.settle(db.node.call.counters.add())).toBe(4);
    await expectEverywhere(cluster, count, [{ n: 1 }]);
    await expectEqualFiles(cluster);
  });
});
