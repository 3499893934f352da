// Tests the initial snapshot. Because every start begins with `restore`, a state machine whose data
// survives a restart never applies a command twice.
import { text } from "node:stream/consumers";
import { QuorateError } from "@quorate/contracts";
import { memoryArchive, memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { expect, test, vi } from "vitest";
import { readArchive, writeNewCluster } from "../../src/index.ts";
import { word, WordList } from "../support/cluster.ts";
import { SumCluster } from "../support/sums.ts";

test.each([["n1"], ["n2", "n3"], ["n1", "n2", "n3"]].map((ids) => ({ ids })))(
  "a restart of $ids applies no command twice",
  async ({ ids }) => {
    const cluster = await new SumCluster().startAll();
    await cluster.write(10);
    for (const id of ids) await cluster.start(id);
    await cluster.clock.run(2000);
    expect(cluster.sums).toEqual([10, 10, 10]);
  },
);

test("a node with a new log and an old state gets the leader's state", async () => {
  const cluster = await new SumCluster().startAll();
  await cluster.write(10);
  const { followerId } = await cluster.roles();
  cluster.disks.set(followerId, memoryDisk());
  await cluster.start(followerId);
  await cluster.clock.run(2000);
  await cluster.write(1);
  expect(cluster.sums).toEqual([11, 11, 11]);
});

test("a node that stopped between its first snapshot and the compaction compacts later", async () => {
  const cluster = new SumCluster(1);
  const storage = cluster.storage("n1");
  vi.spyOn(storage, "compact").mockRejectedValue(new Error("power lost"));
  await cluster.start("n1", { storage });
  await cluster.clock.run(1000);
  expect(cluster.node("n1").currentStatus().state).toBe("failed");

  await cluster.startAll();
  await cluster.write(1);
  expect(cluster.node("n1").currentStatus().firstIndex).toBe(2);
});

test("commands wait while the disk has no space for the first snapshot", async () => {
  const cluster = new SumCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  const full = new QuorateError({ code: "QUORATE_STORAGE_FULL", message: "no space" });
  vi.spyOn(store, "create").mockRejectedValueOnce(full);
  await cluster.startAll(() => ({ snapshots: { store } }));

  const written = cluster.node("n1").propose(word("+"), { timeoutMs: 20_000 });
  await cluster.clock.run(500);
  expect(cluster.sums).toEqual([0]);
  await cluster.clock.run(10_000);
  expect(await written).toMatchObject({ result: 1 });
  expect(cluster.disks.get("n1")?.snapshot?.stored.index).toBe(1);
});

test("a machine that misreads its empty snapshot does so on all nodes alike", async () => {
  class Splitting extends WordList {
    override async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
      this.words.splice(0, Infinity, ...(await text(chunks)).split("\n"));
    }
  }
  const cluster = await new SumCluster().startAll(() => ({ stateMachine: new Splitting() }));
  await cluster.write(1);
  await cluster.start("n1", { stateMachine: new Splitting() });
  await cluster.clock.run(2000);
  const reads = cluster.ids.map((id) => cluster.node(id).query("all", { consistency: "stale" }));
  expect((await Promise.all(reads)).map(({ result }) => result.length)).toEqual([2, 2, 2]);
});

test("a restore that reads nothing fails the first start", async () => {
  const cluster = new SumCluster(1);
  const stateMachine = { ...cluster.machine("n1"), restore: async () => {} };
  await expect(cluster.start("n1", { stateMachine })).rejects.toThrow("restore of the state");
});

test("a first start that fails at its transport can be retried with the same machine", async () => {
  const cluster = new SumCluster(1);
  const stateMachine = cluster.machine("n1");
  const transport = cluster.network.transport("n1");
  vi.spyOn(transport, "start").mockRejectedValue(new Error("port in use"));
  await expect(cluster.start("n1", { stateMachine, transport })).rejects.toThrow("port in use");
  await cluster.start("n1", { stateMachine });
  await cluster.write(1);
  expect(cluster.sums).toEqual([1]);
});

test("a restore from the archive replaces an old state, even after a slow first snapshot", async () => {
  const archive = memoryArchive();
  const cluster = new SumCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  const full = new QuorateError({ code: "QUORATE_STORAGE_FULL", message: "no space" });
  vi.spyOn(store, "create").mockRejectedValueOnce(full);
  await cluster.startAll(() => ({ archive, snapshots: { store } }));
  await cluster.clock.run(11_000);
  await cluster.write(10);
  await cluster.clock.settle(cluster.close());

  const disk = memoryDisk();
  cluster.disks.set("n1", disk);
  const stores = { storage: cluster.storage("n1"), snapshots: memorySnapshotStore(disk) };
  const data = await readArchive(archive, { at: 5 });
  await writeNewCluster(data, { cluster: "words", id: "n1", commands: [] }, stores);
  await cluster.startAll();
  await cluster.clock.run(100);
  expect(cluster.sums).toEqual([4]);
});

test("an archive that is away from the beginning can later restore the first writes", async () => {
  const archive = memoryArchive();
  const put = vi.spyOn(archive, "put").mockRejectedValue(new Error("connection refused"));
  const cluster = new SumCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  await cluster.startAll(() => ({ archive, snapshots: { store, everyEntries: 2 } }));
  await cluster.write(10);
  put.mockRestore();
  await cluster.clock.run(6000);

  expect(await readArchive(archive, { at: 2 })).toMatchObject({ last: { index: 2 } });
  expect(cluster.disks.get("n1")?.snapshot?.stored.index).toBe(11);
});
