// A node whose application's thread or whose worker is blocked.

import { expect, test } from "vitest";
import { hit } from "../support/state-cluster.ts";
import { ThreadedCluster } from "../support/threads.ts";

test.each([
  ["leader", 0],
  ["follower", 1],
] as const)("a %s whose application blocks for 4.9 s causes no election", async (_, position) => {
  const cluster = await ThreadedCluster.start();
  const [leader] = cluster.roles;
  const id = cluster.roles[position];
  const { term } = cluster.node(id).raft.currentStatus();
  await cluster.block(id, 4900);
  await cluster.block(id, 4900);
  expect(await cluster.settle(cluster.node(id).call.counters.add(hit))).toBe(1);
  expect(cluster.node(id).raft.currentStatus()).toMatchObject({ term, leaderId: leader });
  expect(cluster.problems).toEqual([]);
});

test.each([0, 1] as const)("a pause of the whole process isn't a hang: node %i", async (at) => {
  const cluster = await ThreadedCluster.start();
  const id = cluster.roles[at];
  const { application, worker } = cluster.thread(id);
  // Block the application first, so that the watchdog is already timing a hang when the process is
  // paused.
  application.block();
  await cluster.clock.run(500);
  worker.block();
  await cluster.clock.run(20_000);
  worker.resume();
  await cluster.block(id, 500);
  expect(await cluster.settle(cluster.node(id).call.counters.add(hit))).toBe(1);
  const details = cluster.problems.map(({ event }) => JSON.stringify(event));
  expect(details.filter((detail) => detail.includes("can't act as leader"))).toEqual([]);
});

test("after 5 s another node leads, and a waiting call takes effect once", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  cluster.thread(leader).application.block();
  const adding = cluster.node(follower).call.counters.add(hit, { timeoutMs: 20_000 });
  await cluster.clock.run(5400);
  expect([undefined, leader]).not.toContain(cluster.node(follower).raft.currentStatus().leaderId);
  expect(cluster.node(leader).raft.currentStatus().role).toBe("follower");
  expect(await cluster.settle(adding)).toBe(1);
  cluster.thread(leader).application.resume();
  expect(await cluster.settle(cluster.node(leader).read.counters.get("hits"))).toBe(1);
  const slow = { code: "QUORATE_SLOW", reason: "eventLoop" };
  const ofPeer = { event: { ...slow, peer: leader } };
  expect(cluster.problems).toMatchObject([ofPeer, ofPeer, { id: leader, event: slow }]);
});

test.each([1, 2] as const)("leadership passes by the hanging follower %i", async (position) => {
  const cluster = await ThreadedCluster.start();
  const { roles } = cluster;
  const healthy = roles[position === 1 ? 2 : 1];
  const { term } = cluster.node(healthy).raft.currentStatus();
  cluster.thread(roles[position]).application.block();
  await cluster.clock.run(500);
  cluster.thread(roles[0]).application.block();
  await cluster.clock.run(6500);
  const status = cluster.node(healthy).raft.currentStatus();
  expect(status).toMatchObject({ role: "leader", term: term + 1 });
});

test("a hanging node that alone can win the election passes leadership on", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, hanging, behind] = cluster.roles;
  cluster.thread(hanging).application.block();
  await cluster.clock.run(5500);
  cluster.isLost = ({ to, type }) => to === behind && type === "appendRequest";
  await cluster.settle(cluster.node(leader).call.counters.add(hit));
  await cluster.settle(cluster.node(leader).close());
  cluster.isLost = () => false;
  const adding = cluster.node(behind).call.counters.add(hit, { timeoutMs: 3000 });
  expect(await cluster.settle(adding)).toBe(2);
});

test.each(["application", "worker"] as const)(
  "a block of the %s counts as at most one election timeout",
  async (side) => {
    const cluster = await ThreadedCluster.start();
    const { raft } = cluster.node(cluster.leader);
    const loop = cluster.thread(cluster.leader)[side];
    const beforeMs = raft.activeMs();
    loop.block();
    await cluster.clock.run(4000);
    loop.resume();
    await cluster.clock.run(1);
    expect(raft.activeMs() - beforeMs).toBeLessThanOrEqual(301);
  },
);

test("the time of an idle leader runs exactly as fast as its clock", async () => {
  const cluster = await ThreadedCluster.start();
  const { layer } = cluster.node(cluster.leader).machine;
  const beforeMs = layer.queryContext().elapsedMs;
  await cluster.clock.run(4000);
  expect(layer.queryContext().elapsedMs - beforeMs).toBe(4000);
});

test("a lease read that begins after a block does not rest on the old lease", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  await cluster.settle(cluster.node(leader).read.counters.get("hits", { consistency: "lease" }));
  cluster.thread(leader).application.block();
  cluster.isLost = ({ from, to }) => from === leader || to === leader;
  await cluster.settle(cluster.node(follower).call.counters.add(hit));
  const reading = cluster.node(leader).read.counters.get("hits", { consistency: "lease" });
  cluster.thread(leader).application.resume();
  await cluster.clock.run(100);
  cluster.isLost = () => false;
  expect(await cluster.settle(reading)).toBe(1);
});

test("a stale read is rejected if a block has made its result too old", async () => {
  const cluster = await ThreadedCluster.start();
  const [, follower] = cluster.roles;
  const { application, worker } = cluster.thread(follower);
  const options = { consistency: "stale", maxAgeMs: 500 } as const;
  const call = { path: "counters.get", input: "hits" };
  worker.block();
  const reading = cluster.node(follower).raft.query(call, options);
  const ends = Promise.allSettled([reading]);
  await cluster.clock.run(1);
  application.block();
  worker.resume();
  await cluster.block(follower, 1000);
  expect(await ends).toMatchObject([{ reason: { code: "QUORATE_STALE_TOO_OLD" } }]);
});

test("the reports and entries for a blocked application are limited", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  const thread = cluster.thread(follower);
  const addSlowly = async (count: number) => {
    for (let done = 0; done < count; done += 1) {
      await cluster.settle(cluster.node(leader).call.counters.add(hit));
      await cluster.clock.run(1);
    }
  };
  thread.application.block();
  await addSlowly(1200);
  const sent = thread.batches.length;
  await addSlowly(200);
  expect(thread.batches).toHaveLength(sent);
  thread.application.resume();
  expect(await cluster.settle(cluster.node(follower).read.counters.get("hits"))).toBe(1400);
});
