// Tests that restarting a node takes the same amount of work, however long the cluster's history
// is.
import { memorySnapshotStore } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

const INDEX = 2 ** 40;

test("a leader answers a proposal that was forwarded before its first commit", async () => {
  const cluster = new TestCluster(3);
  onTestFinished(() => cluster.close());
  const storeOf = (id: string) => memorySnapshotStore(cluster.disks.get(id));
  for (const id of cluster.ids) await cluster.start(id, { snapshots: { store: storeOf(id) } });
  const { followerId, follower } = await cluster.roles();
  await cluster.clock.settle(follower.takeSnapshot());
  await cluster.close();

  const source = storeOf(followerId);
  const latest = await source.load();
  const reader = await source.openLatest();
  if (latest === undefined || reader === undefined) throw new Error("there's no snapshot");
  const bytes = await reader.read(0, latest.sizeBytes);
  const { clusterId, configuration, term } = latest;
  for (const id of cluster.ids) {
    const store = storeOf(id);
    await store.load();
    const writer = await store.create({ clusterId, configuration, term, index: INDEX });
    await writer.write(bytes);
    await writer.commit();
    const log = cluster.storage(id);
    const write: typeof log.write = async (change) => {
      await log.write(change);
      await new Promise<void>((done) => cluster.clock.schedule(cluster.clock.now() + 5, done));
    };
    await cluster.start(id, { storage: { ...log, write }, snapshots: { store: storeOf(id) } });
  }
  const proposed = cluster.ids.map((id) => cluster.node(id).propose(word(id), { forward: true }));

  const results = await cluster.clock.settle(Promise.all(proposed));
  await cluster.clock.run(100);
  expect(Math.min(...results.map(({ index }) => index))).toBeGreaterThan(INDEX);
});
