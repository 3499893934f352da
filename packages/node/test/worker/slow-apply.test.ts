// The worker does not wait until an entry is applied. No result may overtake a slow entry.

import { codeOf } from "@quorate/contracts";
import { RaftNode } from "@quorate/raft";
import { expect, test, vi } from "vitest";
import { LocalReplica } from "../../src/worker/local-replica.ts";
import { hit } from "../support/state-cluster.ts";
import { ThreadedCluster } from "../support/threads.ts";

const getHits = { path: "counters.get", input: "hits" };

/** The next entry of one member waits for `obstacle`. */
async function startWithObstacle(role: "leader" | "follower") {
  const cluster = await ThreadedCluster.start({ limits: { maxPendingReads: 2 } });
  await cluster.clock.run(200);
  const leader = cluster.node(cluster.leader);
  const node = cluster.node(cluster.roles[role === "leader" ? 0 : 1]);
  const { layer } = node.machine;
  const obstacle = Promise.withResolvers<void>();
  vi.spyOn(layer, "apply").mockImplementationOnce(async (entries) => {
    await obstacle.promise;
    await layer.apply(entries);
  });
  return { cluster, leader, node, obstacle };
}

async function startBehind() {
  const started = await startWithObstacle("follower");
  const { cluster, leader, node } = started;
  const { lastApplied } = node.raft.currentStatus();
  for (const _ of [1, 2, 3]) await cluster.settle(leader.call.counters.add(hit));
  await cluster.clock.run(200);
  return { ...started, lastApplied };
}

test.each(["linearizable", "stale"] as const)("a %s read waits", async (consistency) => {
  const { cluster, node, obstacle } = await startBehind();
  const reading = node.read.counters.get("hits", { consistency });
  await cluster.clock.run(100);
  obstacle.resolve();
  expect(await cluster.settle(reading)).toBe(3);
});

test("a read ends at its deadline, and at its abort", async () => {
  const { cluster, node } = await startBehind();
  const abort = new AbortController();
  const ends = Promise.allSettled([
    node.raft.query(getHits, { forward: true, timeoutMs: 50 }),
    node.raft.query(getHits, { forward: true, signal: abort.signal }),
  ]);
  await cluster.clock.run(50);
  abort.abort();
  expect(await ends).toMatchObject([
    { reason: { code: "QUORATE_READ_TIMEOUT" } },
    { reason: { code: "QUORATE_ABORTED" } },
  ]);
});

test("the status counts no waiting entry as applied", async () => {
  const { cluster, node, obstacle, lastApplied } = await startBehind();
  const { commitIndex } = node.raft.currentStatus();
  expect(commitIndex).toBeGreaterThan(lastApplied);
  expect(node.raft.currentStatus().lastApplied).toBe(lastApplied);
  obstacle.resolve();
  await cluster.clock.run(1);
  expect(node.raft.currentStatus().lastApplied).toBe(commitIndex);
});

test("a snapshot has the state of its index", async () => {
  const { cluster, leader, node, obstacle } = await startBehind();
  const { layer } = node.machine;
  let capturedIndex = 0;
  vi.spyOn(layer, "snapshot").mockImplementationOnce(() => {
    capturedIndex = layer.lastIndex;
    return layer.snapshot();
  });
  const taking = node.raft.takeSnapshot();
  await cluster.clock.run(50);
  await cluster.settle(leader.call.counters.add(hit));
  await cluster.clock.run(50);
  obstacle.resolve();
  const stored = await cluster.settle(taking);
  expect(stored?.index).toBe(capturedIndex);
});

test.each(["times out", "fails"])("a committed call that %s is not denied", async (end) => {
  const { cluster, node, obstacle } = await startWithObstacle("leader");
  const ends = Promise.allSettled([node.call.counters.add(hit, { timeoutMs: 8 })]);
  await cluster.clock.run(7);
  if (end === "fails") obstacle.reject(new Error("the disk has gone"));
  expect(await cluster.settle(ends)).toMatchObject([{ reason: { outcome: "unknown" } }]);
});

test("closing rejects a waiting read, and keeps the stores until the entry has ended", async () => {
  const { cluster, node, obstacle } = await startBehind();
  const ends = Promise.allSettled([node.raft.query(getHits, { forward: true })]);
  await cluster.clock.run(50);
  const closing = node.close({ timeoutMs: 0 });
  expect(await cluster.settle(ends)).toMatchObject([{ reason: { code: "QUORATE_CLOSED" } }]);
  await cluster.clock.run(50);
  expect(cluster.thread(node.id).hasEnded).toBe(false);
  obstacle.resolve();
  await cluster.settle(closing);
});

test("the reads that wait for an entry are limited", async () => {
  const { cluster, node, obstacle } = await startBehind();
  const read = (timeoutMs: number) => node.raft.query(getHits, { forward: true, timeoutMs });
  const ends = [];
  for (const timeoutMs of [1, 1000, 1000, 1000]) {
    ends.push(read(timeoutMs).then(({ result }) => result, codeOf));
    await cluster.clock.run(5);
  }
  obstacle.resolve();
  expect(await Promise.all(ends)).toEqual(["QUORATE_READ_TIMEOUT", 3, 3, "QUORATE_BUSY"]);
});

test("nothing piles up while an entry waits, which may take days", async () => {
  const { cluster } = await startBehind();
  using add = vi.spyOn(LocalReplica.prototype, "add");
  await cluster.clock.run(1000);
  expect(add).not.toHaveBeenCalled();
});

test("closing behind many entries is no failure of the worker's node", async () => {
  const { cluster, leader, node, obstacle } = await startBehind();
  const large = new Uint8Array(600_000);
  for (const _ of [1, 2]) await cluster.settle(leader.raft.propose(large));
  await cluster.clock.run(50);
  using fail = vi.spyOn(RaftNode.prototype, "fail");
  const closing = node.close({ timeoutMs: 0 });
  await cluster.clock.run(50);
  obstacle.resolve();
  await cluster.settle(closing);
  // A failed node does not note its commit index, by which the next start detects a cut log.
  expect(fail).not.toHaveBeenCalled();
});
