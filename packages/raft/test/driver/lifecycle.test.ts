// Tests starting, restarting, failing and closing a node. A node must only accept its own store,
// recover its data after a restart and cancel all its timers when it closes.
import type { LogStorage } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { membersOf, TestCluster, type TestNode, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

/** Starts a cluster, commits `words` and returns the leader. */
async function leaderWith(size: number, ...words: readonly string[]): Promise<TestNode> {
  cluster = await TestCluster.started(size);
  const leader = cluster.node(await cluster.elect());
  const written = words.map((text) => leader.propose(word(text)));
  await cluster.clock.run(60);
  await Promise.all(written);
  return leader;
}

test("P26 a restarted sole voter applies all committed entries before serving reads", async () => {
  const node = await leaderWith(1, "a", "b", "c");
  await node.close({ timeoutMs: 0 });
  const machine = new WordList();
  const again = await cluster.start("n1", { stateMachine: machine });
  await cluster.elect();
  const read = again.query("all");
  await cluster.clock.run(5);
  expect((await read).result).toEqual(["a", "b", "c"]);
});

test("acknowledged writes survive a restart of the whole cluster", async () => {
  await leaderWith(3, "a", "b", "c");
  for (const id of cluster.ids) await cluster.node(id).close({ timeoutMs: 0 });
  for (const id of cluster.ids) await cluster.start(id);
  const leader = cluster.node(await cluster.elect());
  await cluster.clock.run(100);
  expect((await leader.query("all", { consistency: "stale" })).result).toEqual(["a", "b", "c"]);
});

test("a follower that missed many entries catches up from the leader's storage", async () => {
  cluster = new TestCluster(3);
  const limits = { maxUncommittedBytes: 100_000_000 };
  for (const id of cluster.ids) await cluster.start(id, { limits });
  const id = await cluster.elect();
  const down = cluster.ids.find((other) => other !== id) ?? "";
  await cluster.node(down).close({ timeoutMs: 0 });
  const leader = cluster.node(id);
  const large = word("x".repeat(40_000));
  for (let batch = 0; batch < 40; batch++) {
    const written = Array.from({ length: 25 }, () => leader.propose(large));
    await cluster.clock.run(5);
    await Promise.all(written);
  }
  const machine = new WordList();
  await cluster.start(down, { stateMachine: machine, limits });
  await cluster.clock.run(400);
  expect(machine.words.length).toBe(1_000);
});

test("the onEvent option receives events emitted during startup", async () => {
  cluster = new TestCluster(1);
  const heard: string[] = [];
  await cluster.start("n1", { onEvent: ({ type }) => heard.push(type) });
  expect(heard).toEqual(["started"]);
  await cluster.elect();
  expect(heard).toContain("electionWon");
});

describe("a store belongs to one node in one cluster", () => {
  test("P56 a different cluster name is rejected", async () => {
    await leaderWith(1, "a");
    await cluster.node("n1").close({ timeoutMs: 0 });
    await expect(cluster.start("n1", { cluster: "other" })).rejects.toMatchObject({
      code: "QUORATE_CLUSTER_MISMATCH",
      message:
        'the store belongs to cluster "words", but this node is configured for cluster "other"',
    });
  });

  test("a different node ID is rejected", async () => {
    await leaderWith(1, "a");
    await cluster.node("n1").close({ timeoutMs: 0 });
    const swapped = cluster.start("n1", {
      id: "n2",
      members: membersOf(["n2"]),
    });
    await expect(swapped).rejects.toMatchObject({ code: "QUORATE_NODE_MISMATCH" });
  });

  test("a store that has data but no cluster ID is rejected", async () => {
    await leaderWith(1, "a");
    await cluster.node("n1").close({ timeoutMs: 0 });
    const disk = cluster.disks.get("n1");
    if (disk !== undefined) disk.metadata = undefined;
    await expect(cluster.start("n1")).rejects.toMatchObject({
      code: "QUORATE_LOG_CORRUPT",
      message: expect.stringContaining("cluster ID"),
    });
  });

  test("a log without an identity is rejected", async () => {
    await leaderWith(1, "a");
    await cluster.node("n1").close({ timeoutMs: 0 });
    const disk = cluster.disks.get("n1");
    if (disk !== undefined) disk.identity = undefined;
    await expect(cluster.start("n1")).rejects.toMatchObject({ code: "QUORATE_LOG_CORRUPT" });
  });

  test("a log that's ahead of the saved term is rejected, since its vote was lost", async () => {
    await leaderWith(1, "a");
    await cluster.node("n1").close({ timeoutMs: 0 });
    const disk = cluster.disks.get("n1");
    if (disk !== undefined) disk.hardState = { term: 0, votedFor: undefined };
    await expect(cluster.start("n1")).rejects.toMatchObject({
      code: "QUORATE_LOG_CORRUPT",
      message: expect.stringMatching(/entry has term 1\b.*saved term .*\b0$/),
    });
  });
});

describe("a failure stops the node", () => {
  /** Wraps `storage` so that every write fails once `fail()` has been called. */
  function failing(storage: LogStorage): { readonly storage: LogStorage; fail(): void } {
    let hasFailed = false;
    const write: LogStorage["write"] = (batch) =>
      hasFailed
        ? Promise.reject(new Error("ENOSPC: no space left on device"))
        : storage.write(batch);
    const close = () => storage.close();
    const wrapped = { supports: storage.supports, load: () => storage.load(), close, write };
    return {
      storage: {
        ...wrapped,
        initialise: (identity) => storage.initialise(identity),
        writeMetadata: (metadata) => storage.writeMetadata(metadata),
        read: (range) => storage.read(range),
        compact: (base) => storage.compact(base),
      },
      fail: () => (hasFailed = true),
    };
  }

  test("P04 a failed write isn't acknowledged, rejects calls and causes a failover", async () => {
    cluster = new TestCluster(3);
    const disks = new Map(cluster.ids.map((id) => [id, failing(cluster.storage(id))]));
    for (const id of cluster.ids) {
      await cluster.start(id, { storage: disks.get(id)?.storage ?? cluster.storage(id) });
    }
    const id = await cluster.elect();
    disks.get(id)?.fail();
    const leader = cluster.node(id);
    const unknown = rejectionOf(leader.propose(word("x")));
    await cluster.clock.run(5);
    expect(await unknown).toMatchObject({ code: "QUORATE_STORAGE_FAILED", outcome: "unknown" });
    expect(leader.currentStatus().state).toBe("failed");
    expect(leader.explain()).toContain("ENOSPC");
    await expect(leader.propose(word("y"))).rejects.toMatchObject({
      code: "QUORATE_STORAGE_FAILED",
      outcome: "none",
    });
    await cluster.clock.run(700);
    const next = await cluster.elect();
    expect(next).not.toBe(id);
  });

  test("an exception from the state machine halts the node", async () => {
    cluster = new TestCluster(1);
    const machine = new WordList();
    machine.apply = () => {
      throw new Error("cannot count");
    };
    await cluster.start("n1", { stateMachine: machine });
    const node = cluster.node(await cluster.elect());
    const failed = rejectionOf(node.propose(word("x")));
    await cluster.clock.run(5);
    expect(await failed).toMatchObject({ code: "QUORATE_APPLY_FAILED" });
    expect(node.currentStatus()).toMatchObject({ state: "failed", lastApplied: 1 });
  });
});

test("status() yields the current value and each change, and events() explains them", async () => {
  cluster = await TestCluster.started(1);
  const node = cluster.node("n1");
  const roles: string[] = [];
  const types: string[] = [];
  const statuses = (async () => {
    for await (const { role, state } of node.status()) roles.push(`${role} ${state}`);
  })();
  const events = (async () => {
    for await (const { type } of node.events()) types.push(type);
  })();
  await cluster.elect();
  await node.close({ timeoutMs: 0 });
  await Promise.all([statuses, events]);
  expect(roles[0]).toBe("follower running");
  expect(roles).toContain("leader running");
  expect(roles.at(-1)).toBe("follower closed");
  expect(types).toEqual(
    expect.arrayContaining(["electionStarted", "electionWon", "commitAdvanced"]),
  );
});

test("a long process pause is reported", async () => {
  cluster = await TestCluster.started(1);
  const node = cluster.node(await cluster.elect());
  const events = node.events();
  await cluster.clock.jump(2_000);
  const { value } = await events.next();
  expect(value).toMatchObject({ type: "loopStalled" });
});

test.each([
  { adaptive: false, withinMs: 0 },
  { adaptive: true, withinMs: 300 },
])(
  "a leader that was paused for too long steps down unless its followers respond: %j",
  async ({ adaptive, withinMs }) => {
    cluster = new TestCluster(3);
    for (const id of cluster.ids) await cluster.start(id, { raft: { adaptive } });
    const leaderId = await cluster.elect();
    const events = cluster.node(leaderId).events();
    cluster.isolate(leaderId);
    await cluster.clock.jump(1_000);
    expect(cluster.node(leaderId).currentStatus().role).not.toBe("leader");
    await cluster.clock.run(withinMs);
    const reported = [(await events.next()).value, (await events.next()).value];
    expect(reported).toMatchObject([
      { type: "loopStalled" },
      { type: "steppedDown", reason: "quorumLost" },
    ]);
  },
);

test("a leader that was paused checks with a majority before serving any read", async () => {
  cluster = new TestCluster(3);
  for (const id of cluster.ids) await cluster.start(id);
  await cluster.clock.run(500);
  const leaderId = await cluster.elect();
  await cluster.clock.run(60);
  const leader = cluster.node(leaderId);
  await cluster.clock.settle(leader.query("all"));
  await expect(leader.query("all", { consistency: "lease" })).resolves.toMatchObject({
    consistency: "lease",
  });
  cluster.clock.skip(200);
  const read = leader.query("all", { consistency: "lease" });
  await cluster.clock.run(20);
  await expect(read).resolves.toMatchObject({ consistency: "linearizable" });
});

test("close is idempotent and cancels all timers", async () => {
  cluster = await TestCluster.started(3);
  await cluster.elect();
  for (const id of cluster.ids) {
    await Promise.all([
      cluster.node(id).close({ timeoutMs: 0 }),
      cluster.node(id).close({ timeoutMs: 0 }),
    ]);
  }
  expect(cluster.clock.dueTimesMs).toEqual([]);
});

test("P75 a hung connection to one peer doesn't delay the others", async () => {
  cluster = new TestCluster(3);
  let isHanging = false;
  for (const id of cluster.ids) {
    const transport = cluster.network.transport(id);
    const send: typeof transport.send = (message) => {
      if (message.to !== "n3" || !isHanging) transport.send(message);
    };
    const { maxMessageBytes } = transport;
    const close = () => transport.close();
    await cluster.start(id, {
      transport: {
        maxMessageBytes,
        setPeers: () => {},
        send,
        close,
        start: (receiver) => transport.start(receiver),
      },
    });
  }
  await cluster.clock.run(1_000);
  const leader = cluster.node(await cluster.elect());
  isHanging = true;
  for (let count = 0; count < 20; count++) {
    const written = leader.propose(word("x"));
    await cluster.clock.run(4);
    await written;
  }
  expect(leader.currentStatus().commitIndex).toBeGreaterThanOrEqual(21);
});
