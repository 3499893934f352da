// Tests how a node announces a pause, and which pauses the leader and its followers wait out.
import { Raft } from "@quorate/core";
import { memorySnapshotStore } from "@quorate/memory";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { WordList, word } from "../support/cluster.ts";
import { extensionOf, PausingCluster } from "../support/pausing-cluster.ts";

describe("a leader that's about to pause", () => {
  test("starts as soon as a majority has heard about it", async () => {
    const { cluster, clock, leaderId, a } = await PausingCluster.of(3);
    cluster.latencyMs = 10;
    await cluster.beginSnapshot(leaderId);
    await clock.run(19);
    expect(extensionOf(cluster.node(a))).toBe(5001);
    expect(cluster.snapshotting.has(leaderId)).toBe(false);
    await clock.run(1);
    expect(cluster.snapshotting.has(leaderId)).toBe(true);
  });

  test("puts the pause in the very heartbeats that it waits for", async () => {
    const { cluster, leaderId, a } = await PausingCluster.of(2);
    let sent = 0;
    cluster.mustHold = ({ from }) => from === leaderId && ++sent > 1;
    await cluster.beginSnapshot(leaderId);
    expect(cluster.snapshotting.has(leaderId)).toBe(true);
    expect(extensionOf(cluster.node(a))).toBe(5001);
  });

  test("doesn't mistake the confirmation of an earlier read for its own", async () => {
    const { cluster, clock, leader, leaderId } = await PausingCluster.of(3);
    cluster.latencyMs = 10;
    const read = leader.query("all");
    await clock.run(5);
    await cluster.beginSnapshot(leaderId);
    await clock.settle(read);
    expect(cluster.snapshotting.has(leaderId)).toBe(false);
  });

  test("doesn't wait any longer when a read is confirmed by the same heartbeats", async () => {
    const { cluster, leader, leaderId } = await PausingCluster.of(3);
    await Promise.all([leader.query("all"), cluster.beginSnapshot(leaderId)]);
    expect(cluster.snapshotting.has(leaderId)).toBe(true);
  });

  test("waits for one election timeout if nobody responds", async () => {
    const { cluster, clock, leaderId } = await PausingCluster.of(3);
    cluster.isolate(leaderId);
    await cluster.beginSnapshot(leaderId);
    await clock.run(149);
    expect(cluster.snapshotting.has(leaderId)).toBe(false);
    await clock.run(1);
    expect(cluster.snapshotting.has(leaderId)).toBe(true);
  });

  test("waits for one election timeout if too many reads are pending", async () => {
    const limits = { maxPendingReads: 1 };
    const { cluster, clock, leader, leaderId } = await PausingCluster.of(3, { limits });
    cluster.latencyMs = 10;
    const read = leader.query("all");
    await cluster.beginSnapshot(leaderId);
    await clock.run(149);
    expect(cluster.snapshotting.has(leaderId)).toBe(false);
    await clock.run(1);
    expect(cluster.snapshotting.has(leaderId)).toBe(true);
    await read;
  });

  test("stops waiting if it's replaced in the meantime", async () => {
    const { cluster, clock, leader, leaderId, a } = await PausingCluster.of(3);
    cluster.latencyMs = 10;
    const transfer = leader.transferLeadership(a);
    await clock.run(15);
    await cluster.beginSnapshot(leaderId);
    await clock.settle(transfer);
    expect(cluster.snapshotting.has(leaderId)).toBe(true);
  });

  test("gives up if it's closed in the meantime", async () => {
    const { cluster, clock, leader, leaderId } = await PausingCluster.of(3);
    cluster.isolate(leaderId);
    const taken = Promise.allSettled([leader.takeSnapshot(), leader.takeSnapshot()]);
    await clock.run(0);
    await leader.close({ timeoutMs: 0 });
    const closed = { reason: { code: "QUORATE_CLOSED" } };
    expect(await clock.settle(taken)).toMatchObject([closed, closed]);
  });

  test("doesn't make any calls, or leave a read behind when it finishes", async () => {
    const { cluster, leader, leaderId } = await PausingCluster.of(3);
    const call = vi.spyOn(leader.peerCalls, "call");
    const readIndex = vi.spyOn(Raft.prototype, "readIndex");
    onTestFinished(() => readIndex.mockRestore());
    await cluster.beginSnapshot(leaderId);
    await cluster.finishSnapshot(leaderId);
    expect(call).not.toHaveBeenCalled();
    expect(readIndex).toHaveBeenCalledTimes(1);
  });
});

describe("a follower that's about to pause", () => {
  test("starts as soon as the leader has responded", async () => {
    const { cluster, clock, leader, a } = await PausingCluster.of(2);
    cluster.latencyMs = 10;
    await cluster.beginSnapshot(a);
    await clock.run(19);
    expect(extensionOf(leader)).toBe(5001);
    expect(cluster.snapshotting.has(a)).toBe(false);
    await clock.run(1);
    expect(cluster.snapshotting.has(a)).toBe(true);
  });

  test("waits for one election timeout if the leader doesn't respond", async () => {
    const { cluster, clock, a } = await PausingCluster.of(3);
    cluster.isolate(a);
    await cluster.beginSnapshot(a);
    await clock.run(149);
    expect(cluster.snapshotting.has(a)).toBe(false);
    await clock.run(1);
    expect(cluster.snapshotting.has(a)).toBe(true);
  });

  test("starts right away if it doesn't have a leader", async () => {
    const { cluster, clock, a } = await PausingCluster.of(3);
    cluster.isolate(a);
    await clock.run(1000);
    await cluster.beginSnapshot(a);
    expect(cluster.snapshotting.has(a)).toBe(true);
  });

  test("asks for a minute at most, since the leader would ignore anything longer", async () => {
    const { cluster, clock, leader, a } = await PausingCluster.of(2);
    await cluster.beginSnapshot(a);
    await clock.run(7000);
    await cluster.finishSnapshot(a);
    await cluster.beginSnapshot(a);
    expect(extensionOf(leader)).toBe(60_000);
  });

  test("only extends its own timeout if the leader doesn't need it", async () => {
    const { cluster, leader, a, b } = await PausingCluster.of(3);
    await cluster.beginSnapshot(a);
    expect([leader, cluster.node(a), cluster.node(b)].map(extensionOf)).toEqual([0, 5001, 0]);
  });
});

describe("a follower that installs a snapshot", () => {
  /** Sends `a` a snapshot of 64 KiB, and returns while `a` is waiting to announce the install. */
  async function receiveSnapshot() {
    const roles = await PausingCluster.of(3, { snapshots: { retainEntries: 0 } });
    const { cluster, clock, leader, leaderId, a } = roles;
    cluster.isolate(a);
    await clock.settle(leader.propose(word("a".repeat(2 ** 16))));
    await cluster.beginSnapshot(leaderId);
    await cluster.finishSnapshot(leaderId);
    await clock.run(100);
    const announcing = Promise.withResolvers<void>();
    cluster.mustHold = ({ type, from }) => {
      const isAnnouncement = type === "callRequest" && from === a;
      if (isAnnouncement) announcing.resolve();
      return isAnnouncement;
    };
    cluster.network.heal();
    await clock.settle(announcing.promise);
    return { ...roles, follower: cluster.node(a) };
  }

  test("tells the leader first, and ends the pause afterwards", async () => {
    const { cluster, clock, follower, a } = await receiveSnapshot();
    expect(cluster.snapshotting.has(a)).toBe(false);
    await cluster.sendHeld();
    expect(extensionOf(follower)).toBe(5016);
    await cluster.finishSnapshot(a);
    await clock.run(300);
    expect(extensionOf(follower)).toBe(0);
  });

  test("stays paused for a snapshot that was requested during the install", async () => {
    const { cluster, clock, follower, a } = await receiveSnapshot();
    await cluster.sendHeld();
    await cluster.beginSnapshot(a);
    await cluster.finishSnapshot(a);
    await clock.run(1000);
    expect(extensionOf(follower)).toBe(5016);
    await cluster.finishSnapshot(a);
    await clock.run(300);
    expect(extensionOf(follower)).toBe(0);
  });

  test("doesn't start the install if it's closed in the meantime", async () => {
    const { cluster, clock, follower, a } = await receiveSnapshot();
    await follower.close({ timeoutMs: 0 });
    await clock.run(300);
    expect(cluster.snapshotting.has(a)).toBe(false);
  });
});

test("the first pause after a restart allows for the size of the stored snapshot", async () => {
  const { cluster, clock, leader, leaderId } = await PausingCluster.of(1);
  await clock.settle(leader.propose(word("a".repeat(2 ** 16))));
  await cluster.beginSnapshot(leaderId);
  await cluster.finishSnapshot(leaderId);
  await cluster.close();
  const restarted = await cluster.start(leaderId);
  await cluster.elect();
  await cluster.beginSnapshot(leaderId);
  expect(extensionOf(restarted)).toBe(5016);
});

test.each([
  { kind: "durable", announces: false },
  { kind: "plain", announces: true },
])("whether a $kind state machine with `zeroCopy` announces pauses", async (row) => {
  const { cluster, clock, a } = await PausingCluster.of(3);
  await cluster.node(a).close({ timeoutMs: 0 });
  const store = memorySnapshotStore(cluster.disks.get(a));
  const plain = Object.assign(new WordList(), { zeroCopy: true });
  const follower = await cluster.start(
    a,
    row.kind === "plain"
      ? { stateMachine: plain, snapshots: { store }, compareSnapshots: false }
      : { stateMachine: withSnapshots(plain, { store, clock }) },
  );
  await clock.settle(follower.propose(word("a".repeat(2 ** 20)), { forward: true }));
  const call = vi.spyOn(follower.peerCalls, "call");
  await clock.settle(follower.takeSnapshot());
  expect(call.mock.calls.length > 0).toBe(row.announces);
});

describe("the end of a pause", () => {
  test.each([
    { tookMs: 100, graceMs: 100 },
    { tookMs: 1000, graceMs: 300 },
  ])("takes effect $graceMs ms after a snapshot of $tookMs ms", async ({ tookMs, graceMs }) => {
    const { cluster, clock, a } = await PausingCluster.of(3);
    await clock.run(7);
    await cluster.beginSnapshot(a);
    await clock.run(tookMs);
    await cluster.finishSnapshot(a);
    await clock.run(graceMs - 1);
    expect(extensionOf(cluster.node(a))).toBe(5001);
    await clock.run(1);
    expect(extensionOf(cluster.node(a))).toBe(0);
  });

  test("reaches a leader that was waiting for the follower", async () => {
    const { cluster, clock, leader, a } = await PausingCluster.of(2);
    await cluster.beginSnapshot(a);
    await cluster.finishSnapshot(a);
    await clock.run(50);
    expect(extensionOf(leader)).toBe(0);
  });

  test("lets a follower replace a leader that failed during the pause", async () => {
    const { cluster, clock, leaderId, a } = await PausingCluster.of(3);
    await cluster.beginSnapshot(a);
    await clock.run(50);
    cluster.isolate(a);
    await cluster.finishSnapshot(a);
    await clock.run(400);
    expect(cluster.node(a).currentStatus().leaderId).not.toBe(leaderId);
  });

  test("is harmless if the pause has already expired", async () => {
    const { cluster, clock, leader, leaderId } = await PausingCluster.of(3);
    await cluster.beginSnapshot(leaderId);
    await clock.run(5001);
    expect(extensionOf(leader)).toBe(0);
    await cluster.finishSnapshot(leaderId);
    expect(leader.currentStatus()).toMatchObject({ state: "running", contactTimeoutMs: 300 });
  });

  test("doesn't cut short the next pause", async () => {
    const { cluster, clock, leader, a } = await PausingCluster.of(2);
    await cluster.announce(a, 1000);
    await clock.run(100);
    await cluster.announce(a, 0);
    await cluster.announce(a, 2000);
    await clock.run(1900);
    expect(extensionOf(leader)).toBe(2000);
  });

  test("leaves the loop with nothing to do for pauses", async () => {
    const { cluster, clock, a } = await PausingCluster.of(2);
    await cluster.announce(a, 100);
    await clock.run(200);
    const expectPause = vi.spyOn(Raft.prototype, "expectPause");
    onTestFinished(() => expectPause.mockRestore());
    await clock.run(200);
    expect(expectPause).not.toHaveBeenCalled();
  });
});

describe("a leader whose followers pause", () => {
  test("waits out the longest pause, but only while it has no majority without them", async () => {
    const { cluster, clock, leader, a, b, c } = await PausingCluster.of(5);
    await cluster.announce(a, 3000);
    await cluster.announce(b, 2000);
    expect(extensionOf(leader)).toBe(0);
    await cluster.announce(c, 1000);
    expect(extensionOf(leader)).toBe(3000);
    await clock.run(1050);
    expect(extensionOf(leader)).toBe(0);
  });

  test("waits out a pause once the other follower has been silent for 75 ms", async () => {
    const { cluster, clock, leader, a, b } = await PausingCluster.of(3);
    await clock.settle(leader.query("all"));
    cluster.isolate(b);
    await clock.run(75);
    await cluster.announce(a, 1000);
    expect(extensionOf(leader)).toBe(0);
    await clock.run(50);
    expect(extensionOf(leader)).toBe(1000);
  });

  test("keeps its own pause when a follower's pause ends, and the other way round", async () => {
    const { cluster, clock, leader, leaderId, a } = await PausingCluster.of(2);
    await cluster.beginSnapshot(leaderId);
    await cluster.announce(a, 1000);
    expect(extensionOf(leader)).toBe(5001);
    await cluster.announce(a, 0);
    await clock.run(50);
    expect(extensionOf(leader)).toBe(5001);
    await cluster.announce(a, 2000);
    await cluster.finishSnapshot(leaderId);
    await clock.run(100);
    expect(extensionOf(leader)).toBe(2000);
  });

  test("ignores a learner's pause, even while it's waiting for a voter", async () => {
    const { cluster, clock, leader, a, b } = await PausingCluster.of(3);
    await clock.settle(leader.changeMembership([{ type: "demote", id: b }]));
    await cluster.announce(b, 60_000);
    expect(extensionOf(leader)).toBe(0);
    await cluster.announce(a, 1000);
    expect(extensionOf(leader)).toBe(1000);
  });

  test.each([
    { needs: "the new voters", pausing: ["a", "b"], expectedMs: 1000 },
    { needs: "the old voters", pausing: ["b", "c", "d"], expectedMs: 1000 },
    { needs: "neither group", pausing: ["b", "c"], expectedMs: 0 },
  ] as const)("during a joint change, checks whether it needs $needs", async (row) => {
    const { cluster, clock, leader, ...ids } = await PausingCluster.of(5);
    cluster.mustHold = (message) => "entries" in message && message.entries.length > 0;
    const demotions = [ids.c, ids.d].map((id) => ({ type: "demote", id }) as const);
    leader.changeMembership(demotions).catch(() => {});
    await clock.run(0);
    for (const name of row.pausing) await cluster.announce(ids[name], 1000);
    expect(leader.currentStatus().configuration.outgoing).toHaveLength(5);
    expect(extensionOf(leader)).toBe(row.expectedMs);
  });

  test.each([60_001, -1, 0.5, "1000", null])("ignores an announcement of %j ms", async (ms) => {
    const { cluster, leader, a } = await PausingCluster.of(2);
    await cluster.announce(a, 60_000);
    await cluster.announce(a, ms);
    expect(extensionOf(leader)).toBe(60_000);
  });
});

describe("a standing pause", () => {
  test("outlasts a snapshot's pause, and stays until it's cancelled", async () => {
    const { cluster, clock, leader, leaderId, a } = await PausingCluster.of(3);
    leader.expectPause(700);
    await clock.run(0);
    expect(extensionOf(cluster.node(a))).toBe(700);
    await cluster.beginSnapshot(leaderId);
    expect(extensionOf(leader)).toBe(5001);
    await cluster.finishSnapshot(leaderId);
    await clock.run(1000);
    expect(extensionOf(leader)).toBe(700);
    leader.expectPause(0);
    expect(extensionOf(leader)).toBe(0);
  });

  test("doesn't come back when the node leads a later term", async () => {
    const { cluster, clock, leader, leaderId, a } = await PausingCluster.of(3);
    leader.expectPause(700);
    await clock.settle(leader.transferLeadership(a));
    await clock.run(100);
    await clock.settle(cluster.node(a).transferLeadership(leaderId));
    await cluster.announce(a, 1000);
    expect(leader.currentStatus()).toMatchObject({ role: "leader", contactTimeoutMs: 300 });
  });

  test("has no effect on a follower", async () => {
    const { cluster, a } = await PausingCluster.of(3);
    cluster.node(a).expectPause(700);
    expect(extensionOf(cluster.node(a))).toBe(0);
  });
});
