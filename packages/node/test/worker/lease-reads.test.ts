// With a worker, the application's thread reads under the worker's lease, without a message.
import { expect, test } from "vitest";
import { LeaseReader, LeaseWriter, newSharedLease } from "../../src/worker/shared-lease.ts";
import { hit } from "../support/state-cluster.ts";
import { ThreadedCluster } from "../support/threads.ts";

const lease = { consistency: "lease" } as const;
const learner = { type: "addLearner", id: "z" } as const;
const roles = [
  { role: "leader", position: 0 },
  { role: "follower", position: 1 },
] as const;

/** Returns a cluster with one hit, and its node at `position`, which has just received a lease. */
async function withHolder(position: 0 | 1) {
  const cluster = await ThreadedCluster.start();
  const node = cluster.node(cluster.roles[position]);
  await cluster.settle(node.call.counters.add(hit));
  await cluster.clock.run(50);
  await cluster.settle(node.read.counters.get("hits", lease));
  const { application, worker } = cluster.thread(node.id);
  return { cluster, node, application, worker };
}

/** Starts a read, and returns its result if it needs no time. */
async function resultAtOnce(cluster: ThreadedCluster, reading: Promise<unknown>): Promise<unknown> {
  let result: unknown = "pending";
  void reading.then((value) => (result = value)).catch(() => {});
  await cluster.clock.run(0);
  return result;
}

test.each(roles)("a $role reads without its worker until the lease ends", async ({ position }) => {
  const { cluster, node, worker } = await withHolder(position);
  const read = () => resultAtOnce(cluster, node.read.counters.get("hits", lease));
  const { durationsMs } = node.monitor.measurements.operations.lease;
  const count = () => durationsMs.counts.reduce((sum, each) => sum + each, 0);
  const counted = count();
  worker.block();
  expect(await read()).toBe(1);
  expect(node.tryAdmitLocalRead("lease")).toBe(true);
  expect(count(), "the metrics count both").toBe(counted + 2);
  expect(node.tryAdmitLocalRead("linearizable")).toBe(false);
  await cluster.clock.run(23);
  expect(await read()).toBe("pending");
  worker.resume();
});

test.each(roles)("a $role's thread sees that it lacks a committed entry", async ({ position }) => {
  const { cluster, node, application } = await withHolder(position);
  const startMs = cluster.clock.now();
  const [leader, , writer] = cluster.roles;
  application.block();
  if (node.id === leader) {
    // Only the leader's application runs commands, so its worker gets an entry of its own.
    await cluster.settle(cluster.node(writer).raft.changeMembership([learner], { forward: true }));
  } else {
    await cluster.settle(cluster.node(writer).call.counters.add(hit));
  }
  expect(cluster.clock.now() - startMs, "the lease lasts").toBeLessThan(15);
  expect(node.tryAdmitLocalRead("lease")).toBe(false);
  application.resume();
});

test("a follower with a lease still rejects a read that must not be forwarded", async () => {
  const { cluster, node } = await withHolder(1);
  const call = { path: "counters.get", input: "hits" };
  const reading = node.raft.query(call, { ...lease, forward: false });
  await expect(cluster.settle(reading)).rejects.toMatchObject({ code: "QUORATE_NOT_LEADER" });
});

test("a closed node admits no read", async () => {
  const { cluster, node } = await withHolder(1);
  const closing = node.raft.close();
  expect(node.tryAdmitLocalRead("lease")).toBe(false);
  await cluster.settle(closing);
});

test("the shared memory shows the latest lease", () => {
  let nowMs = 0;
  const shared = newSharedLease();
  const writer = new LeaseWriter(shared);
  const reader = new LeaseReader(shared, { now: () => nowMs, wallTime: () => nowMs });
  nowMs = 100;
  expect(reader.covers(9, "lease"), "none yet").toBe(false);
  writer.write({ index: 5, until: 100.5 });
  expect([4, 5].map((index) => reader.covers(index, "lease"))).toEqual([false, true]);
  writer.write({ index: 6, until: 100.5 });
  expect([5, 6].map((index) => reader.covers(index, "lease"))).toEqual([false, true]);
  nowMs = 100.5;
  expect(reader.covers(6, "lease"), "expired").toBe(false);
  writer.write({ index: 6, until: Infinity });
  expect(reader.covers(6, "linearizable"), "endless").toBe(true);
  writer.write(undefined);
  expect(reader.covers(6, "lease"), "withdrawn").toBe(false);
});
