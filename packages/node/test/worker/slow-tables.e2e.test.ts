// Queries and commands of tables that block their thread, with and without a worker.

import { expect, test, vi } from "vitest";
import { Cluster, hit, members } from "../support/state-cluster.ts";
import { ThreadedCluster } from "../support/threads.ts";

function naming(path: string) {
  return {
    event: { code: "QUORATE_SLOW", reason: "eventLoop", detail: expect.stringContaining(path) },
  };
}

/** The next work of the leader never ends. */
async function startWithTrap() {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  const block = () => cluster.thread(leader).application.block();
  vi.spyOn(cluster.node(leader).machine.longWork, "end").mockImplementationOnce(block);
  return { cluster, leader: cluster.node(leader), follower: cluster.node(follower) };
}

async function startWithoutWorker() {
  const cluster = new Cluster();
  for (const id of members) await cluster.start(id);
  await cluster.settle(cluster.node("a").ready());
  return { cluster, node: cluster.node("a") };
}

test("a query on the leader delays calls for 2 s, and the followers name it", async () => {
  const { cluster, leader, follower } = await startWithTrap();
  void leader.read.counters.get("hits", { consistency: "stale" });
  expect(await cluster.settle(follower.call.counters.add(hit, { timeoutMs: 2000 }))).toBe(1);
  expect(cluster.problems).toMatchObject([naming("counters.get"), naming("counters.get")]);
});

test("the followers name a command that hangs", async () => {
  const { cluster, follower } = await startWithTrap();
  await cluster.settle(follower.call.counters.add(hit, { timeoutMs: 6000 }));
  expect(cluster.problems).toMatchObject([naming("counters.add"), naming("counters.add")]);
});

test("a node without a worker names a slow query afterwards", async () => {
  const { cluster, node } = await startWithoutWorker();
  vi.spyOn(cluster.clock, "now").mockReturnValueOnce(cluster.clock.now() - 2000);
  node.machine.query({ path: "counters.get", input: "hits" });
  expect(cluster.problems).toMatchObject([naming("counters.get")]);
});

test("a node interrupts the retry of an endless query, and goes on working", async () => {
  const { cluster, node } = await startWithoutWorker();
  const input = {
    get endless() {
      return Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    },
  };
  const read = () => node.machine.query({ path: "counters.get", input, isRetry: true });
  expect(read).toThrow(/"counters.get".* 1000 ms time limit twice/);
  expect(await cluster.settle(node.call.counters.add(hit))).toBe(1);
  expect(await cluster.settle(node.read.counters.get("hits"))).toBe(1);
});
