// Tests when empty nodes bootstrap a cluster, and when they must refuse to because that could cause
// a split brain.

import type { Message } from "@quorate/contracts";
import { memoryDisk, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { MembershipChange } from "../../src/index.ts";
import { startMember } from "../support/member.ts";
import { closeAll, listOf, type Process, Site, votersOf, warningsOf } from "../support/site.ts";

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

function additions(ids: string): readonly MembershipChange[] {
  return ids.split("").map((id) => ({ type: "addLearner", id, promotes: true }));
}

async function startEach(ids: string, options: Parameters<Site["start"]>[1] = {}) {
  const started: Process[] = [];
  for (const id of ids) started.push(await site.start(id, options));
  return started;
}

function expectEmpty(nodes: readonly Process[]): void {
  for (const { raft } of nodes) expect(raft.currentStatus().lastIndex).toBe(0);
}

test("initial voters wait until all are running, and report which one is missing", async () => {
  const [a] = await startEach("ab");
  await site.run(10_000);
  expect(a?.raft.explain()).toContain("all 3 initial voters must be running. No response from c");
  expect(a?.events.filter(({ type }) => type === "condition")).toMatchObject([
    {
      code: "QUORATE_NOT_BOOTSTRAPPED",
      detail: expect.stringContaining("No response from c"),
      lacksInitialVoters: true,
    },
  ]);
  const c = await site.start("c");
  await site.run(100);
  expect(c.raft.clusterId).toBeDefined();
});

test("a node reports that the cluster hasn't added it yet", async () => {
  await site.bootstrap(0);
  const d = await site.start("d", { members: listOf("abcd") });
  await site.run(5000);
  expect(d.raft.currentStatus().conditions).toMatchObject([
    { detail: expect.stringContaining("hasn't added this node") },
  ]);
});

test("waiting initial voters exchange announcements about once a second", async () => {
  await site.start("a");
  await site.run(1050);
  await site.start("b");
  await site.run(2000);
  site.messages.length = 0;
  await site.run(10_000);
  const announcements = site.messages.filter(({ from, to }) => from === "a" && to === "b");
  // Over 10 s, node a sends about ten announcements of its own and ten replies to node b's.
  expect(announcements.length).toBeLessThanOrEqual(22);
});

test("initial voters with different lists report the mismatch and don't bootstrap", async () => {
  const a = await site.start("a", { members: listOf("ab") });
  const others = await startEach("bc");
  await site.run(5000);
  expectEmpty([a, ...others]);
  expect(a.raft.explain()).toContain('it lists a, b, but peer "b" lists a, b, c');
  expect(warningsOf(a)).toEqual(["QUORATE_NOT_BOOTSTRAPPED"]);
});

test("a node that isn't an initial voter waits, and is never told it was removed", async () => {
  const d = await site.start("d", { members: listOf("abcd") });
  await site.bootstrap(3);
  await site.settle(site.leader.raft.changeMembership(additions("d")));
  await site.settle(d.ready());
  expect(votersOf(d)).toBe("abcd");
  expect(d.events.map(({ type }) => type)).not.toContain("removed");
  expect(d.events.map(({ type }) => type)).not.toContain("electionStarted");
});

test("wiped initial voters don't bootstrap once a newer member has contacted them", async () => {
  const initialVoters = await site.bootstrap(3);
  const later = await startEach("de", { members: listOf("abcde") });
  await site.settle(site.leader.raft.changeMembership(additions("de")));
  for (const member of later) await site.settle(member.ready());
  await closeAll(initialVoters);
  const a = await site.start("a");
  await site.run(2000);
  await closeAll(later);
  const wiped = [a, ...(await startEach("bc"))];
  await site.run(30_000);
  expectEmpty(wiped);
  expect(a.raft.explain()).toMatch(/"[de]" has data from cluster/);
  const cause = { code: "QUORATE_NOT_BOOTSTRAPPED", reason: "dataExists" };
  expect(a.raft.diagnose()).toMatchObject([cause, { ...cause, isHint: true }]);
});

test("empty nodes that have seen a peer with data don't bootstrap when it's wiped", async () => {
  const [a, b, c] = await site.bootstrap(1);
  await closeAll([b, c]);
  const witnesses = await startEach("bc");
  await site.run(3000);
  await a.close();
  const wiped = await site.start("a");
  await site.run(25_000);
  expectEmpty([wiped, ...witnesses]);
  for (const witness of witnesses) await site.restart(witness);
  await site.settle(wiped.ready());
});

describe("an interrupted bootstrap", () => {
  const isAfterVotes = ({ type }: Message) =>
    type === "appendRequest" || type === "heartbeatRequest";

  test("resumes with the same cluster ID if the election winner kept its disk", async () => {
    site.tamper = (message) => (isAfterVotes(message) ? undefined : message);
    const [a] = await startEach("abc");
    await site.run(50);
    const clusterId = a?.raft.clusterId;
    await site.close();
    site.tamper = (message) => message;
    const restarted = await Promise.all(site.processes.map((each) => site.restart(each)));
    await site.run(3000);
    expect(clusterId).toBeDefined();
    expect(restarted.map(({ raft }) => raft.clusterId)).toEqual([clusterId, clusterId, clusterId]);
  });

  test("starts over with a new cluster ID if the election winner lost its disk", async () => {
    site.tamper = (message) => (isAfterVotes(message) ? undefined : message);
    const a = await site.start("a");
    const [b] = await startEach("bc");
    await site.run(2000);
    await a.close();
    site.tamper = (message) => message;
    const wiped = await site.start("a");
    await site.settle(wiped.hit());
    expect(b?.raft.clusterId).toBe(wiped.raft.clusterId);
    expect([a.raft.clusterId, undefined]).not.toContain(wiped.raft.clusterId);
  });
});

describe("bootstrapUntil", () => {
  test.each(["2027-01-15T08:01Z", "2027-01-16T07:59:59.5Z", "2027-01-15T10:00+01:00"])(
    "%s allows bootstrapping because it's less than 24 hours away",
    async (bootstrapUntil) => {
      const [a] = await site.bootstrap(1, { bootstrapUntil });
      expect(await site.hitsAt(a)).toBe(1);
    },
  );

  test.each([
    ["2027-01-15T07:59Z", "has passed"],
    ["2027-01-15T08:30+01:00", "has passed"],
    ["2099-01-01T00:00Z", "is more than 24 hours away"],
  ])("%s %s, so the hint suggests a valid value", async (bootstrapUntil, reason) => {
    const initialVoters = await startEach("abc", { bootstrapUntil });
    await site.run(10_000);
    expectEmpty(initialVoters);
    expect(initialVoters[0]?.events.filter(({ type }) => type === "condition")).toEqual([
      expect.objectContaining({
        code: "QUORATE_NOT_BOOTSTRAPPED",
        detail: expect.stringContaining(reason),
        hint: expect.stringMatching(/missing volume .* "bootstrapUntil": "2027-01-15T10:00Z"/),
      }),
    ]);
  });

  test.each([
    ["10.0.0.1:7100", false],
    ["db.example.com:7100", false],
    ["127.0.0.1:7100", true],
    ["[::1]:7100", true],
    [{ peer: "localhost:7100", http: "https://db.example.com" }, true],
  ])("is unset, so a member at %j can bootstrap: %s", async (address, bootstraps) => {
    const a = await site.start("a", { members: { a: address } });
    await site.run(500);
    expect(a.raft.clusterId !== undefined).toBe(bootstraps);
    expect(a.raft.explain().includes('"bootstrapUntil": "2027-01-15T10:00Z"')).toBe(!bootstraps);
  });

  test.each([
    [true, "http://localhost", false],
    [false, "https://db.example.com", false],
    [false, "http://localhost", true],
  ])(
    "is unset, so with a remote broker (%s), a member at %s can bootstrap: %s",
    async (isRemote, http, bootstraps) => {
      const transport = { ...memoryNetwork().transport("a"), isRemote };
      const a = await site.start("a", { members: { a: { http } }, transport });
      await site.run(500);
      expect(a.raft.clusterId !== undefined).toBe(bootstraps);
    },
  );

  test.each([
    [{}, true, false],
    [{ peer: "127.0.0.1:7100" }, true, false],
    [{ peer: "10.0.0.1:7100" }, false, false],
    [{}, false, true],
  ])(
    "is unset, so if a transport leaves out `isRemote`, %j (broker: %s) bootstraps: %s",
    async (address, usesBroker, bootstraps) => {
      const inner = memoryNetwork().transport("a");
      const discovery = { usesBroker, resolve: async () => [], identify: () => Promise.reject() };
      const transport = { ...inner, discovery };
      const a = await site.start("a", { members: { a: address }, transport });
      await site.run(500);
      expect(a.raft.clusterId !== undefined).toBe(bootstraps);
    },
  );

  test("prevents bootstrapping if it has passed on any one initial voter", async () => {
    const a = await site.start("a", { bootstrapUntil: "2027-01-01T00:00Z" });
    const others = await startEach("bc");
    await site.run(10_000);
    expectEmpty([a, ...others]);
  });

  test("doesn't stop a wiped member from rejoining after it has passed", async () => {
    const [a] = await site.bootstrap(2);
    await a.close();
    const wiped = await site.start("a", { bootstrapUntil: "2027-01-01T00:00Z" });
    await site.settle(wiped.ready());
    expect(votersOf(wiped)).toBe("abc");
    expect(wiped.events.map(({ type }) => type)).not.toContain("condition");
  });

  test.each(["2027-01-15", "2027-01-15T12:00", "2027-02-30T12:00Z", "2027-01-15T25:00Z", "", 5])(
    "%j is rejected",
    async (bootstrapUntil) => {
      await expect(
        site.start("a", { bootstrapUntil: bootstrapUntil as string }),
      ).rejects.toMatchObject({
        code: "QUORATE_OPTIONS_INVALID",
        message: expect.stringContaining("bootstrapUntil must be a date and time with a time zone"),
      });
    },
  );
});

describe("a first member that only lists itself", () => {
  async function grown(options: { bootstrapUntil?: string } = {}) {
    const a = await site.start("a", { members: listOf("a"), ...options });
    await site.settle(a.hit());
    const b = await site.start("b");
    await site.start("c");
    await site.settle(a.raft.changeMembership(additions("bc")));
    await site.run(5000);
    return { a, b };
  }

  test("blocks the promotion of other members and reports why", async () => {
    const { a, b } = await grown();
    expect(votersOf(a)).toBe("a");
    expect(a.events).toContainEqual(
      expect.objectContaining({ code: "QUORATE_MEMBERS_OUTDATED", peer: "a" }),
    );
    await site.settle(b.ready());
  });

  test.each([false, true])("rejects a manual promotion (force: %s)", async (force) => {
    const { a } = await grown();
    const change = a.raft.changeMembership([{ type: "promote", id: "b" }], { force });
    await expect(change).rejects.toMatchObject({
      code: "QUORATE_CHANGE_REJECTED",
      details: { reason: "listsTooFew", ids: ["a"] },
      hint: expect.stringContaining("the full member list"),
    });
  });

  test("lets the cluster grow once it restarts with the full member list", async () => {
    const { a } = await grown();
    const restarted = await site.restart(a);
    await site.run(3000);
    expect(votersOf(restarted)).toBe("abc");
    expect(warningsOf(restarted)).toEqual([]);
  });

  test("lets the cluster grow as soon as its bootstrapUntil has passed", async () => {
    const { a } = await grown({ bootstrapUntil: "2027-01-15T08:00:10Z" });
    expect(votersOf(a)).toBe("a");
    await site.run(6000);
    expect(votersOf(a)).toBe("abc");
  });
});

test("a restarted leader remembers that an offline member lists too few voters", async () => {
  const [a, b, c] = await site.bootstrap(1);
  const short = await site.restart(c, { members: listOf("c") });
  await site.run(1000);
  await closeAll([a, b, short]);
  await site.restart(a);
  await site.restart(b);
  await site.start("d", { members: listOf("abcd") });
  await site.run(2000);
  await site.settle(site.leader.raft.changeMembership(additions("d")));
  await site.run(3000);
  expect(votersOf(site.leader)).toBe("abc");
});

test("two wiped initial voters in a five-member cluster are both readmitted", async () => {
  const [a, b, c] = await site.bootstrap(1);
  const later = await startEach("de", { members: listOf("abcde") });
  await site.settle(site.leader.raft.changeMembership(additions("de")));
  for (const member of later) await site.settle(member.ready());
  await closeAll([a, b]);
  for (const wiped of await startEach("ab")) await site.settle(wiped.ready());
  expect(votersOf(c)).toBe("abcde");
});

test("a wiped member isn't ready until its vote counts again", async () => {
  const raft = { readmission: "manual" } as const;
  const [, , c] = await site.bootstrap(1, { raft });
  await c.close();
  const wiped = await site.start("c", { raft });
  await expect(site.settle(wiped.ready({ timeoutMs: 5000 }))).rejects.toMatchObject({
    code: "QUORATE_MEMBER_BEHIND",
  });
});

test("readmission never gives a majority to voters the initial voters don't list", async () => {
  const [a, b, c] = await site.bootstrap(1);
  const later = await startEach("de", { members: listOf("abcde") });
  await site.settle(site.leader.raft.changeMembership(additions("de")));
  for (const member of later) await site.settle(member.ready());
  await closeAll([a, b]);
  site.tamper = (message) =>
    message.type === "appendRequest" && "ab".includes(message.to) ? undefined : message;
  await startEach("ab");
  await site.run(5000);
  expect(votersOf(c)).toMatch(/^[ab]cde$/);
});

test("a rejected change names every member that would list too few voters", async () => {
  await site.bootstrap(1);
  const later = await startEach("de", { members: listOf("abcde") });
  await site.settle(site.leader.raft.changeMembership(additions("de")));
  for (const member of later) await site.settle(member.ready());
  await expect(
    site.leader.raft.changeMembership([{ type: "remove", id: "c" }]),
  ).rejects.toMatchObject({
    message: expect.stringMatching(/: a, b would .*majority of the voters/),
    hint: expect.stringContaining("in a single change"),
  });
});

test("a short member list from a duplicate process isn't held against the member", async () => {
  const [a] = await site.bootstrap(1);
  const second = await site.start("c", { members: { a: "a", c: "c2", x: "x", y: "y" } });
  await site.run(500);
  await second.close();
  await site.start("d", { members: listOf("abcd") });
  await site.settle(a.raft.changeMembership(additions("d")));
  await site.run(2000);
  expect(votersOf(a)).toBe("abcd");
});

test("a partial snapshot doesn't tie an empty store to a cluster that's gone", async () => {
  const disk = memoryDisk();
  const snapshots = { store: memorySnapshotStore(disk), retainEntries: 0 };
  const a = await site.start("a", { disk, snapshots });
  const [b, c] = [await site.start("b"), await site.start("c")];
  await site.settle(a.ready());
  await c.close();
  await site.settle(a.hit());
  await site.settle(a.raft.takeSnapshot());
  site.tamper = (message) => {
    if (message.type !== "snapshotRequest") return message;
    return message.offsetBytes === 0 ? { ...message, data: message.data.slice(0, 1) } : undefined;
  };
  const empty = await site.start("c");
  await site.run(2000);
  expect(empty.raft.currentStatus().incomingSnapshot).toBeDefined();
  await closeAll([a, b]);
  site.tamper = (message) => (message.from === "c" ? undefined : message);
  const first = await site.start("a", { members: listOf("a") });
  await site.settle(first.ready());
  site.tamper = (message) => message;
  await site.settle(first.raft.changeMembership([{ type: "addLearner", id: "c" }]));
  await site.run(70_000);
  expect(empty.raft.clusterId).toBe(first.raft.clusterId);
});
