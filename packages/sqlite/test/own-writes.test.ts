// A stale read includes the writes of its own member, whichever role that member has by then.

import { expect, it, vi } from "vitest";
import { VirtualCluster } from "./support/virtual-cluster.ts";

it("a node that is elected while a response is on its way reads that write", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"]);
  const { leader, follower } = cluster;
  const { node } = follower;
  await cluster.clock.run(1000);
  // The member receives the entry, but learns from no leader that it is committed.
  const { commitIndex } = leader.node.raft.currentStatus();
  cluster.isLost = (message) => {
    if (message.to !== node.id) return false;
    if (message.type === "callResponse") Object.assign(message, { commitIndex: 0 });
    if (message.type === "appendRequest") return message.leaderCommit > commitIndex;
    if (message.type === "heartbeatRequest") return message.commitIndex > commitIndex;
    return message.type === "appendResponse";
  };
  const callDatabase = node.callDatabase.bind(node);
  vi.spyOn(node, "callDatabase").mockImplementation(async (request, options) => {
    const result = await callDatabase(request, options);
    leader.node.raft.transferLeadership(node.id).catch(() => {});
    while (node.machine.layer.leadingTerm === undefined) await nextMillisecond(cluster);
    return result;
  });

  const write = follower.sql`insert into orders values ('tea')`;
  const read = write.then(() => follower.stale.sql`select * from orders`);
  await cluster.clock.run(50);
  expect(cluster.leader).toBe(follower);
  cluster.isLost = () => false;

  expect(await cluster.settle(read)).toEqual([{ item: "tea" }]);
});

it("a stale read waits for its node's write until the timeout of the database", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"], { timeoutMs: 20_000 });
  const { follower } = cluster;
  cluster.isLost = ({ to, type }) => to === follower.node.id && type === "appendRequest";
  await cluster.settle(
    follower.execute("insert into orders values ('tea')", [], { timeoutMs: 500 }),
  );

  const read = follower.stale.sql`select * from orders`.catch((error: unknown) => error);
  await cluster.clock.run(15_000);
  cluster.isLost = () => false;

  expect(await cluster.settle(read)).toEqual([{ item: "tea" }]);
});

function nextMillisecond({ clock }: VirtualCluster): Promise<void> {
  return new Promise((resolve) => void clock.schedule(clock.now() + 1, resolve));
}

it("a step of a follower's transaction takes two messages, and four between threads", async () => {
  const cluster = await VirtualCluster.start(["create table orders (item)"], { hasWorker: true });
  const { leader, follower } = cluster;
  await cluster.settle(follower.sql`insert into orders values ('tea')`);
  await cluster.clock.run(1000);
  const threads = [leader, follower].flatMap(({ node }) => cluster.threads.get(node.id) ?? []);
  for (const { batches } of threads) batches.length = 0;
  let calls = 0;
  cluster.isLost = ({ type }) => {
    if (type.startsWith("call")) calls += 1;
    // The response alone must tell the follower that its write is committed.
    return type === "heartbeatRequest";
  };

  const writing = follower.transaction(async (tx) => {
    for (const item of [1, 2, 3, 4, 5]) await tx.sql`insert into orders values (${item})`;
  });
  const counting = writing.then(() => [calls, threads.flatMap(({ batches }) => batches).length]);

  // The commit is the sixth step, and its entry adds up to three messages between threads.
  const [messages, batches] = await cluster.settle(counting);
  expect(messages).toBe(6 * 2);
  expect(batches).toBeLessThanOrEqual(6 * 4 + 3);
});
