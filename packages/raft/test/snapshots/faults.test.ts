// Tests storage faults. Snapshots and the log are stored independently, so one store can be slow,
// full or corrupt while the other keeps working.
import { type LogStorage, QuorateError, type SnapshotStore } from "@quorate/contracts";
import { memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { TestCluster, type TestNode, type TestOptions, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

function start(id: string, options: TestOptions = {}): Promise<TestNode> {
  const store = memorySnapshotStore(cluster.disks.get(id));
  return cluster.start(id, { snapshots: { store, retainEntries: 0 }, ...options });
}

/**
 * Stops the first leader and returns its ID. The next leader then compacts entries that the stopped
 * node doesn't have, so it will need a snapshot to catch up.
 */
async function leftBehind(text = "a"): Promise<string> {
  cluster = new TestCluster(3);
  for (const id of cluster.ids) await start(id);
  const behind = await cluster.elect();
  await cluster.node(behind).close({ timeoutMs: 0 });
  const leader = cluster.node(await cluster.elect());
  const written = leader.propose(word(text));
  await cluster.clock.run(50);
  await written;
  await Promise.all([leader.takeSnapshot(), cluster.clock.run(200)]);
  return behind;
}

/** Returns log storage whose writes and compactions never complete. */
function stalled(id: string): LogStorage {
  const never = new Promise<void>(() => {});
  return { ...cluster.storage(id), write: () => never, compact: () => never };
}

test("a node can restart if it crashed after saving a snapshot but not its term", async () => {
  const id = await leftBehind();
  await start(id, { storage: stalled(id) });
  await cluster.clock.run(2_000);
  await cluster.node(id).close({ timeoutMs: 0 });
  expect(cluster.disks.get(id)).toMatchObject({
    hardState: { term: 1 },
    snapshot: { stored: { term: 2 } },
  });
  await (await start(id)).close();
  const node = await start(id);
  await cluster.clock.run(500);
  expect((await node.query("all", { consistency: "stale" })).result).toEqual(["a"]);
});

test("a snapshot without a log is rejected, and the store isn't initialized", async () => {
  const id = await leftBehind();
  const disk = { ...memoryDisk(), snapshot: cluster.disks.get(await cluster.elect())?.snapshot };
  cluster.disks.set(id, disk);
  expect(await rejectionOf(start(id))).toMatchObject({
    code: "QUORATE_LOG_CORRUPT",
    message: expect.stringContaining("a snapshot but no node identity"),
  });
  expect(disk.identity).toBeUndefined();
});

test("a node whose disk corrupts a received snapshot stops instead of retrying", async () => {
  const id = await leftBehind();
  const inner = memorySnapshotStore(cluster.disks.get(id));
  const store: SnapshotStore = {
    load: () => inner.load(),
    create: (position) => inner.create(position),
    async openLatest() {
      const reader = await inner.openLatest();
      if (reader?.snapshot.index === 1) return reader;
      throw new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message: "corrupted" });
    },
    close: () => inner.close(),
  };
  const node = await start(id, { snapshots: { store } });
  await cluster.clock.run(2_000);
  expect(node.currentStatus().state).toBe("failed");
});

test("a transfer that stalls for a minute is discarded and can start again later", async () => {
  const text = "a".repeat(600_000);
  const id = await leftBehind(text);
  const inner = memorySnapshotStore(cluster.disks.get(id));
  const calls: string[] = [];
  const store: SnapshotStore = {
    load: () => inner.load(),
    openLatest: () => inner.openLatest(),
    close: () => inner.close(),
    async create(position) {
      if (calls.push("create") === 1) cluster.isolate(id);
      const writer = await inner.create(position);
      const abort = writer.abort.bind(writer);
      writer.abort = () => {
        calls.push("abort");
        return abort();
      };
      return writer;
    },
  };
  const node = await start(id, { snapshots: { store } });
  await cluster.clock.run(55_000);
  expect(calls).toEqual(["create"]);
  await cluster.clock.run(10_000);
  expect(calls).toEqual(["create", "abort"]);
  expect(node.currentStatus().incomingSnapshot).toBeUndefined();
  cluster.network.heal();
  await cluster.clock.run(3_000);
  expect((await node.query("all", { consistency: "stale" })).result).toEqual([text]);
});
