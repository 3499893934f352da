// Tests the driver while several disk writes, proposals or a membership change are in flight.
import type { LogStorage } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

/**
 * Wraps a log storage so that, while `isHolding` is set, each write only completes when the test
 * calls its callback in `waiting`.
 */
class HeldWrites {
  isHolding = false;
  readonly waiting: (() => void)[] = [];

  wrap(storage: LogStorage): LogStorage {
    const write = storage.write.bind(storage);
    storage.write = async (change) => {
      await write(change);
      if (this.isHolding) await new Promise<void>((resolve) => this.waiting.push(resolve));
    };
    return storage;
  }
}

/**
 * Starts three nodes and partitions one follower, so that every commit depends on the other one.
 */
async function started() {
  const cluster = new TestCluster(3);
  onTestFinished(() => cluster.close());
  const disks = new Map(cluster.ids.map((id) => [id, new HeldWrites()]));
  for (const [id, disk] of disks) {
    const snapshots = { store: memorySnapshotStore(cluster.disks.get(id)) };
    await cluster.start(id, { storage: disk.wrap(cluster.storage(id)), snapshots });
  }
  const leaderId = await cluster.elect();
  await cluster.clock.run(50);
  const [followerId = "", cutOffId = ""] = cluster.ids.filter((id) => id !== leaderId);
  cluster.isolate(cutOffId);
  function hold(id: string): (() => void)[] {
    const disk = disks.get(id) ?? new HeldWrites();
    disk.isHolding = true;
    return disk.waiting;
  }
  return { cluster, leader: cluster.node(leaderId), leaderId, followerId, cutOffId, hold };
}

test.each([
  { slow: "followerId", expected: ["", "a", "ab", "abc"] },
  // Proposals that arrive while the leader is writing are batched into its next write.
  { slow: "leaderId", expected: ["", "a", "abc"] },
] as const)("each write on $slow only resolves its own proposals", async ({ slow, expected }) => {
  const { cluster, leader, hold, ...ids } = await started();
  const writes = hold(ids[slow]);
  let resolved = "";
  for (const text of ["a", "b", "c"]) {
    void leader.propose(word(text)).then(() => (resolved += text));
    await cluster.clock.run(1);
  }
  const seen = [resolved];
  for (const complete of writes) {
    complete();
    await cluster.clock.run(1);
    seen.push(resolved);
  }
  expect(seen).toEqual(expected);
});

test("an uncommitted membership change doesn't resolve or appear in a snapshot", async () => {
  const { cluster, leader, leaderId, followerId, cutOffId, hold } = await started();
  const writes = hold(followerId);
  void leader.propose(word("a"));
  await cluster.clock.run(1);
  let isDone = false;
  void leader.changeMembership([{ type: "remove", id: cutOffId }]).then(() => (isDone = true));
  await cluster.clock.run(1);
  writes.shift()?.();
  await cluster.clock.run(1);
  void leader.takeSnapshot();
  await cluster.clock.run(1);
  const snapshot = await memorySnapshotStore(cluster.disks.get(leaderId)).load();
  expect(snapshot).toMatchObject({ configuration: { voters: cluster.ids } });
  expect(isDone).toBe(false);
  writes.shift()?.();
  await cluster.clock.run(1);
  expect(isDone).toBe(true);
});
