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
  "restarting $ids doesn't apply any command twice",
  async ({ ids }) => {
    const cluster = await new SumCluster().startAll();
    await cluster.write(10);
    for (const id of ids) await cluster.start(id);
    await cluster.clock.run(2000);
    expect(cluster.sums).toEqual([10, 10, 10]);
  },
);

test("a node with an empty log and leftover state gets the leader's state", async () => {
  const cluster = await new SumCluster().startAll();
  await cluster.write(10);
  const { followerId } = await cluster.roles();
  cluster.disks.set(followerId, memoryDisk());
  await cluster.start(followerId);
  await cluster.clock.run(2000);
  await cluster.write(1);
  expect(cluster.sums).toEqual([11, 11, 11]);
});

test("a node that crashes right after its first snapshot compacts its log on restart", async () => {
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

test("commands wait until there's enough disk space for the first snapshot", async () => {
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

test("a state machine that misreads its empty snapshot does so on every node", async () => {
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

test("the first start fails if restore() doesn't read the snapshot", async () => {
  const cluster = new SumCluster(1);
  const stateMachine = { ...cluster.machine("n1"), restore: async () => {} };
  await expect(cluster.start("n1", { stateMachine })).rejects.toThrow(
    "`restore()` finished without",
  );
});

test("a state machine can be reused if the transport fails on the first start", async () => {
  const cluster = new SumCluster(1);
  const stateMachine = cluster.machine("n1");
  const transport = cluster.network.transport("n1");
  vi.spyOn(transport, "start").mockRejectedValue(new Error("port in use"));
  await expect(cluster.start("n1", { stateMachine, transport })).rejects.toThrow("port in use");
  await cluster.start("n1", { stateMachine });
  await cluster.write(1);
  expect(cluster.sums).toEqual([1]);
});

test("an archive restore replaces leftover state, even after a slow first snapshot", async () => {
  const archive = memoryArchive();
  const cluster = new SumCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  const full = new QuorateError({ code: "QUORATE_STORAGE_FULL", message: "no space" });
  vi.spyOn(store, "create").mockRejectedValueOnce(full);
  await cluster.startAll(() => ({ archive, archiveKey: "none", snapshots: { store } }));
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

test("the earliest writes can be restored even if the archive was down at first", async () => {
  const archive = memoryArchive();
  const put = vi.spyOn(archive, "put").mockRejectedValue(new Error("connection refused"));
  const cluster = new SumCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  await cluster.startAll(() => ({
    archive,
    archiveKey: "none",
    snapshots: { store, everyEntries: 2 },
  }));
  await cluster.write(10);
  put.mockRestore();
  await cluster.clock.run(6000);

  expect(await readArchive(archive, { at: 2 })).toMatchObject({ last: { index: 2 } });
  expect(cluster.disks.get("n1")?.snapshot?.stored.index).toBe(11);
});
