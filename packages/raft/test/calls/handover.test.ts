// Tests the graceful part of `close()`. Restarting nodes one at a time must not fail any calls, and
// `close()` must always finish.

import { QuorateError, systemClock } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { TestCluster, type TestNode, word } from "../support/cluster.ts";
import { HoldingCluster } from "../support/held-messages.ts";

const forward = { forward: true };

/** Returns how long `promise` takes to resolve, in virtual milliseconds. */
async function durationOf({ clock }: TestCluster, promise: Promise<unknown>): Promise<number> {
  const startMs = clock.now();
  await clock.settle(promise);
  return clock.now() - startMs;
}

test.each([1, 7])("a rolling restart with %i ms of latency fails no calls", async (latencyMs) => {
  const { cluster } = await HoldingCluster.ready();
  cluster.latencyMs = latencyMs;
  const serving = new Set(cluster.ids);
  const proposed = new Map(cluster.ids.map((id) => [id, [] as string[]]));
  const calls: Promise<unknown>[] = [];
  // Make calls at a steady rate without awaiting them, so that some are in flight at every step.
  const makeCalls = (): void => {
    for (const id of serving) {
      const letters = `${id} ${calls.length}`;
      proposed.get(id)?.push(letters);
      calls.push(cluster.node(id).propose(word(letters), forward));
      calls.push(cluster.node(id).query("all", forward));
    }
    if (serving.size > 0) cluster.clock.schedule(cluster.clock.now() + 3, makeCalls);
  };
  makeCalls();
  for (const role of ["leader", "follower", "leader", "leader"]) {
    const id = cluster.ids.find((each) => cluster.node(each).currentStatus().role === role) ?? "";
    serving.delete(id);
    expect(await durationOf(cluster, cluster.node(id).close())).toBeLessThan(150);
    await cluster.clock.settle((await cluster.start(id)).ready());
    serving.add(id);
    await cluster.clock.run(20);
  }
  serving.clear();
  await cluster.clock.settle(Promise.all(calls));
  const words = await cluster.words("n1");
  for (const [id, own] of proposed) {
    expect(words.filter((each) => each.startsWith(id))).toEqual(own);
  }
});

test("a closing node rejects new calls, but finishes the ones it has accepted", async () => {
  const { cluster, follower } = await HoldingCluster.ready();
  cluster.mustHold = ({ type }) => type === "callResponse" || type === "readIndexResponse";
  const accepted = [follower.propose(word("a"), forward), follower.query("all", forward)];
  const closed = follower.close();
  const late = await rejectionOf(follower.propose(word("b"), forward));
  expect(late).toMatchObject({ code: "QUORATE_CLOSED", outcome: "none" });
  await cluster.clock.run(100);
  await cluster.sendHeld();
  await Promise.all([closed, ...accepted]);
});

test("a closing leader appends the proposals that were queued behind a disk write", async () => {
  const cluster = new HoldingCluster(3);
  onTestFinished(() => cluster.close());
  for (const id of cluster.ids) {
    const storage = cluster.storage(id);
    const write = storage.write.bind(storage);
    storage.write = async (changes) => {
      await new Promise<void>((done) => cluster.clock.schedule(cluster.clock.now() + 5, done));
      return write(changes);
    };
    await cluster.start(id, { storage });
  }
  const { leader } = await cluster.roles();
  const writing = leader.propose(word("a"));
  await cluster.clock.run(1);
  const queued = ["b", "c"].map((letters) => leader.propose(word(letters)));
  await cluster.clock.settle(Promise.all([leader.close(), writing, ...queued]));
  expect(await Promise.all(queued)).toMatchObject([{ result: 2 }, { result: 3 }]);
});

test("a closing follower waits for the membership change that it forwarded", async () => {
  const { cluster, follower } = await HoldingCluster.ready();
  cluster.latencyMs = 5;
  const changed = follower.changeMembership([{ type: "addLearner", id: "n4" }], { forward: true });
  await cluster.clock.settle(Promise.all([follower.close(), changed]));
  expect(await changed).toMatchObject({ configuration: { learners: ["n4"] } });
});

test("a node that closes during a slow write doesn't leave a timer behind", async () => {
  const cluster = new TestCluster(1);
  const { clock } = cluster;
  const storage = cluster.storage("n1");
  const node = await cluster.start("n1", { storage });
  node.monitor.probeLoop();
  await clock.settle(node.ready());
  const write = storage.write.bind(storage);
  storage.write = async (changes) => {
    await new Promise<void>((done) => clock.schedule(clock.now() + 100, done));
    return write(changes);
  };
  await clock.settle(node.propose(word("a")));
  storage.write = () => new Promise(() => {});
  const failure = rejectionOf(node.propose(word("b")));
  await clock.run(20);
  await Promise.all([node.close({ timeoutMs: 0 }), failure]);
  expect(clock.dueTimesMs).toEqual([]);
});

test("a former leader stays until it has answered a slow follower's proposal", async () => {
  const { cluster, leader, follower, followerId } = await HoldingCluster.ready();
  cluster.mustHold = ({ type, from }) => type === "callRequest" && from === followerId;
  const proposed = follower.propose(word("a"), forward);
  const closed = leader.close();
  await cluster.clock.run(200);
  expect(leader.currentStatus()).toMatchObject({ state: "running", role: "follower" });
  await cluster.sendHeld();
  expect(leader.currentStatus().state).toBe("closed");
  await closed;
  expect(await proposed).toMatchObject({ result: 1 });
});

test("a whole cluster closes promptly, either at once or one node at a time", async () => {
  const { cluster } = await HoldingCluster.ready();
  const atOnce = Promise.all([...cluster.nodes.values()].map((node) => node.close()));
  expect(await durationOf(cluster, atOnce)).toBeLessThan(100);
  for (const id of cluster.ids) await cluster.start(id);
  await cluster.roles();
  await cluster.clock.run(100);
  const leaderId = await cluster.elect();
  for (const id of new Set([leaderId, ...cluster.ids])) {
    expect(await durationOf(cluster, cluster.node(id).close())).toBeLessThan(100);
  }
});

test("a leader still hands over if one follower is down", async () => {
  const { cluster, leader, follower, other } = await HoldingCluster.ready();
  const { term } = leader.currentStatus();
  await other.close({ timeoutMs: 0 });
  const closed = leader.close();
  await cluster.clock.run(100);
  expect(follower.currentStatus()).toMatchObject({ role: "leader", term: term + 1 });
  expect(await durationOf(cluster, closed)).toBeLessThanOrEqual(1000);
});

describe("if a pending call can never finish", () => {
  const stuckRead = (node: TestNode) =>
    rejectionOf(node.query("all", { consistency: "stale", minIndex: 99, timeoutMs: Infinity }));

  test("the handover ends after half of the timeout", async () => {
    const { cluster, leader } = await HoldingCluster.ready();
    const failure = stuckRead(leader);
    expect(await durationOf(cluster, leader.close({ timeoutMs: 800 }))).toBe(400);
    expect(await failure).toMatchObject({ code: "QUORATE_CLOSED" });
  });

  test("a second call can shorten the timeout but not extend it", async () => {
    const { cluster, follower } = await HoldingCluster.ready();
    void stuckRead(follower);
    const closed = [Infinity, 200, 4000].map((timeoutMs) => follower.close({ timeoutMs }));
    expect(await durationOf(cluster, Promise.all(closed))).toBe(100);
  });

  test("a failure ends the handover right away", async () => {
    const { cluster, follower } = await HoldingCluster.ready();
    void stuckRead(follower);
    const closed = follower.close();
    await cluster.clock.run(10);
    follower.fail(new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: "the disk broke" }));
    expect(await durationOf(cluster, closed)).toBe(0);
  });

  test("close() finishes under a manual clock that nobody advances", async () => {
    const { cluster, leader, leaderId } = await HoldingCluster.ready();
    cluster.isolate(leaderId);
    const failure = rejectionOf(leader.propose(word("a")));
    await leader.close();
    expect(await failure).toMatchObject({ code: "QUORATE_CLOSED", outcome: "unknown" });
  });

  test("close() finishes under fake timers that nobody advances", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const node = await new TestCluster(1).start("n1", { clock: systemClock });
    const failure = stuckRead(node);
    await node.close();
    expect(await failure).toMatchObject({ code: "QUORATE_CLOSED" });
  });
});

test("a frozen clock is detected even if the timers were faked before the import", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const freshCopy = "../../src/calls/shutdown/frozen-clock.ts?fresh";
  const { whenFrozen } = await import(freshCopy);
  await new Promise((onFrozen) => whenFrozen(systemClock, onFrozen));
  expect(vi.getTimerCount()).toBe(0);
});
