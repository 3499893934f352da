// Tests that a state machine that blocks the event loop while taking or restoring a snapshot
// doesn't trigger an election or cause requests to fail.
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { BlockingCluster } from "../support/blocking-cluster.ts";
import { type TestNode, word } from "../support/cluster.ts";

const forward = { forward: true };

let cluster: BlockingCluster;

beforeEach(() => {
  cluster = new BlockingCluster();
});
afterEach(() => cluster.close());

/**
 * Sends reads and writes to these nodes while `work` runs, and checks that they all succeed and
 * that no node changes role.
 */
async function expectCalm(nodes: readonly TestNode[], work?: Promise<unknown>): Promise<void> {
  const calls = nodes.map(async (node) => {
    for (let round = 0; round < 5; round++) {
      await Promise.all([node.propose(word("b"), forward), node.query("all", forward)]);
    }
  });
  await cluster.clock.settle(Promise.all([work, ...calls]));
  await cluster.clock.run(3000);
  expect(cluster.disturbances).toEqual([]);
}

describe.each([{ adaptive: true }, { adaptive: false }])("with %j", (raft) => {
  test("a slow snapshot on the leader doesn't disrupt the cluster", async () => {
    const { leader, follower } = await cluster.begin({ raft });
    await cluster.grow(leader, 1500);
    await expectCalm([leader, follower], leader.takeSnapshot());
  });

  test("a slow snapshot on the only running follower doesn't disrupt the cluster", async () => {
    const { leader, follower, otherId } = await cluster.begin({ raft });
    await cluster.grow(leader, 1500);
    await cluster.node(otherId).close({ timeoutMs: 0 });
    await expectCalm([leader, follower], follower.takeSnapshot());
  });

  test("a slow snapshot on a follower that isn't needed for quorum is harmless", async () => {
    const { leader, follower } = await cluster.begin({ raft });
    await cluster.grow(leader, 1500);
    await expectCalm([leader, follower], follower.takeSnapshot());
  });

  test("slow snapshots on all nodes at the same index don't disrupt the cluster", async () => {
    const { leader } = await cluster.begin({ raft, snapshots: { everyEntries: 10 } });
    await cluster.grow(leader, 1500);
    await expectCalm([...cluster.nodes.values()]);
    expect(leader.currentStatus().firstIndex).toBeGreaterThan(10);
  });

  test("a slow snapshot isn't followed by a comparison that disrupts the cluster", async () => {
    const { leader } = await cluster.begin({ raft, compareSnapshots: true });
    await cluster.grow(leader, 1000);
    await expectCalm([], leader.takeSnapshot());
    expect(cluster.snapshotCalls.at(-1)).toBe(leader.currentStatus().id);
  });

  test("a slow restore on the only running follower doesn't disrupt the cluster", async () => {
    const { leader, follower, followerId, otherId } = await cluster.begin({ raft });
    await follower.close({ timeoutMs: 0 });
    await cluster.grow(leader, 0);
    await cluster.clock.settle(leader.takeSnapshot());
    const restarted = await cluster.clock.settle(cluster.start(followerId, { raft }));
    cluster.costs.restore = 1500;
    await cluster.node(otherId).close({ timeoutMs: 0 });
    await expectCalm([leader], restarted.ready());
  });

  test("a snapshot that takes five times as long as the last one is harmless", async () => {
    const { leader } = await cluster.begin({ raft });
    await cluster.grow(leader, 1600);
    await expectCalm([leader], leader.takeSnapshot());
    cluster.costs.snapshot = 8000;
    await expectCalm([], leader.takeSnapshot());
  });
});

test("a slow snapshot of a state built from small commands is harmless", async () => {
  cluster.costs.snapshot = 2;
  const { leader } = await cluster.begin();
  const calls = Array.from({ length: 300 }, () => leader.propose(word("a")));
  await cluster.clock.settle(Promise.all(calls));
  cluster.costs.snapshot = 600;
  await expectCalm([leader], leader.takeSnapshot());
});

test("a slow first snapshot after a restart is harmless, despite having no estimate", async () => {
  await cluster.begin();
  await cluster.close();
  const { leader } = await cluster.begin();
  cluster.costs.snapshot = 1500;
  await expectCalm([leader], leader.takeSnapshot());
});

test("a slow restore at startup doesn't lengthen the pause announced for a snapshot", async () => {
  cluster.costs.restore = 1000;
  const { leader, follower } = await cluster.begin({ raft: { adaptive: false } });
  await cluster.grow(leader, 1500);
  const taken = leader.takeSnapshot();
  await cluster.clock.run(1000);
  expect(follower.currentStatus().contactTimeoutMs).toBeLessThan(11_000);
  expect(leader.currentStatus().contactTimeoutMs).toBeGreaterThan(5000);
  await cluster.clock.settle(taken);
});

test("a state that suddenly grows after staying tiny still gets a pause", async () => {
  const { leader } = await cluster.begin({ raft: { adaptive: false } });
  for (let count = 0; count < 16; count += 1) await cluster.grow(leader, 0);
  await cluster.clock.settle(leader.takeSnapshot());
  for (let count = 0; count < 16; count += 1) await cluster.grow(leader, 400);
  await expectCalm([leader], leader.takeSnapshot());
});

test("failover is as fast as usual once the leader has finished its snapshot", async () => {
  const { leader, leaderId, follower } = await cluster.begin({ raft: { adaptive: false } });
  await cluster.grow(leader, 100);
  await cluster.clock.settle(Promise.all([leader.takeSnapshot(), follower.takeSnapshot()]));
  await cluster.clock.run(400);
  cluster.isolate(leaderId);
  await cluster.clock.run(700);
  expect([undefined, leaderId]).not.toContain(follower.currentStatus().leaderId);
});

test("a follower's announced pause expires if the leader loses contact with it", async () => {
  const { leader, leaderId, follower } = await cluster.begin();
  await cluster.grow(leader, 1000);
  const taken = follower.takeSnapshot();
  await cluster.clock.run(100);
  cluster.isolate(leaderId);
  await cluster.clock.run(4000);
  expect(leader.currentStatus().role).toBe("leader");
  await cluster.clock.run(1100);
  expect(leader.currentStatus().role).not.toBe("leader");
  await cluster.clock.settle(taken);
});

test("a pause on a follower that isn't needed for quorum doesn't delay failover", async () => {
  const { leader, leaderId, follower } = await cluster.begin();
  await cluster.grow(leader, 200);
  const taken = follower.takeSnapshot();
  await cluster.clock.run(100);
  cluster.isolate(leaderId);
  await cluster.clock.run(700);
  expect([undefined, leaderId]).not.toContain(follower.currentStatus().leaderId);
  await cluster.clock.settle(taken);
});

test.each(["leaderId", "followerId"] as const)("%s can snapshot while isolated", async (key) => {
  const roles = await cluster.begin();
  await cluster.grow(roles.leader, 0);
  cluster.isolate(roles[key]);
  const taken = cluster.node(roles[key]).takeSnapshot();
  expect(await cluster.clock.settle(taken)).toMatchObject({ index: 2 });
});

test("closing a node aborts a snapshot that's still waiting to announce its pause", async () => {
  const { leader } = await cluster.begin();
  await cluster.grow(leader, 0);
  const taken = Promise.allSettled([leader.takeSnapshot()]);
  await cluster.clock.run(0);
  await leader.close({ timeoutMs: 0 });
  expect(await taken).toMatchObject([{ reason: { code: "QUORATE_CLOSED" } }]);
});

test("a slow snapshot is reported once, and a fast one clears the condition", async () => {
  const { leader } = await cluster.begin();
  const slow = { code: "QUORATE_SNAPSHOT_SLOW", hint: expect.stringContaining("zeroCopy") };
  for (const ms of [100, 400, 400, 100, 400]) {
    await cluster.grow(leader, ms);
    await cluster.clock.settle(leader.takeSnapshot());
    expect(leader.currentStatus().conditions).toMatchObject(ms === 400 ? [slow] : []);
  }
  const reports = cluster.events.filter((event) => "code" in event && event.code === slow.code);
  expect(reports).toMatchObject([slow]);
});
