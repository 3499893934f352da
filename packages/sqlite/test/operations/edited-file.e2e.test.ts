// People open the database file with other tools, while its member runs or after a stop.

import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Database } from "../../src/database.ts";
import { databasePath } from "../../src/pages/file-names.ts";
import { Corruption } from "../../src/repair/corruption.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { insertBlobs, queryFile } from "../support/plain-sqlite.ts";
import { expectEverywhere, sleep } from "../support/steps.ts";
import { type MemberOptions, VirtualCluster } from "../support/virtual-cluster.ts";

const steps = ["create table users as select 'typo' as name; create table orders (item)"];
const correction = "update users set name = 'edit'";
const order = "insert into orders values ('tea')";
const orders = "select item from orders";
const tea = [{ item: "tea" }];
const orderly = { timeoutMs: 10_000 };

function fileOf({ engine }: Database): string {
  return databasePath(engine);
}

function copyOf(path: string): string {
  const copy = join(temporaryDirectory(), "copy.db");
  copyFileSync(path, copy);
  return copy;
}

/** Edits a copy, and puts it back. The file system's clock may be too coarse for a fast test. */
function edit(db: Database, sql: string): void {
  const copy = copyOf(fileOf(db));
  queryFile(copy, sql);
  copyFileSync(copy, fileOf(db));
  utimesSync(fileOf(db), 1, 1);
}

async function startAlone(options: MemberOptions = {}) {
  const cluster = new VirtualCluster({ ...options, node: { members: { a: "a" } } });
  const db = await cluster.settle(cluster.start("a"));
  if (options.from === undefined) await cluster.settle(db.migrate(steps));
  await cluster.files();
  return { cluster, db };
}

/** Starts three members whose scrub rests, and whose leader has no pages in its cache. */
async function startThree(options: MemberOptions = {}): Promise<VirtualCluster> {
  const cluster = await VirtualCluster.start(steps, options);
  await cluster.files();
  await cluster.settle(cluster.leader.node.raft.transferLeadership());
  await cluster.clock.run(1000);
  return cluster;
}

/** Follows the hint of an error, and returns the orders of the new cluster. */
async function exportedOrders(error: unknown): Promise<unknown> {
  const [, file = ""] = /`from` option to a copy of (\S+)\. /.exec(Object(error).hint) ?? [];
  const from = copyOf(file);
  expect(queryFile(from, "pragma integrity_check")).toEqual([{ integrity_check: "ok" }]);
  const { cluster, db } = await startAlone({ from });
  return (await cluster.settle(db.execute(orders))).rows;
}

describe("after a clean close", () => {
  it.each([false, true])("the file of every node is complete (worker: %s)", async (hasWorker) => {
    const cluster = await VirtualCluster.start(steps, { hasWorker });
    const all = [...cluster.running.values()];
    await cluster.settle(cluster.leader.execute(order));

    await cluster.settle(Promise.all(all.map((db) => db.close(orderly))));

    expect(all.map((db) => queryFile(fileOf(db), orders))).toEqual([tea, tea, tea]);
    expect(cluster.problems).toEqual([]);
  });

  it("the file has the writes that were acknowledged during the close", async () => {
    const { cluster, db } = await startAlone({ hasWorker: true });
    let acknowledged = 0;
    const write = async (): Promise<void> => {
      for (; ; acknowledged += 1) await db.execute(order);
    };
    db.node.beforeClose(async () => void (await db.execute(order)));

    await cluster.settle(Promise.allSettled([write(), db.close(orderly)]));

    expect(queryFile(fileOf(db), orders)).toHaveLength(acknowledged + 1);
  });

  it("the file has the writes from a hand-over that uses up its time", async () => {
    const { cluster, db } = await startAlone();
    db.node.raft.leave = () => new Promise(() => {});
    const closed = db.close(orderly);
    await cluster.clock.run(5000);
    await cluster.settle(db.execute(order));

    await cluster.settle(closed);

    expect(queryFile(fileOf(db), orders)).toEqual(tea);
  });

  it("the file has the writes of a hook that uses up its time", async () => {
    const { cluster, db } = await startAlone();
    db.node.raft.leave = () => new Promise(() => {});
    db.node.beforeClose(() => new Promise(() => {}));
    const closed = db.close({ timeoutMs: 2000 });
    await cluster.clock.run(1000);
    await cluster.settle(db.execute(order));

    await cluster.settle(closed);

    expect(queryFile(fileOf(db), orders)).toEqual(tea);
  });

  it.each([undefined, 3])("followers have their own last writes (voters: %s)", async (voters) => {
    const cluster = await VirtualCluster.start(steps, { node: { voters } });
    const followers = [...cluster.running.values()].filter((db) => db !== cluster.leader);

    for (const db of followers) {
      db.node.beforeClose(async () => {
        await sleep(cluster, 600);
        await db.execute(order);
      });
      await cluster.settle(db.close({ timeoutMs: 3000 }));
    }

    expect(followers.map((db) => queryFile(fileOf(db), orders).length)).toEqual([1, 2]);
  });

  it("a start does not read all pages of a file that was only read", async () => {
    const { cluster, db } = await startAlone();
    await cluster.settle(db.execute(order));
    await cluster.settle(db.close(orderly));
    queryFile(fileOf(db), orders);
    const checkAll = vi.spyOn(Corruption.prototype, "checkAll");
    onTestFinished(() => checkAll.mockRestore());

    await cluster.settle(cluster.start("a"));

    expect(checkAll).not.toHaveBeenCalled();
  });
});

describe("another connection of SQLite", () => {
  it.each([correction, "vacuum", "pragma journal_mode = delete"])(
    "cannot change the file of a stopped node: %s",
    async (sql) => {
      const { cluster, db } = await startAlone();
      await cluster.crash("a");
      const before = readFileSync(fileOf(db));

      expect(() => queryFile(fileOf(db), sql)).toThrow(/readonly/);

      expect(readFileSync(fileOf(db)).equals(before)).toBe(true);
    },
  );

  it("in another process can read the file of a running node, but not write it", async () => {
    const { db } = await startAlone();
    const program = `const db = new (require("node:sqlite").DatabaseSync)(process.argv[1]);
      console.log(db.prepare("select name from users").get().name); db.exec(process.argv[2])`;

    const ended = spawnSync(process.execPath, ["-e", program, fileOf(db), correction]);

    expect(String(ended.stdout)).toBe("typo\n");
    expect(String(ended.stderr)).toContain("attempt to write a readonly database");
  });

  it("in the leader's own process stops only that node, until its next start", async () => {
    const cluster = await startThree();
    const { leader, follower } = cluster;
    await leader.stale.execute(orders);
    queryFile(fileOf(leader), correction);

    await cluster.settle(follower.execute(order));

    expect(leader.node.signal.reason).toMatchObject({ code: "QUORATE_STORAGE_FAILED" });
    await cluster.crash(leader.node.id);
    await cluster.settle(cluster.start(leader.node.id));
    await expectEverywhere(cluster, "select * from users, orders", [{ name: "typo", item: "tea" }]);
  });
});

describe("an edited copy that is put back", () => {
  it("does not spread through a write of the leader that only reads it", async () => {
    const cluster = await startThree();
    edit(cluster.leader, correction);

    await cluster.settle(cluster.follower.sql`insert into orders select name from users`);

    await expectEverywhere(cluster, orders, [{ item: "typo" }]);
    await expectEqualFiles(cluster);
  });

  it("is not read, even if a checkpoint and a restart come first", async () => {
    const cluster = await startThree();
    const { follower } = cluster;
    await cluster.settle(follower.execute(order));
    edit(follower, correction);
    await cluster.files();
    await cluster.crash(follower.node.id);

    await cluster.settle(cluster.start(follower.node.id));

    await expectEverywhere(cluster, "select name from users", [{ name: "typo" }]);
  });

  it("is not read by a running follower, which also removes the added pages", async () => {
    const cluster = await startThree();
    edit(cluster.follower, insertBlobs("users", { count: 9, sizeBytes: 3000 }));

    await expectEverywhere(cluster, "select name from users", [{ name: "typo" }]);

    await cluster.settle(cluster.leader.execute(order));
    await expectEqualFiles(cluster);
  });

  it("does no harm if only its time differs", async () => {
    const { cluster, db } = await startAlone();
    edit(db, orders);

    await cluster.settle(db.execute(order));

    await expectEverywhere(cluster, orders, tea);
    expect(cluster.problems).toEqual([]);
  });

  it.each([
    { timeoutMs: 10_000, sql: correction },
    { timeoutMs: 10_000, sql: insertBlobs("users", { count: 9, sizeBytes: 3000 }) },
    { timeoutMs: 0, sql: correction },
  ])("stops a lone node with a hint that exports all orders: %#", async ({ timeoutMs, sql }) => {
    const { cluster, db } = await startAlone();
    await cluster.settle(db.execute(order));
    await cluster.settle(db.close({ timeoutMs }));
    edit(db, sql);

    const error = await cluster.settle(cluster.start("a")).catch((thrown: unknown) => thrown);

    expect(await exportedOrders(error)).toEqual(tea);
  });

  it("on all running nodes leads to that hint too", async () => {
    const raft = { heartbeatMs: 2000, electionTimeoutMs: [10_000, 20_000] } as const;
    const cluster = await startThree({ node: { raft } });
    await cluster.settle(cluster.leader.execute(order));
    for (const db of cluster.running.values()) edit(db, correction);

    cluster.leader.execute(orders).catch(() => {});
    await cluster.clock.run(65_000);

    const failure = cluster.problems.find(({ type }) => type === "failed");
    expect(await exportedOrders(failure)).toEqual(tea);
  });
});
