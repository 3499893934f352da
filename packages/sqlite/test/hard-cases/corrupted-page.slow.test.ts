// These tests overwrite bytes in the files of running and of stopped members.

import { closeSync, openSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { callTypes } from "../../src/call-types.ts";
import type { Database } from "../../src/database.ts";
import { checksumsPath, databasePath } from "../../src/pages/file-names.ts";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { type MemberOptions, VirtualCluster } from "../support/virtual-cluster.ts";

/** Each table has one page, at whose end is its first row. */
const steps = [
  "create table hot (n, text); insert into hot values (0, 'hot and intact')",
  "create table cold (n, text); insert into cold values (0, 'cold and intact')",
];
const HOT = 2;
const COLD = 3;
/** The scrub has passed over a small database after this time, and then rests. */
const FIRST_PASS_MS = 1000;
const REST_MS = 600_000;
const corrupt = { code: "QUORATE_STATE_CORRUPT" };
/** For tests in which minutes pass. */
const rareHeartbeats: MemberOptions = {
  node: { raft: { heartbeatMs: 2000, electionTimeoutMs: [10_000, 20_000] } },
};

async function start(options: MemberOptions = {}, more: readonly string[] = []) {
  const cluster = await VirtualCluster.start([...steps, ...more], options);
  await cluster.clock.run(FIRST_PASS_MS);
  await cluster.files();
  const { leader, follower } = cluster;
  const other = [...cluster.running.values()].findLast((each) => each !== leader) ?? leader;
  return { cluster, leader, follower, other };
}

function nameOf({ engine }: Database) {
  return { directory: engine.directory, generation: engine.generation };
}

function overwrite(path: string, position: number, bytes: Uint8Array): void {
  const file = openSync(path, "r+");
  writeSync(file, bytes, 0, bytes.length, position);
  closeSync(file);
}

/** Changes bytes as a faulty disk does, which leaves no trace in the modification time. */
function decay(database: Database, position: number, bytes: Uint8Array): void {
  overwrite(databasePath(nameOf(database)), position, bytes);
  if (!database.node.signal.aborted) database.engine.corruption.outsideWrites.take();
}

/** Changes the text of the first row, which SQLite does not notice. */
function corruptPageOf(database: Database, pageNumber: number): void {
  decay(database, pageNumber * PAGE_BYTES - 6, Buffer.from("broken"));
}

function zero(database: Database, firstPage: number, count = 1): void {
  const zeros = new Uint8Array(count * PAGE_BYTES);
  decay(database, (firstPage - 1) * PAGE_BYTES, zeros);
}

/** Changes the versions of the page `HOT` in the WAL. */
function corruptFrame({ engine }: Database): void {
  const path = join(engine.directory, "open-wal");
  const frames = readFileSync(path, "latin1").replaceAll("hot and intact", "hot and broken");
  overwrite(path, 0, Buffer.from(frames, "latin1"));
}

function codesOf(cluster: VirtualCluster, { node }: Database): unknown[] {
  const own = cluster.problems.filter(({ member }) => member === node.id);
  return own.map((event) => "code" in event && event.code);
}

function failuresOf(cluster: VirtualCluster) {
  return cluster.problems.filter(({ type }) => type === "failed");
}

/** Keeps a member from receiving pages, and from forwarding calls. Raft continues. */
function loseRequestsOf(cluster: VirtualCluster, { node }: Database): void {
  cluster.isLost = ({ from, type }) => from === node.id && type === "callRequest";
}

const count = (database: Database) => database.sql`update hot set n = n + 1`;
const repaired = ["QUORATE_PAGE_CORRUPT", "QUORATE_PAGE_REPAIRED"];

async function expectIntact(cluster: VirtualCluster, n: number): Promise<void> {
  for (const database of cluster.running.values()) {
    const rows = await cluster.settle(database.sql`select * from hot union all select * from cold`);
    expect(rows).toEqual([
      { n, text: "hot and intact" },
      { n: 0, text: "cold and intact" },
    ]);
  }
  await expectEqualFiles(cluster);
}

describe("Corrupted page", () => {
  test("a follower finds it when it applies a write, and fetches it", async () => {
    const { cluster, leader, follower } = await start();
    corruptPageOf(follower, HOT);
    expect(await follower.stale.sql`select text from hot`).toEqual([{ text: "hot and broken" }]);
    await cluster.settle(count(leader));
    await expectIntact(cluster, 1);
    expect(cluster.problems).toMatchObject([
      { code: repaired[0], detail: expect.stringContaining(`page ${HOT} in `) },
      { code: repaired[1], member: follower.node.id },
    ]);
    expect(follower.engine.status().repairedPages).toBe(1);
    expect(follower.engine.conditions()).toEqual([]);
  });

  test("a leader finds it before it proposes, and runs the write again", async () => {
    const { cluster, leader, follower } = await start();
    corruptPageOf(leader, HOT);
    const rows = await cluster.settle(follower.sql`update hot set n = n + 1 returning text`);
    expect(rows).toEqual([{ text: "hot and intact" }]);
    await expectIntact(cluster, 1);
    expect(cluster.leader).toBe(leader);
    expect(cluster.problems.map(({ member }) => member)).toEqual([leader.node.id, leader.node.id]);
  });

  test("a write that has only read the page is undone if the corruption is found in time", async () => {
    const { cluster, leader } = await start();
    const { engine } = leader;
    const run = engine.run.bind(engine);
    // The scrub can run between a call and its seal if two batches are in flight.
    engine.run = (...call) => {
      const result = run(...call);
      engine.corruption.check(COLD);
      return result;
    };
    corruptPageOf(leader, COLD);
    const copy = leader.sql`update hot set text = (select text from cold)`;
    await cluster.settle(copy);
    expect(await leader.stale.sql`select text from hot`).toEqual([{ text: "cold and intact" }]);
  });

  test("a transaction that has read it is rolled back, and the next one works", async () => {
    const { cluster, leader } = await start();
    corruptPageOf(leader, HOT);
    const run = () => cluster.settle(leader.transaction((tx) => tx.sql`update hot set n = n + 1`));
    await expect(run()).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });
    await run();
    await expectIntact(cluster, 1);
  });

  test("a leader that gets no copy transfers its leadership", async () => {
    const { cluster, leader, follower } = await start();
    corruptPageOf(leader, HOT);
    loseRequestsOf(cluster, leader);
    await cluster.settle(count(follower));
    expect(cluster.leader).not.toBe(leader);
    cluster.isLost = () => false;
    await expectIntact(cluster, 1);
  });
});

describe("Corrupted page, in unusual places", () => {
  test("two nodes repair different pages, and a third has both corrupted", async () => {
    const { cluster, leader, follower, other } = await start();
    corruptPageOf(leader, HOT);
    corruptPageOf(follower, COLD);
    corruptPageOf(other, HOT);
    corruptPageOf(other, COLD);
    await cluster.settle(count(leader));
    await cluster.settle(leader.sql`update cold set n = 1`);
    await cluster.settle(leader.sql`update cold set n = 0`);
    await expectIntact(cluster, 1);
  });

  test.each(["leader", "follower"] as const)("a frame in the WAL of the %s", async (role) => {
    const { cluster, ...members } = await start();
    await cluster.settle(count(members[role]));
    corruptFrame(members[role]);
    await cluster.settle(count(members.leader));
    await expectIntact(cluster, 2);
    expect(codesOf(cluster, members[role])).toEqual(repaired);
  });

  test("a checkpoint finds a corrupted frame, and the file is repaired", async () => {
    const { cluster, follower } = await start();
    await cluster.settle(count(follower));
    corruptFrame(follower);
    await cluster.settle(follower.node.takeSnapshot());
    await expectIntact(cluster, 1);
    expect(codesOf(cluster, follower)).toEqual(repaired);
  });

  test("a page that changes all the time is repaired while the writes continue", async () => {
    const { cluster, leader, follower } = await start();
    corruptPageOf(follower, HOT);
    // The response with the page arrives after the member has received later changes.
    const { peerCalls } = follower.node.raft;
    const ask = peerCalls.call.bind(peerCalls);
    peerCalls.call = async (...request) => {
      const response = await ask(...request);
      if (request[1][0] !== callTypes.databasePages) return response;
      await count(leader);
      await leader.sql`insert into hot values (0, 'more')`;
      await leader.sql`delete from hot where text = 'more'`;
      await count(leader);
      return response;
    };
    await cluster.settle(count(leader));
    await cluster.clock.run(100);
    expect(codesOf(cluster, follower)).toEqual(repaired);
    await expectIntact(cluster, 3);
  });

  test("a copy of a later version becomes right when the node has caught up", async () => {
    const { cluster, leader, follower } = await start();
    corruptPageOf(follower, HOT);
    cluster.isLost = ({ to, type }) => to === follower.node.id && type === "appendRequest";
    for (let done = 0; done < 3; done += 1) await cluster.settle(count(leader));
    follower.engine.corruption.check(HOT);
    await cluster.clock.run(50);
    expect(codesOf(cluster, follower)).toEqual([repaired[0]]);
    loseRequestsOf(cluster, follower);
    await cluster.clock.run(200);
    expect(codesOf(cluster, follower)).toEqual(repaired);
    cluster.isLost = () => false;
    await expectIntact(cluster, 3);
  });

  test("a node that starts with it repairs it while it applies its log", async () => {
    const { cluster, leader, follower } = await start();
    await cluster.crash(follower.node.id);
    corruptPageOf(follower, HOT);
    for (let done = 0; done < 20; done += 1) await cluster.settle(count(leader));
    await cluster.settle(cluster.start(follower.node.id));
    await expectIntact(cluster, 20);
  });

  test("a node starts with zeros in page 1", async () => {
    const { cluster, follower } = await start();
    await cluster.crash(follower.node.id);
    zero(follower, 1);
    await cluster.settle(cluster.start(follower.node.id));
    await expectIntact(cluster, 0);
  });

  test("the scrub finds a page that is never written, and rests between its passes", async () => {
    const { cluster, follower } = await start(rareHeartbeats);
    corruptPageOf(follower, COLD);
    await cluster.clock.run(REST_MS / 2);
    expect(cluster.problems).toEqual([]);
    await cluster.clock.run(REST_MS / 2);
    expect(codesOf(cluster, follower)).toEqual(repaired);
    await expectIntact(cluster, 0);
  });

  test("a read that SQLite rejects as malformed runs again after the repair", async () => {
    const { cluster, follower } = await start();
    zero(follower, COLD);
    expect(await cluster.settle(follower.stale.sql`select n from cold`)).toEqual([{ n: 0 }]);
    await expectIntact(cluster, 0);
  });

  test("a write that SQLite rejects as malformed has no effect, and begins a repair", async () => {
    const { cluster, leader } = await start();
    await cluster.settle(leader.node.raft.transferLeadership());
    zero(cluster.leader, HOT);
    const rejected = { code: "SQLITE_CORRUPT", outcome: "none" };
    await expect(cluster.settle(count(leader))).rejects.toMatchObject(rejected);
    await cluster.clock.run(100);
    await cluster.settle(count(leader));
    await expectIntact(cluster, 1);
  });

  test("an old copy of a file with thousands of pages is repaired before any read", async () => {
    const fill = `create table large (content);
      with recursive n(i) as (select 1 union all select i + 1 from n where i < 2000)
      insert into large select printf('%.3000c', 'a') from n`;
    const { cluster, leader, follower } = await start({}, [fill]);
    const path = databasePath(nameOf(follower));
    const old = readFileSync(path);
    await cluster.settle(leader.sql`update large set content = 'b' || substr(content, 2)`);
    await cluster.files();
    writeFileSync(path, old);
    // This page reveals the corruption. Its repair ends before the fast pass has begun.
    corruptPageOf(follower, HOT);
    await cluster.settle(count(leader));
    const reading = follower.sql`select count(*) as n from large where content like 'b%'`;
    expect(await cluster.settle(reading)).toEqual([{ n: 2000 }]);
    expect(follower.engine.repair.repairedPages).toBe(2001);
    await expectIntact(cluster, 1);
  });

  test("without peers in reach, reads and backups time out but the node waits", async () => {
    const { cluster, leader, follower } = await start({ ...rareHeartbeats, timeoutMs: 9000 });
    corruptPageOf(follower, HOT);
    loseRequestsOf(cluster, follower);
    await cluster.settle(count(leader));
    await cluster.clock.run(100);
    expect(follower.engine.conditions()).toMatchObject([{ code: repaired[0] }]);
    const backup = () => follower.backup(join(temporaryDirectory(), "backup.db"));
    await expect(cluster.settle(follower.stale.sql`select 1`)).rejects.toMatchObject(corrupt);
    await expect(cluster.settle(follower.sql`select 1`)).rejects.toMatchObject(corrupt);
    await expect(cluster.settle(backup())).rejects.toMatchObject(corrupt);
    await cluster.clock.run(70_000);
    cluster.isLost = () => false;
    await cluster.clock.run(3000);
    await expectIntact(cluster, 1);
  });

  test("a node stops after a minute if no peer has an intact copy", async () => {
    const { cluster, follower } = await start(rareHeartbeats);
    for (const database of cluster.running.values()) corruptPageOf(database, COLD);
    follower.engine.corruption.check(COLD);
    await cluster.clock.run(55_000);
    expect(failuresOf(cluster)).toEqual([]);
    await cluster.clock.run(10_000);
    const hint = expect.stringContaining("restore a backup");
    expect(failuresOf(cluster)[0]).toMatchObject({ ...corrupt, hint });
  });

  test("a node that runs alone stops, and advises a backup", async () => {
    const cluster = new VirtualCluster({ node: { members: { a: "a" } } });
    const database = await cluster.settle(cluster.start("a"));
    await cluster.settle(database.migrate(steps));
    await cluster.files();
    zero(database, COLD);
    const hint = expect.stringMatching(/^check the disk, then restore a backup/);
    const reading = cluster.settle(database.sql`select * from cold`);
    await expect(reading).rejects.toMatchObject({ ...corrupt, hint });
    expect(failuresOf(cluster)).toMatchObject([{ ...corrupt, hint }]);
  });

  test.each([
    ["changes", "update cold set n = 1"],
    ["cuts off", "vacuum"],
  ])("a corrupted checksum of a page that the leader %s stops only the leader", async (_, sql) => {
    const { cluster, leader, follower } = await start({}, ["create table t (n); drop table t"]);
    const pageNumber = sql === "vacuum" ? COLD + 1 : COLD;
    overwrite(checksumsPath(nameOf(leader)), 4 * (pageNumber - 1), Buffer.from("oops"));
    await cluster.settle(follower.execute(sql));
    const detail = expect.stringContaining(".checksums");
    expect(failuresOf(cluster)).toMatchObject([{ ...corrupt, member: leader.node.id, detail }]);
  });

  test("a node does not start with old copies of its file and its checksums", async () => {
    const { cluster, follower } = await start();
    const paths = [databasePath(nameOf(follower)), checksumsPath(nameOf(follower))];
    const copies = paths.map((path) => ({ path, bytes: readFileSync(path) }));
    await cluster.settle(count(follower));
    await cluster.files();
    await cluster.crash(follower.node.id);
    for (const { path, bytes } of copies) writeFileSync(path, bytes);
    await expect(cluster.settle(cluster.start(follower.node.id))).rejects.toMatchObject(corrupt);
  });

  test.each([false, true])(
    "a leader that sends it repairs it, and sends the database again (worker: %s)",
    async (hasWorker) => {
      const node = { snapshots: { retainEntries: 0 } };
      const { cluster, leader, follower } = await start({ node, hasWorker });
      await cluster.crash(follower.node.id);
      await cluster.settle(count(leader));
      await cluster.files();
      corruptPageOf(leader, COLD);
      await cluster.settle(cluster.start(follower.node.id));
      await expectIntact(cluster, 1);
      expect(codesOf(cluster, leader)).toEqual(["QUORATE_SNAPSHOT_CORRUPT", ...repaired]);
    },
  );

  test("a snapshot for `snapshot save` that meets it is rejected, and begins a repair", async () => {
    const { cluster, leader } = await start();
    corruptPageOf(leader, COLD);
    const rejected = { code: "QUORATE_SNAPSHOT_CORRUPT", retryable: true };
    await expect(cluster.settle(leader.node.openSnapshot())).rejects.toMatchObject(rejected);
    await cluster.clock.run(1000);
    expect(codesOf(cluster, leader)).toEqual([rejected.code, ...repaired]);
    await expectIntact(cluster, 0);
  });

  test("a backup that meets it is written after the repair", async () => {
    const { cluster, leader } = await start();
    corruptPageOf(leader, COLD);
    const path = join(temporaryDirectory(), "backup.db");
    await cluster.settle(leader.backup(path));
    using backup = new DatabaseSync(path, { readOnly: true });
    expect(backup.prepare("select text from cold").all()).toEqual([{ text: "cold and intact" }]);
  });
});
