// Tests the metrics that describe a node's last snapshot.

import { memorySnapshotStore } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { metricsOf } from "../../src/index.ts";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { TestCluster, word, WordList } from "../support/cluster.ts";

test("the metrics report the size and duration of the last snapshot", async () => {
  const cluster = new TestCluster(1);
  const { clock } = cluster;
  onTestFinished(() => clock.settle(cluster.close()));
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  const machine = withSnapshots(new WordList(), { store, clock });
  const persist = machine.persist.bind(machine);
  machine.persist = async (position) => {
    const stored = await persist(position);
    await new Promise<void>((resolve) => clock.schedule(clock.now() + 50, resolve));
    return stored;
  };
  const node = await cluster.start("n1", { stateMachine: machine, snapshots: {} });
  const read = () =>
    metricsOf(node)
      .filter(({ name }) => name.startsWith("quorate_last_snapshot"))
      .map(({ values }) => values[0]?.value);
  await cluster.elect();
  await clock.settle(node.propose(word("hello")));
  expect(read()).toEqual([0, 0]);

  await clock.settle(node.takeSnapshot());

  const reader = await store.openLatest();
  await reader?.close();
  expect(read()).toEqual([reader?.snapshot.sizeBytes, expect.closeTo(0.05, 2)]);
});
