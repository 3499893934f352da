// Tests that comparing snapshots neither delays failover nor keeps triggering elections, and that
// ordinary snapshots of a tiny state don't delay failover by seconds either.
import { memorySnapshotStore } from "@quorate/memory";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { BlockingCluster } from "../support/blocking-cluster.ts";
import { type TestOptions, word } from "../support/cluster.ts";
import { EventLoop } from "../support/event-loop.ts";
import { SumCluster } from "../support/sums.ts";

const NOT_COMPARED = "QUORATE_SNAPSHOTS_NOT_COMPARED";

describe("a leader with a tiny state and a busy log", () => {
  /**
   * Writes 200 KB per second, and cuts the leader off when it first calls `snapshot` after 8 s.
   * Returns how long it takes to elect another leader.
   */
  async function failoverMs(options: (cluster: SumCluster, id: string) => TestOptions) {
    const cluster = new SumCluster();
    const { clock } = cluster;
    let onSnapshot = (_id: string): void => {};
    await cluster.startAll((id) => {
      const machine = cluster.machine(id);
      const snapshot = () => {
        onSnapshot(id);
        return machine.snapshot();
      };
      return { stateMachine: { ...machine, snapshot }, ...options(cluster, id) };
    });
    const { leader, leaderId, follower } = await cluster.roles();
    const startMs = clock.now();
    let cutAtMs = Infinity;
    onSnapshot = (id) => {
      if (id !== leaderId || clock.now() < startMs + 8000) return;
      cluster.isolate(leaderId);
      cutAtMs = Math.min(cutAtMs, clock.now());
    };
    while ([undefined, leaderId].includes(follower.currentStatus().leaderId)) {
      expect(clock.now() - startMs).toBeLessThan(30_000);
      leader.propose(new Uint8Array(20_000)).catch(() => {});
      await clock.run(100);
    }
    return clock.now() - cutAtMs;
  }

  test("is replaced promptly if it fails during a comparison", async () => {
    expect(await failoverMs(() => ({}))).toBeLessThan(700);
  });

  test("is replaced promptly if it fails during an ordinary snapshot", async () => {
    const ms = await failoverMs((cluster, id) => ({
      compareSnapshots: false,
      snapshots: { store: memorySnapshotStore(cluster.disks.get(id)), everyEntries: 50 },
    }));
    expect(ms).toBeLessThan(700);
  });
});

describe("a slow snapshot()", () => {
  let cluster: BlockingCluster;
  const comparing = { compareSnapshots: true };
  const reports = () =>
    cluster.events.filter((event) => "code" in event && event.code === NOT_COMPARED);

  beforeEach(() => {
    cluster = new BlockingCluster();
  });
  afterEach(() => cluster.close());

  test.each([true, false])(
    "is only compared once, whoever leads, with adaptive timeouts set to %s",
    async (adaptive) => {
      await cluster.begin({ ...comparing, raft: { adaptive } });
      cluster.costs.snapshot = 1000;
      cluster.snapshotCalls.length = 0;
      await cluster.clock.run(5000);
      for (let round = 0; round < 3; round += 1) {
        const { leaderId, leader } = await cluster.roles();
        const nextId = cluster.ids[(cluster.ids.indexOf(leaderId) + 1) % 3];
        await cluster.clock.settle(leader.transferLeadership(nextId));
        await cluster.clock.run(5000);
      }
      cluster.events.splice(0, Infinity, ...reports());
      await cluster.clock.run(120_000);
      expect(cluster.disturbances).toEqual([]);
      expect(cluster.snapshotCalls.toSorted()).toEqual(cluster.ids);
      expect(reports()).toMatchObject(cluster.ids.map(() => ({ reason: "slow" })));
    },
  );

  test("is retried less and less often", async () => {
    await cluster.begin({ ...comparing, raft: { electionTimeoutMs: [1500, 3000] } });
    cluster.costs.snapshot = 600;
    cluster.snapshotCalls.length = 0;
    await cluster.clock.run(900_000);
    expect(cluster.snapshotCalls.toSorted()).toEqual([...cluster.ids, ...cluster.ids].toSorted());
  });

  test("isn't compared at all if an ordinary snapshot was already slow", async () => {
    const warn = vi.fn<(fields: object, line: string) => void>();
    const logger = { debug() {}, info() {}, warn, error() {} };
    cluster.costs.snapshot = 80;
    await cluster.begin({ ...comparing, logger });
    await cluster.clock.run(500);
    cluster.snapshotCalls.length = 0;
    await cluster.clock.run(20_000);
    expect(cluster.snapshotCalls).toEqual([]);
    expect(warn.mock.calls.filter(([, line]) => line.includes(NOT_COMPARED))).toHaveLength(1);
  });

  test("that's still compared doesn't extend the adaptive timeouts", async () => {
    const { leader, follower } = await cluster.begin(comparing);
    cluster.costs.snapshot = 45;
    const timeoutsMs = new Set<number>();
    for (let count = 0; count < 200; count += 1) {
      await cluster.clock.settle(leader.propose(word("a")));
      await cluster.clock.run(100);
      timeoutsMs.add(follower.currentStatus().contactTimeoutMs);
    }
    expect(timeoutsMs.size).toBe(1);
    expect(reports()).toEqual([]);
  });
});

test("a follower abandons a slow chunked snapshot, and the others are still compared", async () => {
  const cluster = new SumCluster();
  const loop = new EventLoop(cluster.clock);
  await cluster.startAll();
  const { leaderId, followerId } = await cluster.roles();
  const onChunk = vi.fn<() => void>(() => loop.block(20));
  function* snapshot() {
    for (let count = 0; count < 100; count += 1) {
      onChunk();
      yield word("0");
    }
  }
  const stateMachine = { ...cluster.machine(followerId), snapshot, zeroCopy: true };
  await cluster.clock.run(100);
  await cluster.start(followerId, { stateMachine, clock: loop });
  await cluster.clock.run(7000);
  cluster.files.set(leaderId, 7);
  await cluster.clock.run(12_000);
  expect(onChunk).toHaveBeenCalledTimes(3);
  expect(cluster.eventsWith(NOT_COMPARED)).toMatchObject([{ reason: "slow" }]);
  expect(cluster.eventsWith("QUORATE_SNAPSHOTS_DIFFER")).toHaveLength(1);
});

test.each(["leaderId", "followerId"] as const)(
  "one pause during a snapshot on the node with the %s doesn't end comparisons",
  async (role) => {
    const cluster = new SumCluster();
    const pausesMs = new Map<string, number>();
    await cluster.startAll((id) => {
      const machine = cluster.machine(id);
      const snapshot = () => {
        cluster.clock.skip(pausesMs.get(id) ?? 0);
        pausesMs.delete(id);
        return machine.snapshot();
      };
      return { stateMachine: { ...machine, snapshot } };
    });
    const roles = await cluster.roles();
    pausesMs.set(roles[role], 60);
    await cluster.clock.run(10_000);
    expect(cluster.eventsWith(NOT_COMPARED)).toMatchObject([{ reason: "slow" }]);

    cluster.files.set(roles.followerId, 7);
    await cluster.clock.run(200_000);

    expect(cluster.eventsWith("QUORATE_SNAPSHOTS_DIFFER")).toHaveLength(1);
  },
);
