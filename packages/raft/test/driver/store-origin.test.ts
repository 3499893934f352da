// Tests that a store's log, metadata and snapshot must all come from the same cluster, and that a
// node refuses to start from a partially written store.

import {
  memoryDisk,
  type MemoryDisk,
  memoryLogStorage,
  memorySnapshotStore,
} from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, onTestFinished, test } from "vitest";
import { readClusterData, type Stores, writeNewCluster } from "../../src/index.ts";
import { membersOf, TestCluster, word } from "../support/cluster.ts";

type Disk = MemoryDisk | undefined;

const initialVoter = { cluster: "words", id: "n1", commands: [] };

function storesOn(log: Disk, snapshots = log): Stores {
  return { storage: memoryLogStorage(log), snapshots: memorySnapshotStore(snapshots) };
}

function newCluster(size: number): TestCluster {
  const cluster = new TestCluster(size);
  onTestFinished(() => cluster.close());
  return cluster;
}

function start(cluster: TestCluster, { storage, snapshots }: Stores, id = "n1") {
  const options = { store: snapshots, everyEntries: 10, retainEntries: 2 };
  return cluster.start(id, { storage, snapshots: options });
}

async function write(cluster: TestCluster, count: number): Promise<void> {
  const leader = cluster.node(await cluster.elect());
  for (let at = 0; at < count; at += 1) {
    const written = leader.propose(word(`word ${at}`));
    await cluster.clock.run(20);
    await written;
  }
}

/**
 * Starts a new single-node cluster, writes `words` commands, stops it and returns its disk. Every
 * call uses the same cluster name but gets a different cluster ID.
 */
async function stoppedNode(cluster: TestCluster, words: number) {
  const disk = memoryDisk();
  const node = await start(cluster, storesOn(disk));
  await write(cluster, words);
  const { clusterId } = node.currentStatus();
  await node.close({ timeoutMs: 0 });
  return { disk, clusterId };
}

async function restore(from: Stores, to: Stores) {
  return writeNewCluster(await readClusterData(from), initialVoter, to);
}

describe("a snapshot from another cluster with the same name", () => {
  const uses = {
    "RaftNode.start": start,
    readClusterData: (_: TestCluster, stores: Stores) => readClusterData(stores),
  };

  describe.each([
    { log: "a log that matches its index and term", words: 12 },
    { log: "a shorter log", words: 2 },
    { log: "a log that begins after it", words: 35 },
  ])("combined with $log", ({ words }) => {
    test.each(Object.entries(uses))("is rejected by %s", async (_, use) => {
      const cluster = newCluster(1);
      const own = await stoppedNode(cluster, words);
      const other = await stoppedNode(cluster, 12);
      const before = structuredClone(own.disk);
      expect(await rejectionOf(use(cluster, storesOn(own.disk, other.disk)))).toMatchObject({
        code: "QUORATE_CLUSTER_MISMATCH",
        message: expect.stringMatching(`${other.clusterId}.*${own.clusterId}`),
        hint: expect.stringContaining("directory aside"),
      });
      expect(own.disk).toEqual(before);
    });
  });

  test.each(Object.entries(uses))(
    "is rejected by %s even with its own metadata",
    async (_, use) => {
      const cluster = newCluster(1);
      const own = await stoppedNode(cluster, 12);
      const other = await stoppedNode(cluster, 12);
      const { metadata = "" } = await memoryLogStorage(structuredClone(other.disk)).load();
      const storage = memoryLogStorage(own.disk);
      await storage.load();
      await storage.writeMetadata(metadata);
      await storage.close();
      expect(await rejectionOf(use(cluster, storesOn(own.disk, other.disk)))).toMatchObject({
        code: "QUORATE_LOG_CORRUPT",
        message: expect.stringContaining("different store"),
      });
    },
  );

  test.each(Object.entries(uses))("and an empty log are rejected by %s", async (_, use) => {
    const cluster = newCluster(1);
    const other = await stoppedNode(cluster, 12);
    const disk = memoryDisk();
    const members = membersOf(["n1", "n2"]);
    await (await cluster.start("n1", { storage: memoryLogStorage(disk), members })).close();
    const rejection = await rejectionOf(use(cluster, storesOn(disk, other.disk)));
    expect(rejection).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" });
  });
});

test("an empty node saves a received snapshot with the cluster ID it adopted", async () => {
  const cluster = newCluster(3);
  for (const id of cluster.ids) await start(cluster, storesOn(cluster.disks.get(id)), id);
  await write(cluster, 1);
  await cluster.node("n3").close({ timeoutMs: 0 });
  await write(cluster, 12);
  const disk = memoryDisk();
  await start(cluster, storesOn(disk), "n3");
  await cluster.clock.run(2000);
  await cluster.node("n3").close({ timeoutMs: 0 });
  const { clusterId } = cluster.node("n1").currentStatus();
  expect(await storesOn(disk).snapshots.load()).toMatchObject({ clusterId });
  expect((await start(cluster, storesOn(disk), "n3")).currentStatus()).toMatchObject({ clusterId });
});

test("a restored cluster's snapshot carries the new cluster ID", async () => {
  const cluster = newCluster(1);
  const old = await stoppedNode(cluster, 12);
  const disk = memoryDisk();
  const beginning = await readClusterData(storesOn(old.disk));
  const { clusterId } = await writeNewCluster(beginning, initialVoter, storesOn(disk));
  expect(beginning.clusterId).toBe(old.clusterId);
  expect(clusterId).not.toBe(old.clusterId);
  expect(await storesOn(disk).snapshots.load()).toMatchObject({ clusterId });
  expect((await start(cluster, storesOn(disk))).currentStatus()).toMatchObject({ clusterId });
});

test("a new cluster can't be created from an empty store", async () => {
  const disk = memoryDisk();
  await (await start(newCluster(3), storesOn(disk))).close();
  expect(await rejectionOf(readClusterData(storesOn(disk)))).toMatchObject({
    code: "QUORATE_ARGUMENT_INVALID",
    message: expect.stringContaining("is empty"),
  });
});

/**
 * Returns stores backed by `disk` that add a copy of the disk to `copies` before every log
 * operation. Each copy is what a crash at that point would leave behind.
 */
function recordedStores(disk: MemoryDisk, copies: MemoryDisk[]): Stores {
  const { storage, snapshots } = storesOn(disk);
  const recorded =
    <Argument>(change: (argument: Argument) => Promise<void>) =>
    (argument: Argument) => {
      copies.push(structuredClone(disk));
      return change(argument);
    };
  const changes = {
    initialise: recorded(storage.initialise.bind(storage)),
    write: recorded(storage.write.bind(storage)),
    compact: recorded(storage.compact.bind(storage)),
    writeMetadata: recorded(storage.writeMetadata.bind(storage)),
  };
  return { storage: { ...storage, ...changes }, snapshots };
}

describe("writeNewCluster", () => {
  test.each([2, 12])("leaves no usable store if interrupted (%i words)", async (words) => {
    const cluster = newCluster(1);
    const { disk } = await stoppedNode(cluster, words);
    const copies: MemoryDisk[] = [];
    await restore(storesOn(disk), recordedStores(memoryDisk(), copies));
    // Skip the first copy, because the target may still be untouched before the first log
    // operation.
    for (const partial of copies.slice(1)) {
      const rejection = await rejectionOf(start(cluster, storesOn(partial)));
      expect(rejection).toMatchObject({ code: "QUORATE_LOG_CORRUPT" });
      const repeated = await rejectionOf(restore(storesOn(disk), storesOn(partial)));
      expect(repeated).toMatchObject({
        code: "QUORATE_STORAGE_REJECTED",
        details: { reason: "alreadyInitialised" },
      });
    }
    expect(copies.length).toBeGreaterThan(3);
  });

  test("rejects a target that already has a snapshot", async () => {
    const cluster = newCluster(1);
    const { disk } = await stoppedNode(cluster, 2);
    const other = await stoppedNode(cluster, 12);
    const rejection = await rejectionOf(
      restore(storesOn(disk), storesOn(memoryDisk(), other.disk)),
    );
    expect(rejection).toMatchObject({
      code: "QUORATE_STORAGE_REJECTED",
      details: { reason: "alreadyInitialised" },
    });
  });
});
