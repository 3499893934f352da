// Tests rolling restarts and membership changes in a two-node cluster with a witness.

import { expect, test } from "vitest";
import { ALONE, listing } from "../support/fleet-setup.ts";
import { type Instance, type InstanceOptions, voterIdsOf } from "../support/fleet.ts";
import { codesOf, Pair, ticketOf } from "../support/pair.ts";

/** Performs a rolling restart, checking that the others accept writes while each node is down. */
async function deploy(pair: Pair, instances: readonly Instance[], options?: InstanceOptions) {
  const restarted: Instance[] = [];
  for (const instance of instances) {
    await pair.settle(instance.close({ timeoutMs: 10_000 }));
    const others = pair.instances.filter(({ hasStopped }) => !hasStopped);
    expect(await pair.writing(others)).toHaveLength(others.length);
    restarted.push(await pair.restart(instance, options));
    await pair.ready(restarted);
  }
  return restarted;
}

test("a rolling restart doesn't claim the ticket, and works without the bucket", async () => {
  const pair = new Pair();
  const both = await deploy(pair, await pair.form());
  await pair.whole();
  await pair.until(() => !pair.kinds.includes("probe"));
  expect(pair.kinds).toEqual(["open"]);
  pair.isBucketDown = true;
  await deploy(pair, both);
});

test("one node becomes a pair in one restart, and serves before its partner joins", async () => {
  const pair = new Pair();
  const single = await pair.start(1, { ...ALONE, witness: false });
  await pair.settle(single.hit());
  await pair.crash();
  const first = await pair.restart(single);
  await pair.settle(first.hit());
  expect(codesOf(first)).toEqual(["QUORATE_ON_ONE_DISK"]);
  const second = await pair.start(2);
  await pair.whole();
  await pair.crash([first]);
  expect(await pair.settle(second.hits())).toBe(2);
});

test.each([
  [{ witness: false }, "leader"],
  [{ witness: false }, "follower"],
  [{ voters: 3 }, "leader"],
  [{ voters: 3 }, "follower"],
])(
  "a pair grows to three nodes and shrinks back when %j is deployed to the %s first",
  async (option, first) => {
    const pair = new Pair();
    const old = await pair.form();
    const ofThree = { ...listing(1, 2, 3), ...option };
    const third = await pair.start(3, ofThree);
    await pair.ready([third]);
    const both = await deploy(pair, first === "leader" ? old : old.toReversed(), ofThree);
    await pair.until(() => voterIdsOf(third).length === 3);
    expect(ticketOf(third)).toBeUndefined();
    expect([...both, third].flatMap(codesOf)).toEqual([]);

    await deploy(pair, both);
    await pair.settle(third.close({ timeoutMs: 10_000 }));
    const [leader, follower] = await pair.whole();
    expect(voterIdsOf(leader)).toHaveLength(2);
    await pair.crash([leader]);
    await pair.settle(follower.hit({ timeoutMs: 1000 }));
  },
);

test("a third node replaces a voter that fails", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  const third = await pair.start(3, listing(1, 2, 3));
  await pair.ready([third]);
  await deploy(pair, [follower, leader], listing(1, 2, 3));
  for (const _ of ["first", "second"]) await pair.crash([(await pair.whole())[0]]);
  const running = pair.instances.filter(({ hasStopped }) => !hasStopped);
  expect(await pair.writing(running)).toHaveLength(1);
});

test.each([0, 1])("the ticket is dropped if node %i disables the witness", async (which) => {
  const pair = new Pair();
  const old = await pair.form();
  await pair.crash();
  for (const [position, instance] of old.entries()) {
    await pair.restart(instance, { witness: position !== which, voters: 2 });
  }
  const both = await pair.rolesWhen((each) => codesOf(each).join().includes("WITNESS_UNUSABLE"));
  expect(both.map(ticketOf)).toEqual([undefined, undefined]);
});

test("the pair survives if a departing leader's replacement crashes immediately", async () => {
  const pair = new Pair();
  await pair.startEach([1, 2, 3], listing(1, 2, 3));
  await pair.ready(pair.instances);
  const [leader] = await pair.whole();
  const learners = pair.instances.filter(({ id }) => !voterIdsOf(leader).includes(id));
  pair.before = () => pair.wait(50);
  await pair.settle(leader.close({ timeoutMs: 10_000 }));
  await pair.crash(learners);
  expect(await pair.writing(pair.instances)).toHaveLength(1);
});

test("a node that has left the pair still reports that its partner ran alone", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.settle(follower.raft.leave("cluster"));
  await pair.until(() => follower.raft.currentStatus().isRemoved);
  await pair.crash([leader]);
  await pair.run(6000);
  expect(codesOf(follower)).toEqual(["QUORATE_NO_LEADER/partnerRanAlone"]);
});
