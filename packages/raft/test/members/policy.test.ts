// Tests the automatic membership changes that the `voters` option enables. Each test covers one
// rule and the failure it prevents.

import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { memoryDisk } from "@quorate/memory";
import { startMember } from "../support/member.ts";
import { listOf, type Process, Site, votersOf, warningsOf } from "../support/site.ts";

const automatic = { voters: 3, bootstrapUntil: "2027-01-15T08:00:01Z" };
const graceful = { timeoutMs: 10_000 };

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

/**
 * Bootstraps nodes a, b and c with a as leader, then waits for `bootstrapUntil` to pass so that no
 * later node can bootstrap a cluster.
 */
async function bootstrap(voters = 3): Promise<[Process, Process, Process]> {
  const initialVoters = await site.bootstrap(1, { ...automatic, voters });
  await site.run(1000);
  return initialVoters;
}

function start(id: string, voters = 3): Promise<Process> {
  return site.start(id, { ...automatic, voters, members: listOf(`abc${id}`) });
}

async function join(id: string, voters = 3): Promise<Process> {
  const process = await start(id, voters);
  await site.settle(process.ready());
  return process;
}

/** Formats the membership as "voters/learners", such as "abc/d". */
function members(): string {
  const { learners } = site.leader.raft.currentStatus().configuration;
  return `${votersOf(site.leader)}/${learners.toSorted().join("")}`;
}

async function durationOf(promise: Promise<unknown>): Promise<number> {
  const startMs = site.clock.now();
  await site.settle(promise);
  return site.clock.now() - startMs;
}

function changesAt({ events }: Process): number {
  return events.filter(({ type }) => type === "configurationChanged").length;
}

describe("joining", () => {
  test("an empty node becomes a learner, and a voter while voters are missing", async () => {
    await bootstrap(4);
    await join("d", 4);
    const e = await join("e", 4);
    expect(members()).toBe("abcd/e");
    expect(await site.hitsAt(e)).toBe(1);
  });

  test("without the option, no node is added", async () => {
    await site.bootstrap(1);
    await site.start("d", { members: listOf("abcd") });
    await site.run(5000);
    expect(members()).toBe("abc/");
  });

  test("a node of another cluster is not added", async () => {
    const disk = memoryDisk();
    const other = await site.start("d", { disk, members: listOf("d") });
    await site.settle(other.ready());
    await other.close();
    await bootstrap();
    const foreign = await site.start("d", { ...automatic, disk, members: listOf("ad") });
    await site.run(5000);
    await foreign.close();
    expect(members()).toBe("abc/");
  });

  test("a node that was removed while it was stopped returns with its data", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    await c.close();
    await site.run(33_000);
    expect(members()).toBe("abd/");
    const returned = await site.restart(c, automatic);
    await site.settle(returned.ready());
    expect(members()).toBe("abd/c");
    expect(returned.raft.currentStatus().incarnation).toBe(c.raft.currentStatus().incarnation);
  });

  test("a node that was removed while it was cut off returns without a restart", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    site.unplug("c");
    await site.run(45_000);
    c.plugIn();
    await site.settle(c.ready());
    expect(members()).toBe("abd/c");
  });

  test("a list that is too short prevents a promotion, and the leader says so", async () => {
    const a = await site.start("a", { voters: 3, members: listOf("a") });
    await site.settle(a.ready());
    await join("b");
    expect(members()).toBe("a/b");
    expect(warningsOf(a)).toEqual(["QUORATE_MEMBERS_OUTDATED"]);
  });
});

describe("silence", () => {
  test("a voter swaps with a learner after 2 s, and is removed after 30 s", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    await c.close();
    await site.run(1900);
    expect(members()).toBe("abc/d");
    await site.run(300);
    expect(members()).toBe("abd/c");
    await site.run(27_000);
    expect(members()).toBe("abd/c");
    await site.run(1500);
    expect(members()).toBe("abd/");
  });

  test("a voter keeps its vote while no learner can take it", async () => {
    const [, , c] = await bootstrap();
    await c.close();
    await site.run(35_000);
    expect(members()).toBe("abc/");
  });

  test("a learner that has not caught up gets no vote", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    await start("d");
    await c.close();
    await site.run(5000);
    expect(members()).toBe("abc/d");
  });

  test("a voter that returns after a swap stays a learner", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    site.unplug("c");
    await site.run(3000);
    c.plugIn();
    await site.run(5000);
    expect(members()).toBe("abd/c");
  });

  test("with long timeouts, a shorter silence or a pause causes no swap", async () => {
    const options = {
      ...automatic,
      raft: { heartbeatMs: 1000, electionTimeoutMs: [8000, 9000] },
    } as const;
    const [a, b, c] = await site.bootstrap(1, { ...options, bootstrapUntil: "2027-01-15T09:00Z" });
    const d = await site.start("d", { ...options, members: listOf("abcd") });
    await site.settle(d.ready());
    const before = changesAt(a);
    const follower = site.leader === c ? b : c;
    site.unplug(follower.id);
    await site.run(4000);
    follower.plugIn();
    await site.run(6000);
    await site.clock.jump(3000);
    await site.run(10_000);
    expect(changesAt(a)).toBe(before);
  });

  test("an idle cluster sends no announcements, and changes nothing", async () => {
    const [a] = await bootstrap();
    await join("d");
    await site.run(2000);
    const before = changesAt(a);
    site.messages.length = 0;
    await site.run(20_000);
    expect(site.messages.filter(({ type }) => type === "announcement")).toEqual([]);
    expect(changesAt(a)).toBe(before);
  });
});

describe("another value of voters", () => {
  test("takes effect when all members have it, whichever of them leads", async () => {
    const [a, b, c] = await bootstrap();
    await join("d", 5);
    await join("e", 5);
    const leader = await site.restart(b, { ...automatic, voters: 5 });
    await site.restart(c, { ...automatic, voters: 5 });
    await site.run(500);
    await site.settle(a.raft.transferLeadership("b"));
    await site.run(3000);
    expect(members()).toBe("abc/de");
    expect(leader.raft.currentStatus().desiredVoters).toBe(3);
    await site.restart(a, { ...automatic, voters: 5 });
    await site.run(1000);
    expect(members()).toBe("abcde/");
  });

  test("if it is lower, reduces the voters when all members have it", async () => {
    const [a, b, c] = await bootstrap();
    await site.restart(b, { ...automatic, voters: 1 });
    await site.run(500);
    await site.settle(a.raft.transferLeadership("b"));
    await site.restart(a, { ...automatic, voters: 1 });
    await site.run(1000);
    expect(members()).toBe("abc/");
    await site.restart(c, { ...automatic, voters: 1 });
    await site.run(1000);
    expect(members()).toBe("b/ac");
  });
});

describe("close", () => {
  test.each([
    ["leader", 0, "bcd/"],
    ["follower", 1, "acd/"],
  ] as const)("a %s gives its vote to a learner, and is removed", async (_, position, expected) => {
    const leaving = (await bootstrap())[position];
    await join("d");
    expect(await durationOf(leaving.close(graceful))).toBeLessThan(500);
    expect(members()).toBe(expected);
  });

  test("the only voter hands the cluster over", async () => {
    const a = await site.start("a", { ...automatic, voters: 1, members: listOf("a") });
    await site.settle(a.hit());
    await site.run(1000);
    const b = await join("b", 1);
    await site.settle(a.close(graceful));
    expect(members()).toBe("b/");
    expect(await site.hitsAt(b)).toBe(1);
  });

  test("a leader that is needed repeats a transfer that has failed", async () => {
    const a = await site.start("a", { ...automatic, voters: 1, members: listOf("a") });
    await site.settle(a.hit());
    await site.run(1000);
    await join("b", 1);
    site.tamper = (sent) => (sent.type === "timeoutNow" ? undefined : sent);
    const closing = a.close(graceful);
    await site.run(1000);
    site.tamper = (sent) => sent;
    expect(await durationOf(closing)).toBeLessThan(2000);
    expect(members()).toBe("b/");
  });

  test("a voter waits for a learner that still catches up", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    await start("d");
    await site.run(1500);
    const closed = c.close(graceful);
    await site.run(3000);
    expect(c.hasStopped).toBe(false);
    site.tamper = (sent) => sent;
    await site.settle(closed);
    expect(members()).toBe("abd/");
  });

  test("a voter without a replacement stops at once, and keeps its vote", async () => {
    const [, , c] = await bootstrap();
    expect(await durationOf(c.close(graceful))).toBeLessThan(200);
    await site.run(3000);
    expect(members()).toBe("abc/");
  });

  test("a voter waits while the others need its vote, until a replacement starts", async () => {
    const [, b, c] = await bootstrap();
    await site.settle(c.close(graceful));
    const closed = b.close(graceful);
    await site.run(3000);
    await start("d");
    await start("e");
    await site.settle(closed);
    await site.run(500);
    expect(members()).toBe("ade/");
  });

  test("a learner waits until it is removed", async () => {
    await bootstrap();
    const d = await join("d");
    site.tamper = (sent) => (sent.type === "announcement" && sent.to === "a" ? undefined : sent);
    const closed = d.close(graceful);
    await site.run(2000);
    expect(d.hasStopped).toBe(false);
    site.tamper = (sent) => sent;
    await site.settle(closed);
    expect(members()).toBe("abc/");
  });

  test("a late announcement of a closing voter does not remove its replacement on a new disk", async () => {
    const [a, , c] = await bootstrap();
    await site.settle(c.close(graceful));
    const announcements = site.messages.filter(
      ({ type, from }) => type === "announcement" && from === "c",
    );
    await site.settle((await site.start("c", automatic)).ready());
    await site.run(6000);
    await join("d");
    expect(members()).toBe("abc/d");
    const changes = changesAt(a);

    for (const announcement of announcements.slice(-2)) site.repeat(announcement);
    await site.run(5000);

    expect(changesAt(a)).toBe(changes);
  });

  test("members that all close at once do not wait for each other", async () => {
    const all = [...(await bootstrap()), await join("d")];
    expect(await durationOf(Promise.all(all.map((each) => each.close(graceful))))).toBeLessThan(50);
  });

  test("a member that has long had no leader does not wait", async () => {
    const [a, b, c] = await bootstrap();
    await a.close();
    await b.close();
    await site.run(3000);
    await c.close(graceful);
    expect(c.raft.currentStatus().state).toBe("closed");
  });
});

describe("ready", () => {
  test("a learner is not ready while a voter is silent", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    const e = await join("e");
    site.tamper = (sent) => (sent.type === "appendResponse" ? undefined : sent);
    await c.close();
    await site.run(3500);
    expect(e.raft.currentStatus().isAwaitingVoters).toBe(true);
    site.tamper = (sent) => sent;
    await site.settle(e.ready());
    expect(members()).toBe("abd/ce");
  });

  test("a learner is not ready while a voter has not responded to the new leader yet", async () => {
    const [a] = await bootstrap();
    const d = await join("d");
    await a.close();
    const again = await site.restart(d, { ...automatic, members: listOf("abcd") });
    await site.settle(again.ready());
    expect(members()).toBe("bcd/a");
  });

  test("a new learner is not ready just after a voter of an idle cluster has crashed", async () => {
    const [, , c] = await bootstrap();
    await site.run(10_000);
    await c.close();
    await join("d");
    expect(members()).toBe("abd/c");
  });

  test("a learner that restarts is not ready just after a voter has crashed", async () => {
    const [, , c] = await bootstrap();
    const d = await join("d");
    await site.run(10_000);
    await c.close();
    const again = await site.restart(d, { ...automatic, members: listOf("abcd") });
    await site.settle(again.ready());
    expect(members()).toBe("abd/c");
  });

  test("a learner that was catching up when a voter crashed is not ready until it replaces that voter", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    const d = await start("d");
    await site.run(10_000);
    await c.close();
    site.tamper = (sent) => sent;
    await site.settle(d.ready());
    expect(members()).toBe("abd/c");
  });

  test("a learner stays ready while the leader checks the voters for another one", async () => {
    await bootstrap();
    const d = await join("d");
    const e = await join("e");
    const awaiting = new Set<boolean>();
    site.tamper = (sent) => {
      awaiting.add(d.raft.currentStatus().isAwaitingVoters);
      return sent;
    };
    const again = await site.restart(e, { ...automatic, members: listOf("abcde") });
    await site.settle(again.ready());
    expect([...awaiting]).toEqual([false]);
  });

  test("a new node is ready only when it has taken the vote of a missing voter", async () => {
    const [, , c] = await bootstrap();
    await c.close();
    await site.run(2500);
    await join("d");
    expect(members()).toBe("abd/c");
  });
});
