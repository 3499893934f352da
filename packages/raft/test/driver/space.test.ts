// Tests that a leader whose disk is nearly full rejects new commands, while reads and elections
// keep working.
import { type LogStorage, QuorateError, type SnapshotStore } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import type { NodeEvent } from "../../src/index.ts";
import { TestCluster, type TestNode, word } from "../support/cluster.ts";

let cluster: TestCluster;
/** IDs of the nodes whose storage should report low disk space. */
const short = new Set<string>();
afterEach(async () => {
  await cluster.close();
  short.clear();
});

function storageOf(id: string): LogStorage {
  const disk = cluster.storage(id);
  return {
    supports: { ...disk.supports, reservesSpace: true },
    get isDiskLow() {
      return short.has(id);
    },
    load: () => disk.load(),
    initialise: (identity) => disk.initialise(identity),
    writeMetadata: (metadata) => disk.writeMetadata(metadata),
    write: (write) => disk.write(write),
    read: (range) => disk.read(range),
    compact: (base) => disk.compact(base),
    close: () => disk.close(),
  };
}

async function startAll(size = 3): Promise<string> {
  cluster = new TestCluster(size);
  for (const id of cluster.ids) await cluster.start(id, { storage: storageOf(id) });
  return cluster.elect();
}

async function proposed(id: string, text: string): Promise<unknown> {
  const proposing = cluster.node(id).propose(word(text));
  await cluster.clock.run(20);
  return proposing;
}

/** Returns an array that fills up with the node's events from now on. */
function eventsOf(node: TestNode): NodeEvent[] {
  const events: NodeEvent[] = [];
  void (async () => {
    for await (const event of node.events()) events.push(event);
  })();
  return events;
}

test("a leader transfers leadership when its state machine reports low disk space", async () => {
  const leaderId = await startAll();
  const node = cluster.node(leaderId);

  node.reportSpace({ isDiskLow: true });

  const rejection = await rejectionOf(node.propose(word("no room")));
  expect(rejection).toMatchObject({ code: "QUORATE_STORAGE_FULL", outcome: "none" });
  expect(node.explain()).toContain("nearly out of disk space");
  await cluster.clock.run(500);
  expect(await cluster.elect()).not.toBe(leaderId);
  node.reportSpace({ isDiskLow: false });
  expect(node.currentStatus().isDiskLow).toBe(false);
});

test("a leader that's low on disk space rejects commands and transfers leadership", async () => {
  const leaderId = await startAll();
  const events = eventsOf(cluster.node(leaderId));
  short.add(leaderId);
  expect(await rejectionOf(cluster.node(leaderId).propose(word("no room")))).toMatchObject({
    code: "QUORATE_STORAGE_FULL",
    outcome: "none",
    retryable: true,
    hint: expect.stringContaining("free up disk space"),
  });
  expect(cluster.node(leaderId).explain()).toContain("nearly out of disk space");
  expect(cluster.node(leaderId).currentStatus().isDiskLow).toBe(true);
  await cluster.clock.run(500);
  const next = await cluster.elect();
  expect(next).not.toBe(leaderId);
  expect(await proposed(next, "room")).toMatchObject({ result: 1 });
  expect(events).toContainEqual({ type: "spaceChanged", isDiskLow: true });
});

test("reads and elections still work when every node is low on disk space", async () => {
  await startAll();
  for (const id of cluster.ids) short.add(id);
  await cluster.clock.run(3_000);
  const leaderId = await cluster.elect();
  const { term } = cluster.node(leaderId).currentStatus();
  await cluster.clock.run(10_000);
  expect(cluster.node(leaderId).currentStatus(), "leadership does not go round").toMatchObject({
    role: "leader",
    term,
  });
  const reading = cluster.node(leaderId).query("all");
  await cluster.clock.run(100);
  expect((await reading).consistency).toBe("linearizable");

  await cluster.node(leaderId).close({ timeoutMs: 0 });
  await cluster.clock.run(3_000);
  const next = await cluster.elect();
  expect(await rejectionOf(cluster.node(next).propose(word("no room")))).toMatchObject({
    code: "QUORATE_STORAGE_FULL",
  });
});

test("a node accepts commands again once space is freed, without a restart", async () => {
  const leaderId = await startAll(1);
  const events = eventsOf(cluster.node(leaderId));
  short.add(leaderId);
  await rejectionOf(cluster.node(leaderId).propose(word("no room")));
  const reading = cluster.node(leaderId).query("all");
  await cluster.clock.run(300);
  expect((await reading).result).toEqual([]);
  short.clear();
  expect(await proposed(leaderId, "room")).toMatchObject({ result: 1 });
  expect(events.filter(({ type }) => type === "spaceChanged")).toEqual([
    { type: "spaceChanged", isDiskLow: true },
    { type: "spaceChanged", isDiskLow: false },
  ]);
});

test("a snapshot that doesn't fit on disk is postponed, and the node keeps running", async () => {
  cluster = new TestCluster(1);
  let attempts = 0;
  let isFull = true;
  const inner = memorySnapshotStore(cluster.disks.get("n1"));
  const store: SnapshotStore = {
    load: () => inner.load(),
    openLatest: () => inner.openLatest(),
    close: () => inner.close(),
    create: (position) => {
      if (position.index === 1) return inner.create(position);
      attempts += 1;
      if (!isFull) return inner.create(position);
      return Promise.reject(
        new QuorateError({
          code: "QUORATE_STORAGE_FULL",
          message: "no space",
          hint: "free some",
          retryable: true,
        }),
      );
    },
  };
  await cluster.start("n1", { snapshots: { store, everyEntries: 5, retainEntries: 1 } });
  const id = await cluster.elect();
  const events = eventsOf(cluster.node(id));
  for (let count = 0; count < 20; count += 1) await proposed(id, `word ${count}`);
  expect(attempts, "not at every command").toBe(1);
  expect(events).toContainEqual({
    type: "snapshotPostponed",
    detail: "no space",
    retryInMs: 10_000,
  });
  isFull = false;
  // Check that the retry happens without another command, because a leader that's low on disk space
  // wouldn't accept one.
  await cluster.clock.run(10_000);
  expect(attempts).toBe(2);
  expect(cluster.disks.get("n1")?.snapshot?.stored.index).toBeGreaterThan(20);
});
