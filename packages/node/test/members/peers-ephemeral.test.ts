// Instances with `peers` and without disks.

import { expect, test } from "vitest";
import { idsOf, votersOf } from "../support/fleet.ts";
import { EPHEMERAL, fleet, useFleet } from "../support/fleet-setup.ts";
import { hit } from "../support/state-cluster.ts";

useFleet();

test("the survivor of two crashes founds a new cluster under a new id", async () => {
  const [one, two, three] = await fleet.form(EPHEMERAL);
  const oldId = one.id;
  await fleet.crash([two, three]);
  const others = await fleet.startEach([2, 3], EPHEMERAL);
  await fleet.ready([one, ...others]);
  expect(one.id).not.toBe(oldId);
  expect(votersOf(one)).toEqual(idsOf([one, ...others]));
});

test("an instance that meets the successor of its cluster joins it, and does not stop", async () => {
  const [one, two, three] = await fleet.form(EPHEMERAL);
  await fleet.crash([two, three]);
  fleet.publish([4, 5, 6]);
  fleet.partition([1], [4, 5, 6]);
  const four = await fleet.start(4, EPHEMERAL);
  await fleet.startEach([5, 6], EPHEMERAL);
  await fleet.settle(four.call.counters.add(hit, { timeoutMs: 10_000 }));

  fleet.network.heal();
  await fleet.ready([one]);

  expect(await fleet.settle(one.call.counters.add(hit))).toBe(2);
});
