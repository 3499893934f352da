// The guarantees of `db.watch` under faults, its errors, and its end.

import { closeSync, openSync, writeSync } from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { type Database, sql } from "../../src/index.ts";
import { databasePath } from "../../src/pages/file-names.ts";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { hold, runUntil } from "../support/steps.ts";
import { type MemberOptions, VirtualCluster } from "../support/virtual-cluster.ts";
import { DELIVERY_MS, Followed } from "./followed.ts";

const NOTES = "select text from notes";
const first = [{ text: "first" }];
const second = [{ text: "second" }];

async function start(options: MemberOptions = {}) {
  const steps = ["create table notes (text); insert into notes values ('first')"];
  const cluster = await VirtualCluster.start(steps, options);
  const write = async (text: string, db = cluster.leader) => {
    await cluster.settle(db.sql`update notes set text = ${text}`);
    await cluster.clock.run(DELIVERY_MS);
  };
  const follow = async (db: Database, query = NOTES, timeoutMs?: number) => {
    const watch = new Followed(db, query, [], timeoutMs === undefined ? {} : { timeoutMs });
    await runUntil(cluster, () => watch.latest !== undefined || watch.hasEnded);
    return watch;
  };
  return { cluster, leader: cluster.leader, follower: cluster.follower, write, follow };
}

describe("a watch", () => {
  test("begins with every acknowledged write, even at a follower that is behind", async () => {
    const { cluster, follower, write } = await start();
    cluster.isLost = (message) =>
      message.type === "appendRequest" &&
      message.to === follower.node.id &&
      message.entries.length > 0;
    await write("second");

    const watch = new Followed(follower, NOTES);
    await cluster.clock.run(DELIVERY_MS);
    cluster.isLost = () => false;
    await runUntil(cluster, () => watch.latest !== undefined);

    expect(watch.results).toEqual([second]);
  });

  test("shows neither an open transaction nor a write that is undone", async () => {
    const { cluster, leader, follower, write, follow } = await start();
    const held = await hold(cluster, leader, "update notes set text = 'undone'");
    // This query runs every 100 ms.
    const watch = await follow(leader, `${NOTES} where unixepoch() > 0`, Infinity);

    cluster.isolate(leader.node.id);
    held.release();
    await cluster.clock.run(DELIVERY_MS);
    await write("second", follower);
    cluster.network.heal();
    await runUntil(cluster, () => watch.results.length > 1);

    expect(watch.results).toEqual([first, second]);
  });

  test("continues in a database that its node has received", async () => {
    const { cluster, leader, follower, write, follow } = await start({
      node: { snapshots: { retainEntries: 0 } },
    });
    const watch = await follow(follower, NOTES, Infinity);
    cluster.isolate(follower.node.id);
    await write("second");
    await cluster.clock.run(3000);
    await cluster.settle(leader.node.takeSnapshot());

    cluster.network.heal();
    await runUntil(cluster, () => watch.results.length > 1);
    await write("third");

    expect(follower.engine.generation).toBeGreaterThan(0);
    expect(watch.results).toEqual([first, second, [{ text: "third" }]]);
  });

  test("throws when its node is cut off", async () => {
    const { cluster, follower, follow } = await start();
    const watch = await follow(follower);

    cluster.isolate(follower.node.id);
    await cluster.clock.run(10_000);

    expect(watch.error).toMatchObject({ code: "QUORATE_STALE_TOO_OLD", retryable: true });
  });

  test("shares its runs with equal watches, and a slow reader gets the latest rows", async () => {
    const { cluster, follower, write } = await start();
    const watchNotes = () => follower.watch`select text from notes ${sql`where rowid = ${1}`}`;
    const watches = [watchNotes(), watchNotes()];
    const next = () => cluster.settle(Promise.all(watches.map((watch) => watch.next())));
    await next();
    const read = vi.spyOn(follower.engine, "read");

    await write("skipped");
    await write("second");

    const [one, other] = await next();
    expect([one?.value, other?.value]).toEqual([second, second]);
    expect(one?.value).not.toBe(other?.value);
    expect(read).toHaveBeenCalledTimes(2);
  });

  test("ends with the error of its query, and without an error at close", async () => {
    const { cluster, leader, follower, follow } = await start();
    const dropped = await follow(follower);
    const writing = await follow(follower, "delete from notes");
    const large = await follow(follower, "select zeroblob(17000000)");
    const closed = await follow(follower, "select 1");
    expect(follower.node.machine.isDatabaseWatched()).toBe(true);

    await cluster.settle(leader.sql`drop table notes`);
    await cluster.clock.run(DELIVERY_MS);
    await cluster.crash(follower.node.id);

    expect(dropped.error).toMatchObject({ message: "no such table: notes" });
    expect(writing.error).toMatchObject({ code: "SQLITE_READONLY" });
    expect(large.error).toMatchObject({ code: "QUORATE_TOO_LARGE" });
    expect(closed).toMatchObject({ hasEnded: true, error: undefined });
    expect(follower.node.machine.isDatabaseWatched()).toBe(false);
  });

  test("rejects wrong arguments at once", async () => {
    const { leader } = await start();
    const invalid = expect.objectContaining({ code: "QUORATE_ARGUMENT_INVALID" });

    expect(() => leader.watch("select ?")).toThrow(invalid);
    expect(() => leader.watch(NOTES, [], { timeoutMs: -1 })).toThrow(invalid);
    expect(() => leader.watch(5 as never)).toThrow(invalid);
  });
});

describe("a watch on a corrupted page", () => {
  /** Changes the end of the page of `notes` as a faulty disk does, after the scrub has passed. */
  async function corrupt(cluster: VirtualCluster, { engine }: Database, bytes: Uint8Array) {
    await cluster.clock.run(1000);
    await cluster.files();
    const file = openSync(databasePath(engine), "r+");
    writeSync(file, bytes, 0, bytes.length, 2 * PAGE_BYTES - bytes.length);
    closeSync(file);
    engine.corruption.outsideWrites.take();
  }

  test.each([
    ["that SQLite reads", Buffer.from("wrong")],
    ["that SQLite rejects", Buffer.alloc(PAGE_BYTES)],
  ])("%s waits for the repair", async (_, bytes) => {
    const { cluster, follower, write, follow } = await start();
    await corrupt(cluster, follower, bytes);

    const watch = await follow(follower);
    await write("second");

    expect(watch.results).toEqual([first, second]);
    expect(follower.engine.repair.repairedPages).toBe(1);
  });

  test("throws if the repair takes long", async () => {
    const { cluster, follower, follow } = await start();
    const watch = await follow(follower);
    await corrupt(cluster, follower, Buffer.from("wrong"));
    vi.spyOn(follower.engine.corruption, "overwrite").mockReturnValue(false);

    follower.engine.corruption.report(2);
    await cluster.clock.run(10_000);

    expect(watch.error).toMatchObject({ code: "QUORATE_STALE_TOO_OLD" });
  });
});
