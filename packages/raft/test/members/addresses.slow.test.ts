// Tests that members find each other through announcements, even when the addresses in their
// `members` options and logs are out of date, and that a clone can't take over a member's place.

import { afterEach, beforeEach, expect, test } from "vitest";
import { encodeAddress } from "../../src/index.ts";
import { startMember } from "../support/member.ts";
import { closeAll, failureOf, listOf, Site, votersOf, warningsOf } from "../support/site.ts";

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

const expired = "2027-01-01T00:00Z";

test("the log is updated when every member restarts at a new address", async () => {
  const members = await site.bootstrap(2);
  await closeAll(members);
  for (const member of members) await site.restart(member, { members: listOf("abc", "2") });
  await site.run(2000);
  expect(await site.hitsAt(site.leader)).toBe(2);
  const { records } = site.leader.raft.currentStatus().configuration;
  expect(records?.map(({ address }) => address ?? "").toSorted()).toEqual(
    ["a2", "b2", "c2"].map((peer) => encodeAddress({ peer })),
  );
});

test.each([0, 1, 2])("member %i can move by changing only its own list", async (position) => {
  const members = await site.bootstrap(2);
  const { id } = members[position] ?? members[0];
  const address = { peer: "elsewhere", http: "http://elsewhere" };
  const options = { members: { ...listOf("abc"), [id]: address } };
  const moved = await site.restart(members[position] ?? members[0], options);
  await site.run(5000);
  expect(await site.hitsAt(moved)).toBe(2);
  expect(site.leader.addresses.of(id)).toEqual(address);
});

test("two members that move together learn each other's address from the third", async () => {
  const [a, b, c] = await site.bootstrap(2);
  await closeAll([a, b]);
  const moved = await site.restart(a, { members: { ...listOf("abc"), a: "a2" } });
  await site.restart(b, { members: { ...listOf("abc"), b: "b2" } });
  await site.run(15_000);
  await c.close();
  expect(await site.hitsAt(moved)).toBe(2);
});

test("a member can return at a new address when only one of its old peers remains", async () => {
  const [a, b, c] = await site.bootstrap(2);
  await site.restart(a, { bootstrapUntil: expired });
  const stayed = await site.restart(b, { bootstrapUntil: expired });
  const away = await site.restart(c, { bootstrapUntil: expired });
  await site.run(2000);
  await away.close();
  await site.run(1000);
  for (const id of "de") {
    const added = await site.start(id, { members: listOf(`ab${id}`), bootstrapUntil: expired });
    await site.settle(
      site.leader.raft.changeMembership([{ type: "addLearner", id, promotes: true }]),
    );
    await site.settle(added.ready());
  }
  await site.settle(site.leader.raft.transferLeadership("d"));
  await site.run(100);
  await site.settle(site.leader.raft.changeMembership([{ type: "remove", id: "a" }]));
  site.unplug("a");
  const back = await site.restart(c, {
    members: { ...listOf("abc"), c: "c2" },
    bootstrapUntil: expired,
  });
  await site.run(10_000);
  expect(await site.hitsAt(back)).toBe(2);
  expect(votersOf(back)).toBe(votersOf(stayed));
});

test("an empty node that reuses a running node's ID doesn't take its place", async () => {
  const [a, b, c] = await site.bootstrap(2);
  const before = a.raft.currentStatus().configuration;
  const second = await site.start("c", { members: { ...listOf("abc"), c: "c2" } });
  await site.run(20_000);
  expect(a.raft.currentStatus().configuration).toEqual(before);
  expect(await site.hitsAt(c)).toBe(2);
  expect(warningsOf(b)).toEqual(["QUORATE_DUPLICATE_ID"]);
  await second.close();
  await site.run(6000);
  expect(warningsOf(b)).toEqual([]);
});

test("a clone started from an older copy is reported and doesn't replace the member", async () => {
  const [, b, c] = await site.bootstrap(2);
  const clone = structuredClone(c.disk);
  const original = await site.restart(c);
  await site.run(1000);
  await site.start("c", { disk: clone, members: { ...listOf("abc"), c: "c2" } });
  await site.run(20_000);
  expect(failureOf(original)).toBeUndefined();
  expect(await site.hitsAt(original)).toBe(2);
  expect(warningsOf(b)).toEqual(["QUORATE_DUPLICATE_ID"]);
});

test("a removed member doesn't disrupt a cluster without pre-vote or leader leases", async () => {
  const raft = { preVote: false, leaderLease: false };
  const [a, , c] = await site.bootstrap(1, { raft });
  site.unplug("c");
  await site.settle(a.raft.changeMembership([{ type: "remove", id: "c" }]));
  await site.run(2000);
  const { term } = a.raft.currentStatus();
  c.plugIn();
  await site.run(10_000);
  expect(a.raft.currentStatus()).toMatchObject({ role: "leader", term });
  expect(c.raft.currentStatus().isRemoved).toBe(true);
});

test("an idle cluster only sends announcements once a minute", async () => {
  await site.bootstrap(1);
  await site.run(2000);
  site.messages.length = 0;
  await site.run(55_000);
  expect(site.messages.filter(({ type }) => type === "announcement")).toEqual([]);
});

test.each(["", "null", '{"clusterId":5}', "[".repeat(10_000)])(
  "the malformed announcement %.20s is reported, and its sender's messages aren't admitted",
  async (text) => {
    const [a, , c] = await site.bootstrap(1);
    const data = new TextEncoder().encode(text);
    site.tamper = (message) =>
      message.type === "announcement" && message.from === "c" ? { ...message, data } : message;
    await site.restart(c);
    await site.run(3000);
    expect(a.events).toContainEqual(
      expect.objectContaining({ type: "garbageReceived", from: "c" }),
    );
    const peer = a.raft.currentStatus().peers.find(({ id }) => id === "c");
    expect(peer?.lastContactMs).toBeGreaterThan(2500);
  },
);

test("a fresh clone at another address doesn't turn the original into an older copy", async () => {
  const [, b, c] = await site.bootstrap(2);
  await site.start("c", { disk: structuredClone(c.disk), members: { ...listOf("abc"), c: "c2" } });
  await site.run(10_000);
  expect(failureOf(c)).toBeUndefined();
  expect(await site.hitsAt(c)).toBe(2);
  expect(warningsOf(b)).toEqual(["QUORATE_DUPLICATE_ID"]);
});

test("over a broker, fresh clones stop and the originals keep running", async () => {
  site.isBroker = true;
  const [a, b, c] = await site.bootstrap(2);
  const members = { a: "a", b: "b2", c: "c2" };
  const clones = await Promise.all(
    [b, c].map(({ id, disk }) => site.start(id, { disk: structuredClone(disk), members })),
  );
  await site.run(5000);
  const outdated = { code: "QUORATE_STORE_OUTDATED" };
  expect(clones.map(failureOf)).toMatchObject([outdated, outdated]);
  for (const member of [a, b, c]) expect(await site.hitsAt(member)).toBe(2);
});

test("a clone that ran alongside the original can't take its place later", async () => {
  const [, , c] = await site.bootstrap(2);
  const members = { ...listOf("abc"), c: "c2" };
  const clone = await site.start("c", { disk: structuredClone(c.disk), members });
  await site.run(2000);
  await c.close();
  await site.run(8000);
  expect(failureOf(clone)).toMatchObject({ code: "QUORATE_STORE_OUTDATED" });
  const restarted = await site.restart(c);
  await site.settle(restarted.ready());
});
