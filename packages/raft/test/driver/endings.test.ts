// Tests what a node reports when it closes, fails or is paused. A stopped node must never claim to
// be the leader, because applications use its status to decide whether to run leader-only work.
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test, vi } from "vitest";
import type { NodeEvent, NodeStatus } from "../../src/index.ts";
import { TestCluster, type TestNode, WordList, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(async () => {
  vi.restoreAllMocks();
  await cluster.close();
});

/** Creates a state machine that throws when it applies the command "bad". */
function fragile(): WordList {
  const machine = new WordList();
  const apply = machine.apply.bind(machine);
  machine.apply = (batch) => {
    if (batch.some(({ data }) => new TextDecoder().decode(data) === "bad")) {
      throw new Error("cannot read bad");
    }
    return apply(batch);
  };
  return machine;
}

/** Collects every value that `node.status()` yields until the iterator finishes. */
async function watch(node: TestNode): Promise<readonly NodeStatus[]> {
  const seen: NodeStatus[] = [];
  for await (const status of node.status()) seen.push(status);
  return seen;
}

const noLeader = { role: "follower", leaderId: undefined, peers: [] };

test("a closed leader immediately stops reporting as leader and ends its status loop", async () => {
  cluster = await TestCluster.started(3);
  const node = cluster.node(await cluster.elect());
  const seen = watch(node);
  const closing = node.close({ timeoutMs: 0 });
  expect(node.currentStatus()).toMatchObject({ state: "closed", ...noLeader });
  expect(node.explain()).toBe(`node "${node.currentStatus().id}" was closed`);
  await closing;
  expect((await seen).at(-1)).toMatchObject({ state: "closed", ...noLeader });
  expect(await watch(node), "a loop that begins later").toMatchObject([
    { state: "closed", ...noLeader },
  ]);
});

test("a failed leader stops reporting as leader and ends its status loop by itself", async () => {
  cluster = new TestCluster(1);
  const node = await cluster.start("n1", { stateMachine: fragile() });
  await cluster.elect();
  const seen = watch(node);
  const failed = rejectionOf(node.propose(word("bad")));
  await cluster.clock.run(5);
  await failed;
  expect(node.currentStatus()).toMatchObject({ state: "failed", ...noLeader });
  expect((await seen).at(-1)).toMatchObject({ state: "failed", ...noLeader });
});

test("a leader paused for longer than an election timeout stops reporting as leader", async () => {
  cluster = await TestCluster.started(3);
  const node = cluster.node(await cluster.elect());
  expect(node.currentStatus().role).toBe("leader");
  cluster.clock.skip(1_000);
  expect(node.currentStatus(), "before the node has had a turn").toMatchObject({
    state: "running",
    ...noLeader,
  });
});

test("a sole voter is still leader after a pause, since no other node can be elected", async () => {
  cluster = await TestCluster.started(1);
  const node = cluster.node(await cluster.elect());
  cluster.clock.skip(1_000);
  expect(node.currentStatus().role).toBe("leader");
});

test("a command that crashes the state machine stops nodes until the bug is fixed", async () => {
  cluster = new TestCluster(3);
  const failures = new Map<string, NodeEvent>();
  const listener = (id: string) => (event: NodeEvent) => {
    if (event.type === "failed") failures.set(id, event);
  };
  for (const id of cluster.ids) {
    await cluster.start(id, { stateMachine: fragile(), onEvent: listener(id) });
  }
  const leader = cluster.node(await cluster.elect());
  const failed = rejectionOf(leader.propose(word("bad")));
  await cluster.clock.run(2_000);
  expect(await failed).toMatchObject({ code: "QUORATE_APPLY_FAILED", outcome: "unknown" });
  // The next leader commits the command and fails too. The last node can't form a majority by
  // itself, so it may never learn that the command was committed.
  expect(failures.size).toBeGreaterThan(1);
  for (const failure of failures.values()) {
    expect(failure).toMatchObject({
      code: "QUORATE_APPLY_FAILED",
      detail: expect.stringContaining(
        'cannot read bad; it was given the command at index 2 ("bad")',
      ),
      hint: expect.stringMatching(/returns a result for this command.*all nodes/),
      details: { firstIndex: 2, lastIndex: 2 },
      stack: expect.stringContaining("endings.test.ts"),
    });
  }
  for (const id of cluster.ids) await cluster.node(id).close({ timeoutMs: 0 });
  const mended = cluster.ids.map(() => new WordList());
  for (const [at, id] of cluster.ids.entries()) {
    await cluster.start(id, { stateMachine: mended[at] ?? new WordList() });
  }
  await cluster.elect();
  await cluster.clock.run(100);
  expect(mended.map(({ words }) => words)).toEqual([["bad"], ["bad"], ["bad"]]);
});

describe("a node without an event listener prints to the console", () => {
  test("a warning if its log is durable but it doesn't take snapshots", async () => {
    const warn = vi.spyOn(console, "warn").mockReturnValue();
    cluster = new TestCluster(1);
    await cluster.start("n1", {
      storage: Object.assign(cluster.storage("n1"), { supports: { durable: true } }),
    });
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/ QUORATE_NO_SNAPSHOTS: node "n1" never compacts.*snapshots/)],
    ]);
  });

  test("an error with a stack trace if it fails", async () => {
    const error = vi.spyOn(console, "error").mockReturnValue();
    cluster = new TestCluster(1);
    const node = await cluster.start("n1", { stateMachine: fragile() });
    await cluster.elect();
    const failed = rejectionOf(node.propose(word("bad")));
    await cluster.clock.run(5);
    await failed;
    expect(error.mock.calls).toEqual([
      [expect.stringMatching(/ QUORATE_APPLY_FAILED: .*cannot read bad[^]*endings\.test\.ts/)],
    ]);
  });
});

describe("starting a node", () => {
  test("rejects with the original error, even if the cleanup also fails", async () => {
    cluster = new TestCluster(1);
    const storage = cluster.storage("n1");
    const [cause, other] = [new Error("the disk is not there"), new Error("not open")];
    const broken = Object.assign(storage, {
      load: () => Promise.reject(cause),
      close: () => {
        throw other;
      },
    });
    const error = await rejectionOf(cluster.start("n1", { storage: broken }));
    expect(error).toBe(cause);
    expect(error).toMatchObject({ suppressed: [other] });
  });

  test("fails if the transport was created for another node", async () => {
    cluster = new TestCluster(2);
    await expect(
      cluster.start("n1", { transport: cluster.network.transport("n2") }),
    ).rejects.toMatchObject({
      code: "QUORATE_NODE_MISMATCH",
      message: expect.stringMatching(/created for node "n2".*started by node "n1"/),
    });
  });
});
