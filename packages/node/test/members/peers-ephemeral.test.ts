// Instances with `peers` and without disks.

import { afterEach, beforeEach, expect, test } from "vitest";
import { Fleet, idsOf, type InstanceOptions, votersOf } from "../support/fleet.ts";
import { hit } from "../support/state-cluster.ts";

let fleet: Fleet;
beforeEach(() => void (fleet = new Fleet()));
afterEach(() => fleet.crash());

const withoutDisk = { storage: undefined, snapshots: undefined, formUntil: undefined };
const ephemeral = { ...withoutDisk, ephemeral: true } as unknown as InstanceOptions;

test("the survivor of two crashes founds a new cluster under a new id", async () => {
  const [one, two, three] = await fleet.form(ephemeral);
  const oldId = one.id;
  await fleet.crash([two, three]);
  const others = await fleet.startEach([2, 3], ephemeral);
  await fleet.ready([one, ...others]);
  expect(one.id).not.toBe(oldId);
  expect(votersOf(one)).toEqual(idsOf([one, ...others]));
});

test("an instance that meets the successor of its cluster joins it, and does not stop", async () => {
  const [one, two, three] = await fleet.form(ephemeral);
  await fleet.crash([two, three]);
  fleet.publish([4, 5, 6]);
  fleet.partition([1], [4, 5, 6]);
  const four = await fleet.start(4, ephemeral);
  await fleet.startEach([5, 6], ephemeral);
  await fleet.settle(four.call.counters.add(hit, { timeoutMs: 10_000 }));

  fleet.network.heal();
  await fleet.ready([one]);

  expect(await fleet.settle(one.call.counters.add(hit))).toBe(2);
});
