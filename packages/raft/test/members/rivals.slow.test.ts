// Tests competing clusters, which have different cluster IDs but discover each other. At most one
// of them may serve requests.

import { expect, test } from "vitest";
import { type Instance, type InstanceOptions, reported, voterIdsOf } from "../support/fleet.ts";
import { ALONE, fleet, listing, useFleet } from "../support/fleet-setup.ts";

useFleet();

/** Runs a node as a single-node cluster, then restarts it on the same data with `peers` set. */
async function afterRunningAlone(number: number, options?: InstanceOptions): Promise<Instance> {
  const alone = await fleet.start(number, ALONE);
  await fleet.settle(alone.hit());
  await alone.close();
  return fleet.start(number, { ...options, disk: alone.disk });
}

/** Bootstraps a cluster on each side of a partition, then heals it so they find each other. */
async function twoClusters() {
  const first = await fleet.bootstrap();
  fleet.partition([1, 2, 3], [4, 5, 6]);
  fleet.publish([4, 5, 6]);
  const second = await fleet.startEach([4, 5, 6]);
  await fleet.ready(second);
  fleet.network.heal();
  fleet.publish([1, 2, 3, 4, 5, 6]);
  await fleet.run(5000);
  return { first, second };
}

test.each([
  ["DNS", {}],
  ["a list", listing(1, 2, 3)],
])(
  "standalone nodes that meet through %s don't serve until only one is left",
  async (_, options) => {
    fleet.publish([1, 2, 3]);
    const one = await afterRunningAlone(1, options);
    await fleet.ready([one]);
    const others = [await afterRunningAlone(2, options), await afterRunningAlone(3, options)];
    expect(await fleet.writing(others)).toEqual([]);
    expect(await fleet.writing([one])).toEqual([]);
    await expect(fleet.settle(one.ready({ timeoutMs: 1000 }))).rejects.toThrow(/another cluster/);
    expect(reported(one).join()).not.toContain("recover");

    await fleet.crash(others);
    await fleet.startEach([2, 3], options);
    await fleet.until(() => voterIdsOf(one).length === 3);
    expect(await fleet.settle(one.hits())).toBe(1);
  },
);

test("competing clusters don't resume serving when a partition separates them", async () => {
  fleet.publish([1, 2]);
  const both = [await afterRunningAlone(1), await afterRunningAlone(2)];
  await fleet.run(2000);
  fleet.partition([1], [2]);
  await fleet.run(12_000);
  expect(await fleet.writing(both)).toEqual([]);
});

test("two three-voter clusters stop serving until one of them is shut down", async () => {
  const { first, second } = await twoClusters();
  expect(await fleet.writing([...first, ...second])).toEqual([]);
  await fleet.settle(Promise.all(second.map((each) => each.close({ timeoutMs: 5000 }))));
  expect(await fleet.writing(first)).toEqual([1, 2, 3]);
});

test("stray sole voters can't serve or stop a larger cluster, however many there are", async () => {
  const members = await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4, 5, 6, 7]);
  const strays: Instance[] = [];
  for (const number of [4, 5, 6, 7]) strays.push(await afterRunningAlone(number));
  await fleet.run(5000);
  expect(await fleet.writing([...members, ...strays])).toEqual([1, 2, 3]);
});

test("a node that isn't in a sole voter's peers option can't stop it", async () => {
  const one = await afterRunningAlone(1, listing(1));
  const stray = await afterRunningAlone(2, listing(1, 2));
  await fleet.run(3000);
  expect(await fleet.writing([one, stray])).toEqual([1]);
});
