// The last uploads to the archive share the time limit of `close`.
import { memoryArchive } from "@quorate/memory";
import { readArchive } from "@quorate/raft";
import { describe, expect, test, vi } from "vitest";
import { Cluster, counters, hit, members } from "./support/state-cluster.ts";
import { ThreadedCluster } from "./support/threads.ts";

/** Starts nodes with one write that waits for its upload, which will take `uploadMs`. */
async function withWaitingWrite(cluster: Cluster, uploadMs: number, ids = ["a"]) {
  const { clock } = cluster;
  const stored = memoryArchive();
  const archive = { ...stored };
  const options = { archive, archiveIntervalMs: 60_000, closeTimeoutMs: 10_000 };
  const addresses = Object.fromEntries(ids.map((id) => [id, id]));
  for (const id of ids) await cluster.start(id, counters, { ...options, members: addresses });
  await clock.run(4000);
  vi.spyOn(archive, "put").mockImplementation(async (...args) => {
    await new Promise<void>((resolve) => clock.schedule(clock.now() + uploadMs, resolve));
    await stored.put(...args);
  });
  const node = cluster.node(cluster.leader);
  await cluster.settle(node.call.counters.add(hit));
  const { commitIndex } = node.raft.currentStatus();
  const isArchived = async (index = commitIndex) => (await readArchive(stored)).last.index >= index;
  await clock.run(2000);
  expect(await isArchived()).toBe(false);
  return { cluster, clock, node, isArchived };
}

describe.each([
  { name: "without a worker", Kind: Cluster },
  { name: "with a worker", Kind: ThreadedCluster },
])("$name", ({ Kind }) => {
  test.each([[["a"]], [members]])("the leader of %j completes a slow upload", async (ids) => {
    const { clock, node, isArchived } = await withWaitingWrite(new Kind(), 6000, ids);

    await clock.settle(node.close());

    expect(await isArchived()).toBe(true);
  });

  test("nodes that close together complete a slow upload", async () => {
    const { cluster, clock, isArchived } = await withWaitingWrite(new Kind(), 6000, members);

    await clock.settle(Promise.all(members.map((id) => cluster.node(id).close())));

    expect(await isArchived()).toBe(true);
    expect(cluster.problems).toEqual([]);
  });

  test.each([
    { first: 3000, second: 60_000, tookMs: 3000 },
    { first: 15_000, second: 60_000, tookMs: 15_000 },
    { first: Infinity, second: 500, tookMs: 1500 },
    { first: 10_000, second: 0, tookMs: 1000 },
  ])("the earliest limit ends an upload that hangs: %o", async ({ first, second, tookMs }) => {
    const { clock, node } = await withWaitingWrite(new Kind(), 1e9);
    const beforeMs = clock.now();
    void node.close({ timeoutMs: first });
    await clock.run(1000);

    await clock.settle(node.close({ timeoutMs: second }));

    expect(clock.now() - beforeMs).toBeCloseTo(tookMs);
  });

  test("a hook that hangs leaves time for the last write", async () => {
    const { clock, node, isArchived } = await withWaitingWrite(new Kind(), 400);
    node.beforeClose(() => new Promise(() => {}));
    const closing = node.close({ timeoutMs: 2000 });
    await clock.run(1850);
    await clock.settle(node.call.counters.add(hit));
    const { commitIndex } = node.raft.currentStatus();

    await clock.settle(closing);

    expect(await isArchived(commitIndex)).toBe(true);
  });
});
