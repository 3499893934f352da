// Tests that `ready()` resolves once the node can serve requests, and that its errors explain why
// the node isn't ready.
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

test("every node in a new cluster accepts proposals as soon as it's ready", async () => {
  cluster = await TestCluster.started(3);
  const calls = [...cluster.nodes.values()].map(async (node) => {
    await node.ready();
    return (await node.propose(word("a"), { forward: true })).result;
  });
  expect(new Set(await cluster.clock.settle(Promise.all(calls)))).toEqual(new Set([1, 2, 3]));
});

test("a follower that loses its leader isn't ready until a new one is elected", async () => {
  cluster = await TestCluster.started(3);
  const { leaderId, follower } = await cluster.roles();
  cluster.isolate(leaderId);
  const status = await cluster.clock.settle(follower.ready().then(() => follower.currentStatus()));
  expect([leaderId, undefined]).not.toContain(status.leaderId);
});

test("a restarted node is ready once it has caught up on the writes it missed", async () => {
  cluster = await TestCluster.started(3);
  const { leader, follower, followerId } = await cluster.roles();
  await follower.close({ timeoutMs: 0 });
  await cluster.clock.settle(leader.propose(word("a")));
  const node = await cluster.start(followerId);
  const read = node.ready().then(() => node.query("all", { consistency: "stale" }));
  expect(await cluster.clock.settle(read)).toMatchObject({ result: ["a"] });
});

test("a follower isn't ready until it can forward writes, even if it can serve reads", async () => {
  cluster = await TestCluster.started(3);
  const { followerId, follower: previous } = await cluster.roles();
  await previous.close({ timeoutMs: 0 });
  const transport = cluster.network.transport(followerId);
  const send = transport.send.bind(transport);
  transport.send = (message) => void (message.type === "pingRequest" || send(message));
  const follower = await cluster.start(followerId, { transport });
  await cluster.clock.run(500);

  await cluster.clock.settle(follower.query("all", { forward: true }));
  const waiting = follower.ready();
  expect(await cluster.clock.settle(rejectionOf(follower.ready({ timeoutMs: 800 })))).toMatchObject(
    {
      code: "QUORATE_NO_LEADER",
      message: expect.stringContaining("can't forward writes"),
    },
  );
  transport.send = send;
  const healedMs = cluster.clock.now();
  await cluster.clock.settle(waiting);
  expect(cluster.clock.now() - healedMs).toBeLessThan(500);
});

test("without a majority, ready() waits until a timeout, an abort or a close", async () => {
  cluster = new TestCluster(3);
  const node = await cluster.start("n1", { onEvent: () => {} });
  const abort = new AbortController();
  const failures = [{ timeoutMs: 100 }, { signal: abort.signal }, {}].map((options) =>
    rejectionOf(node.ready(options)),
  );
  await cluster.clock.run(6000);
  abort.abort();
  await node.close({ timeoutMs: 0 });
  expect(await Promise.all(failures)).toMatchObject([
    { code: "QUORATE_NO_LEADER", message: expect.stringContaining("n2") },
    { code: "QUORATE_ABORTED" },
    { code: "QUORATE_CLOSED" },
  ]);
});
