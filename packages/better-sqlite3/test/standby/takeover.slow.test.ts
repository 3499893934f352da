// When a standby takes over and when it doesn't, in virtual time.

import { QuorateError } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { hold, runUntil, sleep } from "@quorate/sqlite/fixtures";
import { hasRestarted } from "@quorate/sqlite/internal";
import { describe, expect, test, vi } from "vitest";
import { type Instance, StandbyCluster } from "../support/standby-cluster.ts";

const WRITE = "insert into t values (1)";
const notActive = {
  code: "QUORATE_LOCK_LOST",
  outcome: "none",
  message: expect.stringContaining("isn't the cluster's active"),
  hint: expect.stringContaining("standby"),
};

const shownAt = ({ database }: Instance) => database.engine.status().activeNodeId;
const lastIndexOf = ({ leader }: StandbyCluster) => leader.node.raft.currentStatus().lastIndex;

function stopReplicationTo(cluster: StandbyCluster, id: string): void {
  cluster.isLost = ({ type, to }) => type === "appendRequest" && to === id;
}

async function startActive(options: { readonly hasWorker?: boolean } = {}) {
  const cluster = await StandbyCluster.startNodes(options);
  const active = await cluster.startApplications();
  await cluster.clock.run(1000);
  const standbys = cluster.instances.filter(({ id }) => id !== active.id);
  return { cluster, active, standbys };
}

describe("the first active node", () => {
  test("is the leader, and each node names it once", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { id } = cluster.leader.node;
    expect(await cluster.msOf(() => cluster.startApplications())).toBeLessThan(200);
    await cluster.clock.run(4000);

    expect(cluster.activeIds).toEqual([id]);
    for (const instance of cluster.instances) {
      const own = instance.id === id ? "the application runs here" : "waiting as a standby";
      expect(instance.lines).toEqual([expect.stringMatching(`"${id}" is active, .*${own}`)]);
      expect(shownAt(instance)).toBe(id);
    }
  });

  test("is one of the followers if the leader doesn't run the application", async () => {
    const cluster = await StandbyCluster.startNodes();
    const followers = [...cluster.running.values()].filter((each) => each !== cluster.leader);
    await cluster.clock.run(5000);
    for (const follower of followers) cluster.startApplication(follower);

    await cluster.clock.run(2900);
    expect(cluster.activeIds).toEqual([]);
    await cluster.clock.run(600);

    expect(cluster.activeIds).toHaveLength(1);
    // The loser claimed the same token, and must not be able to write as if it had won.
    const tokens = followers.map(({ router }) => router.link.fencingToken);
    expect(new Set(tokens)).toEqual(new Set([1, undefined]));
  });

  test("isn't a node whose disk is full", async () => {
    const cluster = await StandbyCluster.startNodes();
    cluster.follower.node.raft.reportSpace({ isDiskLow: true });
    cluster.startApplication(cluster.follower);

    await cluster.clock.run(5000);

    expect(cluster.activeIds).toEqual([]);
  });

  test("doesn't restart in a later outage if its claim lost to another node's", async () => {
    const cluster = await StandbyCluster.startNodes();
    const followers = [...cluster.running.values()].filter((each) => each !== cluster.leader);
    for (const follower of followers) cluster.startApplication(follower);
    const active = await cluster.untilActive();
    await cluster.clock.run(500);

    cluster.isLost = () => true;
    await cluster.clock.run(15_000);

    const losers = cluster.instances.filter(({ id }) => id !== active.id);
    expect([active.losses, losers[0]?.losses]).toEqual([1, 0]);
  });

  test("is never a learner", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { leader, follower } = cluster;
    await cluster.settle(
      leader.node.raft.changeMembership([{ type: "demote", id: follower.node.id }]),
    );
    cluster.startApplication(follower);

    await cluster.clock.run(5000);

    expect(cluster.activeIds).toEqual([]);
  });

  test("doesn't claim the role again if its claim commits after timing out", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { link } = cluster.leader.router;
    const timeout = { code: "QUORATE_PROPOSAL_TIMEOUT", message: "", outcome: "unknown" } as const;
    vi.spyOn(link, "raiseFence").mockImplementationOnce(async (...args) => {
      void sleep(cluster, 100).then(() => link.raiseFence(...args));
      throw new QuorateError(timeout);
    });

    cluster.startApplication(cluster.leader);
    await cluster.untilActive();

    expect(link.fencingToken).toBe(1);
  });

  test("waits out an outage, but stops on an error that can't be retried", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { leader } = cluster;
    const problem = { code: "QUORATE_INTERNAL", message: "it failed" } as const;
    const lasting = new QuorateError({ ...problem, outcome: "none" });
    vi.spyOn(leader.router.link, "raiseFence")
      .mockRejectedValueOnce(new QuorateError({ ...problem, outcome: "none", retryable: true }))
      .mockRejectedValueOnce(new QuorateError({ ...problem, code: "QUORATE_SESSION_UNKNOWN" }))
      .mockRejectedValueOnce(lasting);

    const { standby } = cluster.startApplication(leader);

    await expect(cluster.settle(standby.active)).rejects.toBe(lasting);
  });

  test("stops on a permanent error even though its outcome is unknown", async () => {
    const cluster = await StandbyCluster.startNodes();
    const corrupt = new QuorateError({ code: "QUORATE_LOG_CORRUPT", message: "it failed" });
    vi.spyOn(cluster.leader.router.link, "raiseFence").mockRejectedValueOnce(corrupt);

    const { standby } = cluster.startApplication(cluster.leader);

    await expect(cluster.settle(standby.active)).rejects.toBe(corrupt);
  });

  test("claims the role again if its claim was held back after two lost leaders", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { link } = cluster.leader.router;
    const heldBack = new QuorateError({ code: "QUORATE_BUSY", message: "the call is on hold" });
    vi.spyOn(link, "raiseFence").mockRejectedValueOnce(heldBack);

    await cluster.settle(cluster.startApplication(cluster.leader).standby.active);

    expect(link.fencingToken).toBe(1);
  });
});

describe("the active node keeps its role", () => {
  test("while it's idle, without writing anything", async () => {
    const { cluster, active } = await startActive();
    const before = lastIndexOf(cluster);

    await cluster.clock.run(20_000);

    expect(lastIndexOf(cluster)).toBe(before);
    expect(cluster.activeIds).toEqual([active.id]);
  });

  test("through transfers, and asks for leadership back once a minute", async () => {
    const { cluster, active } = await startActive();
    const { raft } = active.database.node;
    const leadsAfter = async (ms: number) => {
      await cluster.clock.run(ms);
      return cluster.leader === active.database;
    };

    await cluster.settle(raft.transferLeadership(cluster.follower.node.id));
    expect(await leadsAfter(1000)).toBe(true);
    await cluster.settle(raft.transferLeadership(cluster.follower.node.id));

    expect([await leadsAfter(58_000), await leadsAfter(2000)]).toEqual([false, true]);
    expect(cluster.activeIds).toEqual([active.id]);
  });

  test("as a follower, and doesn't interrupt a transaction to get leadership back", async () => {
    const { cluster, active } = await startActive();
    cluster.isBusy = true;
    await cluster.settle(active.database.node.raft.transferLeadership(cluster.follower.node.id));
    const open = await hold(cluster, active.database, WRITE);
    await cluster.clock.run(1000);

    await open.commit();
    cluster.isBusy = false;
    await cluster.clock.run(500);

    expect(cluster.leader).toBe(active.database);
  });

  test("but not leadership while its disk is full, as long as it can still read", async () => {
    const { cluster, active } = await startActive();
    const transfer = vi.spyOn(active.database.node.raft, "transferLeadership");

    active.database.node.raft.reportSpace({ isDiskLow: true });
    await cluster.clock.run(12_000);

    expect(cluster.leader).not.toBe(active.database);
    expect(transfer).not.toHaveBeenCalled();
    expect(cluster.activeIds).toEqual([active.id]);
  });

  test("while it's behind because of a large transaction, and after a short outage", async () => {
    const { cluster, active } = await startActive();
    cluster.isBusy = true;
    await cluster.settle(active.database.node.raft.transferLeadership(cluster.follower.node.id));
    const fallBehindFor = async (ms: number) => {
      stopReplicationTo(cluster, active.id);
      await cluster.settle(cluster.leader.execute(WRITE));
      await cluster.clock.run(ms);
      cluster.isLost = () => false;
      await cluster.clock.run(2000);
    };

    await fallBehindFor(7000);
    await fallBehindFor(7000);
    active.database.engine.longWork.noteLongWrite();
    await fallBehindFor(15_000);

    expect(cluster.activeIds).toEqual([active.id]);
  });

  test("through several elections that each take almost 5 seconds", async () => {
    const { cluster, active } = await startActive();

    for (let election = 0; election < 3; election += 1) {
      cluster.isLost = () => true;
      await cluster.clock.run(4600);
      cluster.isLost = () => false;
      await cluster.clock.run(2000);
    }

    expect(cluster.activeIds).toEqual([active.id]);
  });

  test.for([2500, 7000])("while a write takes %i ms on every host's disk", async (delayMs) => {
    const { cluster, active } = await startActive();
    const { term } = active.database.node.raft.currentStatus();

    cluster.writeDelayMs = delayMs;
    for (let count = 0; count < 4; count += 1) await cluster.settle(active.database.execute(WRITE));
    cluster.writeDelayMs = 0;
    await cluster.clock.run(delayMs);

    expect(cluster.activeIds).toEqual([active.id]);
    expect(active.database.node.raft.currentStatus().term).toBe(term);
  });

  test("during a statement that takes 20 seconds", async () => {
    const { cluster, active } = await startActive({ hasWorker: true });
    const thread = cluster.threads.get(active.id)?.application;

    thread?.block();
    await cluster.clock.run(20_000);
    thread?.resume();
    await cluster.clock.run(1000);

    expect(cluster.activeIds).toEqual([active.id]);
  });

  test("during a series of slow statements that each leave its status out of date", async () => {
    const { cluster, active } = await startActive({ hasWorker: true });
    const thread = cluster.threads.get(active.id)?.application;
    const { raft } = active.database.node;
    const outdated = { ...raft.currentStatus(), leaderId: undefined };
    vi.spyOn(raft, "currentStatus").mockReturnValue(outdated);

    for (let statement = 0; statement < 30; statement += 1) {
      thread?.block();
      await cluster.clock.run(999);
      thread?.resume();
      await cluster.clock.run(1);
    }

    expect(cluster.activeIds).toEqual([active.id]);
  });

  test.each([
    ["leader", 2000],
    ["leader", 60_000],
    ["follower", 2000],
    ["follower", 60_000],
  ])("as a %s, if every node is paused for %d ms and it resumes last", async (role, pauseMs) => {
    const { cluster, active, standbys } = await startActive({ hasWorker: true });
    const { raft } = active.database.node;
    const threadsOf = ({ id }: Instance) => {
      const thread = cluster.threads.get(id);
      return thread === undefined ? [] : [thread.application, thread.worker];
    };
    cluster.isBusy = true;
    if (role === "follower") await cluster.settle(raft.transferLeadership());
    await cluster.clock.run(500);

    for (const thread of cluster.instances.flatMap(threadsOf)) thread.block();
    await cluster.clock.run(pauseMs);
    for (const thread of standbys.flatMap(threadsOf)) thread.resume();
    await cluster.clock.run(3000);
    for (const thread of threadsOf(active)) thread.resume();
    await cluster.clock.run(11_000);

    expect(cluster.activeIds).toEqual([active.id]);
  });

  test("if the leader only reports it as silent now and then", async () => {
    const { cluster, active, standbys } = await startActive();
    const [standby] = standbys as [Instance];
    const { node } = standby.database;
    const view = await cluster.settle(node.leaderView());
    const members = view?.members.map((member) => ({ ...member, lastContactMs: 60_000 })) ?? [];
    const afterPause = view && { ...view, members };
    const views = [afterPause, view, afterPause, undefined, afterPause, view];
    vi.spyOn(node, "leaderView").mockImplementation(async () => views.shift() ?? undefined);

    while (views.length > 0) {
      await cluster.clock.run(50);
      expect(shownAt(standby)).toBe(active.id);
    }
  });
});

describe("a standby takes over", () => {
  test("right away when the active node shuts down", async () => {
    const { cluster, active } = await startActive();

    active.database.node.beforeClose(() => sleep(cluster, 2000));

    const closing = active.database.close({ timeoutMs: 10_000 });

    await expect(active.role.guard(async () => {})).rejects.toMatchObject(notActive);
    expect(await cluster.msOf(() => cluster.untilActive(active))).toBeLessThan(600);
    await cluster.settle(closing);
    expect(active.losses).toBe(0);
  });

  test("right away when a node shuts down while its claim is in flight", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { leader, follower } = cluster;
    const open = await hold(cluster, follower, WRITE);
    const closed = cluster.startApplication(follower);
    await cluster.clock.run(3500);
    cluster.startApplication(leader);
    await cluster.clock.run(100);

    const closing = follower.close({ timeoutMs: 10_000 });
    await open.commit();

    expect(await cluster.msOf(() => cluster.untilActive())).toBeLessThan(600);
    await cluster.settle(closing);
    expect(cluster.activeIds).toEqual([leader.node.id]);
    expect(closed.standby.role).toBeUndefined();
  });

  test("as soon as a crashed node is back, even if it doesn't run the application", async () => {
    const { cluster, active } = await startActive();
    await cluster.crash(active.id);
    await cluster.clock.run(1000);
    expect(cluster.activeIds).toEqual([]);

    await cluster.settle(cluster.start(active.id));

    expect(await cluster.msOf(() => cluster.untilActive())).toBeLessThan(600);
    expect(active.losses).toBe(0);
  });

  test("from its own earlier process", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { id } = cluster.startApplication(cluster.leader);
    await cluster.untilActive();
    await cluster.crash(id);

    const restarted = cluster.startApplication(await cluster.settle(cluster.start(id)));

    expect(await cluster.msOf(() => cluster.untilActive())).toBeLessThan(3500);
    expect(restarted.lines).toEqual([expect.stringContaining("the application runs here")]);
  });

  test("8 seconds after an election, once the partitioned instance has stopped", async () => {
    const { cluster, active, standbys } = await startActive();
    cluster.isolate(active.id);

    const stoppedMs = await cluster.msOf(() => runUntil(cluster, () => active.losses > 0));
    const gapMs = await cluster.msOf(() => cluster.untilActive(active));

    expect(stoppedMs).toBeGreaterThan(5000);
    expect(gapMs).toBeGreaterThan(2000);
    expect(stoppedMs + gapMs).toBeGreaterThan(8000);
    expect(stoppedMs + gapMs).toBeLessThan(9000);
    expect(active.lines.at(-1)).toContain("reach a leader for 5000 ms");
    expect([active.losses, shownAt(active)]).toEqual([1, undefined]);
    await expect(active.role.guard(async () => {})).rejects.toMatchObject(notActive);
    await cluster.clock.run(500);
    expect(standbys.map(shownAt)).toEqual([cluster.leader.node.id, cluster.leader.node.id]);
  });

  test("from a paused node, which finds out when it resumes", async () => {
    const { cluster, active } = await startActive({ hasWorker: true });
    const thread = cluster.threads.get(active.id);
    thread?.application.block();
    thread?.worker.block();

    const next = await cluster.untilActive(active);
    thread?.application.resume();
    thread?.worker.resume();
    await cluster.clock.run(1000);

    expect(cluster.activeIds).toEqual([next.id]);
    expect(active.lines.at(-1)).toContain("another node has taken over");
  });

  test("from a node that answers heartbeats but can't store entries", async () => {
    const { cluster, active } = await startActive();
    cluster.isBusy = true;
    await cluster.settle(active.database.node.raft.transferLeadership(cluster.follower.node.id));
    stopReplicationTo(cluster, active.id);
    await cluster.settle(cluster.leader.execute(WRITE));

    const stoppedMs = await cluster.msOf(() => runUntil(cluster, () => active.losses > 0));

    expect(stoppedMs).toBeGreaterThan(9500);
    expect(stoppedMs).toBeLessThan(11_000);
    expect(active.lines.at(-1)).toMatch(/catch up .* 10000 ms.*disk is full/);
  });

  test("from a node that can't apply its own claim", async () => {
    const cluster = await StandbyCluster.startNodes();
    const { follower, leader } = cluster;
    await cluster.clock.run(100);
    const instance = cluster.startApplication(follower);
    stopReplicationTo(cluster, instance.id);

    await cluster.clock.run(12_000);
    expect(leader.engine.summary.catalog.fence?.holder?.nodeId).toBe(instance.id);
    expect(instance.losses).toBe(0);
    await cluster.clock.run(20_000);

    expect(instance.losses).toBe(1);
  });

  test("only once a majority is back", async () => {
    const { cluster, active, standbys } = await startActive();
    cluster.isLost = () => true;
    await cluster.clock.run(3000);
    expect(standbys.map(shownAt)).toEqual([undefined, undefined]);
    await cluster.clock.run(10_000);
    expect(cluster.activeIds).toEqual([]);

    await cluster.crash(active.id);
    cluster.isLost = () => false;
    await cluster.settle(cluster.start(active.id));

    expect(await cluster.msOf(() => cluster.untilActive())).toBeLessThan(4000);
  });

  test.each(["leader", "follower"] as const)(
    "right away after restoring a backup onto the old %s",
    async (role) => {
      const archive = memoryArchive();
      const cluster = await StandbyCluster.startNodes({ node: { archive, archiveKey: "none" } });
      const old = await cluster.startApplications();
      await cluster.settle(old.database.execute(WRITE));
      await cluster.clock.run(3000);
      const { id } = cluster[role].node;
      const ids = [...cluster.running.keys()];
      for (const each of ids) await cluster.crash(each);

      await cluster.restore(id, archive);
      const node = { members: { [id]: id } };
      const restored = await cluster.settle(cluster.start(id, { node }));
      cluster.startApplication(restored);

      expect(await cluster.msOf(() => cluster.untilActive())).toBeLessThan(200);
      await cluster.settle(restored.execute(WRITE));
      expect(await cluster.settle(restored.sql`select a from t`)).toHaveLength(2);
    },
  );
});

test("a standby that's shutting down doesn't claim the role", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { follower } = cluster;
  const raiseFence = vi.spyOn(follower.router.link, "raiseFence");
  const { standby } = cluster.startApplication(follower);
  follower.node.beforeClose(() => sleep(cluster, 5000));

  await cluster.settle(follower.close({ timeoutMs: 10_000 }));

  expect(raiseFence).not.toHaveBeenCalled();
  expect(cluster.problems.filter(({ type }) => type === "incident")).toEqual([]);
  await expect(cluster.settle(standby.active)).rejects.toMatchObject({ code: "QUORATE_CLOSED" });
});

test("a node that doesn't respond in time isn't taken to have restarted", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { leader, follower } = cluster;
  cluster.isolate(follower.node.id);

  const asking = hasRestarted(
    leader.router.link.node,
    { nodeId: follower.node.id, runId: "" },
    300,
  );

  expect(await cluster.msOf(() => cluster.settle(asking))).toBe(300);
  expect(await asking).toBe(false);
});
