// Tests that a zero-byte snapshot is restored like any other. The ledgers here outlive their nodes,
// as a file would, so skipping a restore applies every payment a second time.
import { memoryArchive, memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { describe, expect, test } from "vitest";
import {
  type ClusterData,
  readArchive,
  readClusterData,
  writeNewCluster,
} from "../../src/index.ts";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { word } from "../support/cluster.ts";
import { SumCluster, type SumMachine } from "../support/sums.ts";

/** A cluster whose snapshots have one byte per payment, and whose `restore` expects one chunk. */
class LedgerCluster extends SumCluster {
  zeroCopy = false;

  override machine(id: string): SumMachine {
    return {
      ...super.machine(id),
      zeroCopy: this.zeroCopy,
      snapshot: () => Array.from({ length: this.files.get(id) ?? 0 }, () => word("+")),
      restore: async (chunks) => {
        for await (const chunk of chunks) this.files.set(id, chunk.byteLength);
      },
    };
  }

  storesOf(id: string) {
    return { storage: this.storage(id), snapshots: memorySnapshotStore(this.disks.get(id)) };
  }

  /** Gives n1 a new disk that holds `data`, and starts it without clearing its ledger. */
  async startFrom(data: ClusterData): Promise<void> {
    this.disks.set("n1", memoryDisk());
    await writeNewCluster(data, { cluster: "words", id: "n1", commands: [] }, this.storesOf("n1"));
    await this.startAll();
    await this.clock.run(100);
  }
}

describe.each([false, true])("with zeroCopy %s, an empty snapshot", (zeroCopy) => {
  const newCluster = (size: number) => Object.assign(new LedgerCluster(size), { zeroCopy });

  test("is restored on every restart", async () => {
    const cluster = await newCluster(3).startAll();
    await cluster.write(10);
    await cluster.startAll();
    await cluster.startAll();
    await cluster.clock.run(12_000);
    expect(cluster.sums).toEqual([10, 10, 10]);
    expect(cluster.eventsWith("QUORATE_SNAPSHOTS_DIFFER")).toEqual([]);
  });

  test("is passed to restore() as one empty chunk on the first start", async () => {
    const cluster = await newCluster(1).startAll();
    expect(cluster.sums).toEqual([0]);
  });

  test("replaces the leftover state of a follower with a new disk", async () => {
    const cluster = await newCluster(3).startAll();
    await cluster.write(10);
    const { followerId } = await cluster.roles();
    cluster.disks.set(followerId, memoryDisk());
    await cluster.start(followerId);
    await cluster.clock.run(2000);
    expect(cluster.sums).toEqual([10, 10, 10]);
  });

  test("is compared with the other nodes' snapshots", async () => {
    const cluster = await newCluster(2).startAll();
    cluster.files.set("n2", 1);
    await cluster.clock.run(1100);
    expect(cluster.eventsWith("QUORATE_SNAPSHOTS_DIFFER")).toHaveLength(1);
  });

  test("is restored from an archive", async () => {
    const archive = memoryArchive();
    const cluster = await newCluster(1).startAll(() => ({ archive, archiveKey: "none" }));
    await cluster.write(10);
    await cluster.clock.settle(cluster.close());
    await cluster.startFrom(await readArchive(archive, { at: 5 }));
    expect(cluster.sums).toEqual([4]);
  });

  test("is restored when a cluster is recovered from one node's data", async () => {
    const cluster = await newCluster(1).startAll();
    await cluster.write(10);
    await cluster.clock.settle(cluster.close());
    await cluster.startFrom(await readClusterData(cluster.storesOf("n1")));
    expect(cluster.sums).toEqual([10]);
  });
});

test("a durable state machine installs an empty snapshot when it restarts", async () => {
  const cluster = new LedgerCluster(1);
  const optionsOf = (id: string) => {
    const parts = { store: cluster.storesOf(id).snapshots, clock: cluster.clock };
    return { stateMachine: withSnapshots(cluster.machine(id), parts), snapshots: {} };
  };
  await cluster.startAll(optionsOf);
  await cluster.clock.run(100);
  await cluster.clock.settle(cluster.node("n1").takeSnapshot());
  await cluster.write(10);
  await cluster.startAll(optionsOf);
  await cluster.clock.run(100);
  expect(cluster.sums).toEqual([10]);
});

test("restore() can only ignore an empty snapshot if the state is already empty", async () => {
  const cluster = new LedgerCluster(1);
  const ignoring = () => ({ stateMachine: { ...cluster.machine("n1"), restore: async () => {} } });
  await cluster.startAll(ignoring);
  await cluster.write(10);
  const restarting = cluster.start("n1", ignoring());
  await expect(restarting).rejects.toMatchObject({ code: "QUORATE_SNAPSHOT_FAILED" });
});
