// Tests how the driver compacts and reads its log, including when the log's files have been lost.
import { QuorateError } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { expect, onTestFinished, test, vi } from "vitest";
import type { NodeEvent } from "../../src/index.ts";
import { TestCluster, word } from "../support/cluster.ts";

/**
 * Commits a word on a single node and then closes it, so the node has to read its log after
 * `restart`.
 */
async function setUp() {
  const cluster = new TestCluster(1);
  onTestFinished(() => cluster.close());
  const { clock } = cluster;
  const snapshots = () => ({
    store: memorySnapshotStore(cluster.disks.get("n1")),
    retainEntries: 0,
  });
  const first = await cluster.start("n1", { snapshots: snapshots() });
  await cluster.elect();
  await clock.settle(first.propose(word("tea")));
  await cluster.close();
  const findLostFile = vi.fn<() => string | undefined>();
  const storage = Object.assign(cluster.storage("n1"), { findLostFile });
  const events: NodeEvent[] = [];
  const onEvent = (event: NodeEvent) => void events.push(event);
  const restart = () => cluster.start("n1", { storage, snapshots: snapshots(), onEvent });
  return { clock, storage, events, restart };
}

test("the stored log is compacted after a snapshot", async () => {
  const { clock, storage, restart } = await setUp();
  const compact = vi.spyOn(storage, "compact");
  const node = await restart();
  await clock.settle(node.ready());
  const position = await clock.settle(node.takeSnapshot());
  await clock.run(0);
  expect(compact).toHaveBeenLastCalledWith(position);
});

test("a read that overlaps with a compaction is retried", async () => {
  const { clock, storage, restart } = await setUp();
  const node = await restart();
  const compacted = new QuorateError({ code: "QUORATE_OUT_OF_RANGE", message: "compacted" });
  const read = vi.spyOn(storage, "read").mockRejectedValueOnce(compacted);
  await clock.settle(node.ready());
  expect(read).toHaveBeenCalledTimes(2);
  expect(await clock.settle(node.query("all"))).toMatchObject({ result: ["tea"] });
});

test.each([
  { lostFile: undefined, state: "failed" },
  { lostFile: "/data/log", state: "running" },
])("a failed read leaves the node $state if the lost file is $lostFile", async (row) => {
  const { clock, storage, restart } = await setUp();
  const node = await restart();
  vi.spyOn(storage, "read").mockImplementationOnce(async () => {
    storage.findLostFile.mockReturnValue(row.lostFile);
    throw new Error("ENOENT");
  });
  await clock.run(500);
  expect(node.currentStatus().state).toBe(row.state);
});

test("a node with enough disk space doesn't report a change when it starts", async () => {
  const { clock, events, restart } = await setUp();
  await restart();
  await clock.run(100);
  expect(events.map(({ type }) => type)).not.toContain("spaceChanged");
});
