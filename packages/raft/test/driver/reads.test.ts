// Tests which state a query sees at each consistency level, and when a query is rejected.
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { TestCluster, WordList, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

test("a linearizable query sees every write that was acknowledged before it", async () => {
  cluster = await TestCluster.started(3);
  const leader = cluster.node(await cluster.elect());
  const written = leader.propose(word("x"));
  await cluster.clock.run(5);
  const { index } = await written;
  const read = leader.query("all");
  await cluster.clock.run(5);
  expect(await read).toEqual({ result: ["x"], index, term: 1, consistency: "linearizable" });
});

test("a stale query returns local state immediately and reports its consistency", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const behind = cluster.ids.find((other) => other !== id) ?? "";
  cluster.isolate(behind);
  const written = cluster.node(id).propose(word("x"));
  await cluster.clock.run(10);
  await written;
  expect(await cluster.node(behind).query("all", { consistency: "stale" })).toMatchObject({
    result: [],
    consistency: "stale",
  });
});

test("S26 a partitioned leader rejects linearizable queries instead of serving them", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  cluster.isolate(id);
  const read = rejectionOf(cluster.node(id).query("all"));
  await cluster.clock.run(400);
  expect(await read).toMatchObject({ code: "QUORATE_NO_LEADER", outcome: "none" });
});

test("a leader confirms its leadership before serving a read after a long pause", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const paused = cluster.node(id);
  cluster.isolate(id);
  await cluster.clock.run(250);
  cluster.network.heal();
  const read = paused.query("all").then(
    () => "ok",
    (error: { code: string }) => error.code,
  );
  await cluster.clock.run(1_000);
  expect(["ok", "QUORATE_NO_LEADER"]).toContain(await read);
});

test("a query times out if a majority doesn't confirm it", async () => {
  cluster = new TestCluster(3);
  for (const id of cluster.ids) await cluster.start(id, { raft: { checkQuorum: false } });
  const id = await cluster.elect();
  cluster.isolate(id);
  const read = rejectionOf(cluster.node(id).query("all", { timeoutMs: 200 }));
  await cluster.clock.run(300);
  expect(await read).toMatchObject({ code: "QUORATE_READ_TIMEOUT", outcome: "none" });
});

test("a query that throws in the state machine is rejected without stopping the node", async () => {
  cluster = new TestCluster(1);
  const machine = new WordList();
  await cluster.start("n1", { stateMachine: machine });
  const node = cluster.node(await cluster.elect());
  const query = machine.query.bind(machine);
  machine.query = () => {
    throw new Error("no such word");
  };
  const failed = rejectionOf(node.query("all"));
  await cluster.clock.run(5);
  expect(await failed).toMatchObject({ message: "no such word" });
  expect(await rejectionOf(node.query("all", { consistency: "stale" }))).toMatchObject({
    message: "no such word",
  });
  machine.query = query;
  const read = node.query("all");
  await cluster.clock.run(5);
  expect((await read).result).toEqual([]);
});

test("a stale read can wait for minIndex, giving read-your-writes on any node", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const other = cluster.ids.find((one) => one !== id) ?? "";
  const written = cluster.node(id).propose(word("mine"));
  await cluster.clock.run(3);
  const { index } = await written;
  const read = cluster.node(other).query("all", { consistency: "stale", minIndex: index });
  await cluster.clock.run(60);
  expect(await read).toMatchObject({ result: ["mine"], consistency: "stale" });
  const never = rejectionOf(
    cluster.node(other).query("all", { consistency: "stale", minIndex: 99, timeoutMs: 100 }),
  );
  await cluster.clock.run(150);
  expect(await never).toMatchObject({
    code: "QUORATE_MEMBER_BEHIND",
    outcome: "none",
    retryable: true,
    details: { reason: "minIndex", minIndex: 99, lastApplied: index },
  });
});

test.each(["linearizable", "lease"] as const)(
  "a %s read also waits until minIndex has been applied",
  async (consistency) => {
    cluster = new TestCluster(3);
    for (const id of cluster.ids) await cluster.start(id);
    const leader = cluster.node(await cluster.elect());
    await cluster.clock.run(60);
    const { lastApplied } = leader.currentStatus();
    const read = leader.query("all", { consistency, minIndex: lastApplied + 1 });
    const never = rejectionOf(
      leader.query("all", { consistency, minIndex: lastApplied + 2, timeoutMs: 100 }),
    );
    await cluster.clock.run(20);
    const written = leader.propose(word("mine"));
    await cluster.clock.run(150);
    await written;
    expect(await read).toMatchObject({
      result: ["mine"],
      index: lastApplied + 1,
      consistency: "linearizable",
    });
    expect(await never).toMatchObject({
      code: "QUORATE_MEMBER_BEHIND",
      details: { reason: "minIndex" },
    });
  },
);

test("the number of reads waiting for minIndex is limited", async () => {
  cluster = new TestCluster(1);
  await cluster.start("n1", { limits: { maxPendingReads: 2 } });
  const node = cluster.node(await cluster.elect());
  const wait = () =>
    rejectionOf(node.query("all", { consistency: "stale", minIndex: 99, timeoutMs: 50 }));
  const waiting = [wait(), wait()];
  expect(await wait()).toMatchObject({ code: "QUORATE_BUSY" });
  const linearizable = node.query("all", { minIndex: 99 });
  expect(await rejectionOf(linearizable)).toMatchObject({ code: "QUORATE_BUSY" });
  await cluster.clock.run(100);
  const notReached = { code: "QUORATE_MEMBER_BEHIND", details: { reason: "minIndex" } };
  expect(await Promise.all(waiting)).toMatchObject([notReached, notReached]);
  expect(await node.query("all", { consistency: "stale" })).toMatchObject({ result: [] });
});

test("a stale read that has to wait checks maxAgeMs when it's served, not when sent", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const other = cluster.ids.find((one) => one !== id) ?? "";
  cluster.isolate(other);
  await cluster.clock.run(150);
  const written = cluster.node(id).propose(word("mine"));
  await cluster.clock.run(10);
  const { index } = await written;
  const read = cluster
    .node(other)
    .query("all", { consistency: "stale", minIndex: index, maxAgeMs: 100 });
  cluster.network.heal();
  await cluster.clock.run(400);
  expect(await read, "it was too old when it was asked, and is not when it responds").toMatchObject(
    {
      result: ["mine"],
    },
  );
});

test("a stale read is rejected if the local state may be older than maxAgeMs", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  await cluster.clock.run(60);
  const other = cluster.ids.find((one) => one !== id) ?? "";
  const read = () => cluster.node(other).query("all", { consistency: "stale", maxAgeMs: 100 });
  expect(await read()).toMatchObject({ consistency: "stale" });
  cluster.isolate(other);
  await cluster.clock.run(120);
  expect(await rejectionOf(read())).toMatchObject({
    code: "QUORATE_STALE_TOO_OLD",
    outcome: "none",
  });
});
