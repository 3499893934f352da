// Tests the automatic membership changes that the `voters` option enables. Each test covers one
// rule and the failure it prevents.

import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { memoryDisk } from "@quorate/memory";
import { startMember } from "../support/member.ts";
import { closeAll, listOf, type Process, Site, votersOf, warningsOf } from "../support/site.ts";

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

function delaysOf({ events }: Process): unknown[] {
  return events.filter((event) => "code" in event && event.code === "QUORATE_CLOSE_DELAYED");
}

describe("joining", () => {
  test("an empty node joins as a learner and is promoted if voters are needed", async () => {
    await bootstrap(4);
    await join("d", 4);
    const e = await join("e", 4);
    expect(members()).toBe("abcd/e");
    expect(await site.hitsAt(e)).toBe(1);
  });

  test("nodes aren't added automatically without the voters option", async () => {
    await site.bootstrap(1);
    await site.start("d", { members: listOf("abcd") });
    await site.run(5000);
    expect(members()).toBe("abc/");
  });

  test("a node from another cluster isn't added", async () => {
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

  test("a node that was removed while it was down rejoins with its data", async () => {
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

  test("a node that was removed during a partition rejoins without restarting", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    site.unplug("c");
    await site.run(45_000);
    c.plugIn();
    await site.settle(c.ready());
    expect(members()).toBe("abd/c");
  });

  test("the leader reports when a members list is too short to allow a promotion", async () => {
    const a = await site.start("a", { voters: 3, members: listOf("a") });
    await site.settle(a.ready());
    await join("b");
    expect(members()).toBe("a/b");
    expect(warningsOf(a)).toEqual(["QUORATE_MEMBERS_OUTDATED"]);
  });
});

describe("silence", () => {
  test("a silent voter is swapped for a learner after 2 s and removed after 30 s", async () => {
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

  test("a silent voter stays a voter if there's no learner to replace it", async () => {
    const [, , c] = await bootstrap();
    await c.close();
    await site.run(35_000);
    expect(members()).toBe("abc/");
  });

  test("a learner isn't promoted until it has caught up", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    await start("d");
    await c.close();
    await site.run(5000);
    expect(members()).toBe("abc/d");
  });

  test("a voter that returns after being replaced stays a learner", async () => {
    const [, , c] = await bootstrap();
    await join("d");
    site.unplug("c");
    await site.run(3000);
    c.plugIn();
    await site.run(5000);
    expect(members()).toBe("abd/c");
  });

  test("with long election timeouts, a short outage or pause doesn't cause a swap", async () => {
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

  test("an idle cluster doesn't send announcements or change its membership", async () => {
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

describe("changing the voters option", () => {
  test("only takes effect once all members have the new value, whoever leads", async () => {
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

  test("demotes voters once all members have a lower value", async () => {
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
  ] as const)("a %s hands its vote to a learner and is removed", async (_, position, expected) => {
    const leaving = (await bootstrap())[position];
    await join("d");
    expect(await durationOf(leaving.close(graceful))).toBeLessThan(500);
    expect(members()).toBe(expected);
  });

  test("a sole voter hands the cluster over to a learner", async () => {
    const a = await site.start("a", { ...automatic, voters: 1, members: listOf("a") });
    await site.settle(a.hit());
    await site.run(1000);
    const b = await join("b", 1);
    await site.settle(a.close(graceful));
    expect(members()).toBe("b/");
    expect(await site.hitsAt(b)).toBe(1);
  });

  test("a leader that the cluster depends on retries a failed leadership transfer", async () => {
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

  test("a voter waits for a learner that's still catching up", async () => {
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

  test("a voter with no replacement stops immediately and remains a voter", async () => {
    const [, , c] = await bootstrap();
    expect(await durationOf(c.close(graceful))).toBeLessThan(200);
    await site.run(3000);
    expect(members()).toBe("abc/");
  });

  test("a voter that's needed for quorum waits for a replacement to start", async () => {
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

  test.each([
    ["leader", 0],
    ["follower", 1],
  ] as const)("a %s that's needed for a majority says so once", async (_, position) => {
    const voters = await bootstrap();
    await voters[2].close();
    await site.settle(voters[position].close(graceful));
    expect(delaysOf(voters[position])).toMatchObject([
      { detail: expect.stringContaining("needed for a majority") },
    ]);
  });

  test("a voter that's waiting for a learner doesn't blame the majority", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    await start("d");
    await site.run(1500);
    expect(await durationOf(c.close(graceful))).toBeGreaterThan(3000);
    expect(delaysOf(c)).toEqual([]);
  });

  test.each([1, 3])("%i voters don't wait for a learner they never heard from", async (count) => {
    const voters = await bootstrap();
    await (await join("d")).close();
    await closeAll(voters);
    const restarted: Process[] = [];
    for (const voter of voters) restarted.push(await site.restart(voter, automatic));
    await site.settle(Promise.all(restarted.map((voter) => voter.ready())));
    const closing = restarted.slice(0, count).map((voter) => voter.close(graceful));
    expect(await durationOf(Promise.all(closing))).toBeLessThan(200);
  });

  test("a learner waits until it has been removed", async () => {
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

  test("a closing voter's delayed announcement doesn't remove its replacement", async () => {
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

  test("members that all close at once don't wait for each other", async () => {
    const all = [...(await bootstrap()), await join("d")];
    expect(await durationOf(Promise.all(all.map((each) => each.close(graceful))))).toBeLessThan(50);
  });

  test("a member that has been leaderless for a while doesn't wait", async () => {
    const [a, b, c] = await bootstrap();
    await a.close();
    await b.close();
    await site.run(3000);
    await c.close(graceful);
    expect(c.raft.currentStatus().state).toBe("closed");
  });
});

describe("ready", () => {
  test("a learner isn't ready while a voter is silent", async () => {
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

  test("a learner isn't ready while a voter has yet to respond to the new leader", async () => {
    const [a] = await bootstrap();
    const d = await join("d");
    await a.close();
    const again = await site.restart(d, { ...automatic, members: listOf("abcd") });
    await site.settle(again.ready());
    expect(members()).toBe("bcd/a");
  });

  test("a new learner isn't ready right after a voter crashes in an idle cluster", async () => {
    const [, , c] = await bootstrap();
    await site.run(10_000);
    await c.close();
    await join("d");
    expect(members()).toBe("abd/c");
  });

  test("a restarted learner isn't ready right after a voter crashes", async () => {
    const [, , c] = await bootstrap();
    const d = await join("d");
    await site.run(10_000);
    await c.close();
    const again = await site.restart(d, { ...automatic, members: listOf("abcd") });
    await site.settle(again.ready());
    expect(members()).toBe("abd/c");
  });

  test("if a voter crashes during catch-up, a learner isn't ready until promoted", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    const d = await start("d");
    await site.run(10_000);
    await c.close();
    site.tamper = (sent) => sent;
    await site.settle(d.ready());
    expect(members()).toBe("abd/c");
  });

  test("a learner stays ready while the leader checks the voters for another learner", async () => {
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

  test("a new node isn't ready until it has replaced a missing voter", async () => {
    const [, , c] = await bootstrap();
    await c.close();
    await site.run(2500);
    await join("d");
    expect(members()).toBe("abd/c");
  });
});
