// Tests clones, which are processes that run on a copy of a data directory while the original is
// still running.

import { expect, test } from "vitest";
import { addressOf, type Instance, reported } from "../support/fleet.ts";
import { ALONE, fleet, listing, useFleet } from "../support/fleet-setup.ts";
import { failureOf } from "../support/site.ts";

useFleet();

const REJECTED = { code: "QUORATE_DUPLICATE_ID", hint: expect.stringContaining("aside") };

/** Copies both followers' disks, then commits a write so that the copies are out of date. */
async function copyFollowers(members: readonly Instance[]) {
  await fleet.run(500);
  const leader = members.find(({ raft }) => raft.currentStatus().role === "leader");
  const [one, other] = members.filter((member) => member !== leader);
  if (leader === undefined || one === undefined || other === undefined) {
    throw new Error("no leader");
  }
  const disks = [structuredClone(one.disk), structuredClone(other.disk)] as const;
  await fleet.settle(leader.hit());
  await fleet.run(100);
  return { leader, one, other, disks };
}

test("a clone of a peer is rejected on every start, and the peer keeps running", async () => {
  const options = listing(1, 2, 3);
  const { leader, one, other, disks } = await copyFollowers(await fleet.bootstrap(options));
  await other.close();
  const copy = await fleet.start(other.number, { ...options, disk: disks[0] });
  await fleet.run(5000);
  expect(await fleet.writing([leader, one])).toHaveLength(2);
  expect(failureOf(copy)).toMatchObject(REJECTED);
  await fleet.crash([copy, one]);
  await expect(fleet.start(other.number, { disk: disks[0] })).rejects.toMatchObject(REJECTED);
});

test("clones of both followers are rejected, and no write is lost", async () => {
  const members = await fleet.bootstrap();
  const { leader, disks } = await copyFollowers(members);
  fleet.publish([1, 2, 3, 4, 5]);
  const clones = await Promise.all(disks.map((disk, at) => fleet.start(4 + at, { disk })));
  expect(await fleet.writing(clones)).toEqual([]);
  expect(clones.map(failureOf)).toMatchObject([REJECTED, REJECTED]);
  expect(await fleet.settle(leader.hits())).toBe(1);
  expect(await fleet.writing(members)).toEqual([1, 2, 3]);
});

test("clones of named members can't serve, even if they only list each other", async () => {
  const named = (id: string, numbers: readonly number[]) => {
    const entries = numbers.map((number, at) => ["abc".charAt(at), addressOf(number)] as const);
    return { id, members: Object.fromEntries(entries), peers: undefined, voters: undefined };
  };
  const members = await Promise.all(
    ["a", "b", "c"].map((id, at) => fleet.start(1 + at, named(id, [1, 2, 3]))),
  );
  await fleet.ready(members);
  const clones = await Promise.all(
    members.map(({ id, disk }, at) =>
      fleet.start(4 + at, { ...named(id, [4, 5, 6]), disk: structuredClone(disk) }),
    ),
  );
  expect(await fleet.writing([...members, ...clones])).toEqual([1, 2, 3]);
});

test("clones started behind a partition stop serving once it heals and do no harm", async () => {
  const members = await fleet.bootstrap();
  const { disks } = await copyFollowers(members);
  fleet.publish([1, 2, 3, 4, 5]);
  fleet.partition([1, 2, 3], [4, 5]);
  const clones = await Promise.all(disks.map((disk, at) => fleet.start(4 + at, { disk })));
  await fleet.run(5000);
  fleet.network.heal();
  await fleet.run(5000);
  expect(await fleet.writing([...members, ...clones])).toEqual([1, 2, 3]);
});

test("a copy that fails while the original is down doesn't lock the original out", async () => {
  const { one, disks } = await copyFollowers(await fleet.bootstrap());
  await one.close();
  const copy = await fleet.start(one.number, { disk: disks[0] });
  await fleet.until(() => copy.hasStopped);
  const original = await fleet.start(one.number, { disk: one.disk });
  expect(await fleet.writing([original])).toHaveLength(1);
});

test("a clone of a sole voter is rejected, and the original keeps leading", async () => {
  fleet.publish([1]);
  const one = await fleet.start(1, { voters: 1 });
  await fleet.ready([one]);
  fleet.publish([1, 2]);
  const copy = await fleet.start(2, { voters: 1, disk: structuredClone(one.disk) });
  expect(await fleet.writing([one, copy])).toEqual([1]);
  expect(one.events.map(({ type }) => type)).not.toContain("steppedDown");
});

test("copies of a laptop's data directory don't serve until only one is left", async () => {
  const laptop = await fleet.start(9, ALONE);
  await fleet.ready([laptop]);
  await laptop.close();
  fleet.publish([1, 2]);
  const start = (number: number) => fleet.start(number, { disk: structuredClone(laptop.disk) });
  const [one, two] = await Promise.all([start(1), start(2)]);
  expect(await fleet.writing([one, two])).toEqual([]);
  expect(reported(one)).toEqual([expect.stringMatching(/^QUORATE_DUPLICATE_ID.*10.0.0.2:7100/)]);
  await two.close();
  await fleet.run(5000);
  expect(await fleet.writing([one])).toEqual([1]);
});

/**
 * Moves a cluster to new hosts, numbered from 4, and returns both the old and the new instances.
 */
async function moveCluster(voters: number) {
  const numbers = [1, 2, 3].slice(0, voters);
  fleet.publish(numbers);
  const old = await fleet.startEach(numbers, { voters });
  await fleet.ready(old);
  await fleet.run(500);
  await fleet.crash(old);
  fleet.publish([1, 2, 3, 4, 5, 6]);
  const moved = await Promise.all(
    old.map(({ number, disk }) => fleet.start(number + 3, { voters, disk: structuredClone(disk) })),
  );
  await fleet.ready(moved);
  return { old, moved };
}

test.each([
  { returning: 1, voters: 1 },
  { returning: 2, voters: 3 },
])("$returning of $voters old hosts can't serve after the cluster has moved", async (counts) => {
  const { returning, voters } = counts;
  const { old, moved } = await moveCluster(voters);
  const returned = await Promise.all(
    old.slice(0, returning).map(({ number, disk }) => fleet.start(number, { voters, disk })),
  );
  expect(await fleet.writing(returned)).toEqual([]);
  await fleet.crash(returned);
  await fleet.run(5000);
  expect(await fleet.writing(moved)).toHaveLength(voters);
});

test("a cluster that finds clones of all its voters stops serving until they're gone", async () => {
  const members = await fleet.bootstrap();
  await fleet.run(500);
  fleet.publish([1, 2, 3, 4, 5, 6]);
  fleet.partition([1, 2, 3], [4, 5, 6]);
  const clones = await Promise.all(
    members.map(({ number, disk }) => fleet.start(number + 3, { disk: structuredClone(disk) })),
  );
  await fleet.ready(clones);
  fleet.network.heal();
  await fleet.run(36_000);
  expect(await fleet.writing([...members, ...clones])).toEqual([]);
  await fleet.crash(clones.slice(0, 1));
  await fleet.run(5000);
  expect(await fleet.writing(clones)).toEqual([]);
  await fleet.crash(clones);
  await fleet.run(5000);
  expect(await fleet.writing(members)).toEqual([1, 2, 3]);
});
