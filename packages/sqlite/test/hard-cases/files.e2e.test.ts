// Large transactions, checkpoints, and the files as other programs and versions see them.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Encoder } from "@quorate/state/internal";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it } from "vitest";
import { type Database, openDatabase } from "../../src/index.ts";
import { databasePath } from "../../src/pages/file-names.ts";
import { emptyDatabase } from "../../src/pages/page.ts";
import { summaryOfSnapshot } from "../../src/replication/summary.ts";
import { FRAME_BYTES } from "../../src/wal/database-files.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { insertBlobs, queryFile, sqliteFile } from "../support/plain-sqlite.ts";
import { expectEverywhere, hold, runUntil, smallLimits, watch } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a)"];
const count = "select count(*) as n from t";
const blobs = (rows: number) => insertBlobs("t", { count: rows, sizeBytes: 3000 });

const fileOf = ({ engine }: Database) => databasePath(engine);

describe("Large transaction", () => {
  const options = { limits: smallLimits, node: { limits: { maxCommandBytes: 16_384 } } };

  it("is split into entries below maxCommandBytes, and only the last publishes it", async () => {
    const cluster = await VirtualCluster.start(schema, options);
    const { leader, follower } = cluster;
    const sizes: number[] = [];
    const counts = new Set<unknown>();
    cluster.isLost = (message) => {
      if (message.type !== "appendRequest") return false;
      sizes.push(...message.entries.map(({ data }) => data.length));
      counts.add(follower.engine.read([{ sql: count }])[0]?.rows[0]?.[0]);
      return false;
    };

    await cluster.settle(leader.execute(blobs(200)));
    await cluster.settle(follower.sql`create index i on t (a)`);

    expect(sizes.length).toBeGreaterThan(100);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(16_384);
    expect(counts).toEqual(new Set([0n, 200n]));
    await expectEqualFiles(cluster);
  });

  it("is discarded by a new term, and its retry takes effect once", async () => {
    const cluster = await VirtualCluster.start(schema, options);
    const { leader, follower } = cluster;
    const limit = leader.node.raft.currentStatus().lastIndex + 20;
    cluster.isLost = (message) =>
      message.from === leader.node.id && follower.node.raft.currentStatus().commitIndex > limit;
    const written = follower.execute(blobs(200));
    await runUntil(cluster, () => follower.node.raft.currentStatus().commitIndex > limit);
    expect((await follower.stale.execute(count)).rows).toEqual([{ n: 0 }]);

    await cluster.crash(leader.node.id);
    cluster.isLost = () => false;

    expect(await cluster.settle(written)).toMatchObject({ changes: 200 });
    await cluster.settle(cluster.start(leader.node.id));
    await expectEverywhere(cluster, count, [{ n: 200 }]);
    await expectEqualFiles(cluster);
  });

  it("that spills SQLite's cache into the WAL is invisible, and can roll back", async () => {
    const cluster = await VirtualCluster.start(schema, {
      ...options,
      setup: (connection) => connection.exec("pragma cache_size = 5"),
    });
    const { leader } = cluster;
    const held = await hold(cluster, leader, "insert into t values (1)");
    await cluster.settle(held.tx.sql`savepoint s`);
    await cluster.settle(held.tx.execute(blobs(100)));
    await expectEverywhere(cluster, count, [{ n: 0 }]);
    await cluster.files();

    await cluster.settle(held.tx.sql`rollback to s`);
    await cluster.settle(held.tx.execute(blobs(50)));
    await held.commit();

    await expectEverywhere(cluster, count, [{ n: 51 }]);
    await expectEqualFiles(cluster);
  });
});

describe("SQLite's own checkpoints", () => {
  it("do not run when a leader closes with uncommitted frames", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader } = cluster;
    await cluster.files();
    const before = readFileSync(fileOf(leader));
    cluster.isolate(leader.node.id);
    watch(leader.execute(blobs(1500)));
    await cluster.clock.run(10);
    expect(statSync(join(leader.engine.directory, "open-wal")).size).toBeGreaterThan(4e6);

    await cluster.crash(leader.node.id);

    expect(readFileSync(fileOf(leader)).equals(before)).toBe(true);
  });

  it.each(["process.exit(0)", "process.kill(process.pid, 'SIGKILL')"])(
    "do not run at %s, nor when another program then opens the file",
    async (exit) => {
      const data = temporaryDirectory();
      const program = `
        import { openDatabase } from "${new URL("../../dist/index.js", import.meta.url).href}";
        const db = await openDatabase({ data: process.argv[1] });
        await db.sql\`create table t as select 1 as a\`;
        ${exit};`;
      const flags = ["-e", program, data];
      await once(spawn(process.execPath, flags, { stdio: "inherit" }), "exit");
      const file = databasePath({ directory: join(data, "sqlite"), generation: 0 });

      expect(queryFile(file, "select * from sqlite_schema")).toEqual([]);

      expect(readFileSync(file).equals(emptyDatabase())).toBe(true);
      await using db = await openDatabase({ data });
      expect(await db.stale.sql`select * from t`).toEqual([{ a: 1 }]);
    },
  );
});

describe("A reader delays the checkpoint", () => {
  it("never: an open snapshot keeps its bytes, and the WAL stays small under reads", async () => {
    const cluster = await VirtualCluster.start([...schema, blobs(10)], { limits: smallLimits });
    const { leader } = cluster;
    const reader = await cluster.settle(leader.engine.openSnapshot());
    const readAll = async () => Buffer.from(await reader.read(0, reader.snapshot.sizeBytes));
    const before = await readAll();

    for (let round = 0; round < 60; round += 1) {
      const write = leader.sql`update t set a = randomblob(3000)`;
      await cluster.settle(
        Promise.all([write, leader.execute(count), leader.stale.execute(count)]),
      );
    }

    const walBytes = statSync(join(leader.engine.directory, "open-wal")).size;
    expect(walBytes).toBeLessThan(4 * smallLimits.checkpointFrames * FRAME_BYTES);
    expect((await readAll()).equals(before)).toBe(true);
    await reader.close();
    await expectEqualFiles(cluster);
  });
});

describe("Versions", () => {
  it("pages that another version of SQLite has written are kept byte for byte", async () => {
    // The first versions of SQLite 3 wrote this format, and had no count of pages in the header.
    const from = sqliteFile(`${schema[0]}; ${blobs(5)}`);
    const bytes = readFileSync(from);
    bytes.writeUInt32BE(0, 28);
    bytes.writeUInt32BE(1, 44);
    bytes.fill(0, 92, 100);
    writeFileSync(from, bytes);

    const cluster = await VirtualCluster.start([], { from });

    const [file] = await cluster.files();
    expect(file?.subarray(4096).equals(bytes.subarray(4096))).toBe(true);
    await cluster.settle(cluster.follower.execute(blobs(5)));
    await expectEverywhere(cluster, count, [{ n: 10 }]);
    await expectEqualFiles(cluster);
  });

  it("a batch or a snapshot in an unknown format is rejected, and changes nothing", async () => {
    const cluster = await VirtualCluster.start(schema);
    const writer = new Encoder();
    writer.values(99, 0, true, 0);
    const bytes = writer.take();
    const unknown = expect.objectContaining({
      code: "QUORATE_VERSION_MISMATCH",
      details: { reason: "log" },
    });

    expect(() => cluster.follower.engine.apply(bytes)).toThrow(unknown);
    expect(() => summaryOfSnapshot(bytes)).toThrow(unknown);

    await expectEqualFiles(cluster);
  });
});
