// How often the threads wake each other.

import { expect, test } from "vitest";
import { UNREAD_INTERVAL_MS } from "../../src/worker/remote-machine.ts";
import { hit } from "../support/state-cluster.ts";
import { ThreadedCluster } from "../support/threads.ts";

const WRITES = 40;

async function start() {
  const cluster = await ThreadedCluster.start();
  await cluster.clock.run(1000);
  const [leader, follower] = cluster.roles;
  return { cluster, leader: cluster.node(leader), follower: cluster.node(follower) };
}

/** Writes once in each millisecond. Returns the methods in each batch of one member. */
async function batchesOfStream(cluster: ThreadedCluster, id: string, writes = WRITES) {
  const { batches } = cluster.thread(id);
  batches.length = 0;
  for (let done = 0; done < writes; done += 1) {
    const adding = cluster.node(cluster.leader).call.counters.add(hit);
    await cluster.clock.run(1);
    await adding;
  }
  return batches.map((batch) =>
    batch.map(([type, name]) => (type === "result" ? type : `${name}`)),
  );
}

function countWith(batches: readonly string[][], method: string): number {
  return batches.filter((batch) => batch.includes(method)).length;
}

test("a write on the leader takes one batch in each direction, and causes no report", async () => {
  const { cluster, leader } = await start();
  const batches = await batchesOfStream(cluster, leader.id);
  expect(batches.length).toBeLessThanOrEqual(2 * WRITES + 3);
  expect(countWith(batches, "report")).toBeLessThanOrEqual(2);
  const { lastIndex } = leader.machine.layer;
  const indexes = { lastIndex, commitIndex: lastIndex, lastApplied: lastIndex };
  expect(leader.raft.currentStatus()).toMatchObject(indexes);
});

test("a follower that nobody reads applies a stream in batches, up to its end", async () => {
  const { cluster, leader, follower } = await start();
  const batches = await batchesOfStream(cluster, follower.id);
  expect(countWith(batches, "apply")).toBeLessThanOrEqual(WRITES / UNREAD_INTERVAL_MS + 2);
  // A ping may take the last entries of one stream along, but not those of each.
  for (const writes of [2, 3, 4, 5]) {
    await batchesOfStream(cluster, follower.id, writes);
    await cluster.clock.run(UNREAD_INTERVAL_MS + 5);
    expect(follower.machine.stateHash()).toBe(leader.machine.stateHash());
  }
});

test("a read at that follower takes no time", async () => {
  const { cluster, follower } = await start();
  await batchesOfStream(cluster, follower.id);
  const startMs = cluster.clock.now();
  const reading = follower.read.counters.get("hits").then((hits) => [hits, cluster.clock.now()]);
  expect(await cluster.settle(reading)).toEqual([WRITES, startMs]);
});

test("a follower with a watch gets each entry at once, even after a quiet time", async () => {
  const { cluster, follower } = await start();
  await cluster.settle(follower.watch.counters.get("hits")[Symbol.asyncIterator]().next());
  await cluster.clock.run(1500);
  const batches = await batchesOfStream(cluster, follower.id);
  expect(countWith(batches, "apply")).toBeGreaterThanOrEqual(WRITES - 1);
});

test("so does a follower with stale reads", async () => {
  const { cluster, follower } = await start();
  await follower.read.counters.get("hits", { consistency: "stale" });
  await cluster.clock.run(200);
  const batches = await batchesOfStream(cluster, follower.id);
  expect(countWith(batches, "apply")).toBeGreaterThanOrEqual(WRITES - 1);
});
