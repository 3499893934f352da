// Instances with `peers` and without disks.

import { expect, test } from "vitest";
import { idsOf, reported, votersOf } from "../support/fleet.ts";
import { EPHEMERAL, fleet, useFleet } from "../support/fleet-setup.ts";
import { hit } from "../support/state-cluster.ts";

useFleet();

test("the survivor of two crashes founds a new cluster under a new id", async () => {
  const [one, two, three] = await fleet.bootstrap(EPHEMERAL);
  const oldId = one.id;
  await fleet.crash([two, three]);
  const others = await fleet.startEach([2, 3], EPHEMERAL);
  await fleet.ready([one, ...others]);
  expect(one.id).not.toBe(oldId);
  expect(votersOf(one)).toEqual(idsOf([one, ...others]));
});

test("an instance that meets the successor of its cluster joins it, and does not stop", async () => {
  const [one, two, three] = await fleet.bootstrap(EPHEMERAL);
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

test("a single voter that meets a larger cluster drops its data, and joins it", async () => {
  const options = { ...EPHEMERAL, voters: 1 };
  let isSplit = true;
  fleet.partition([1], [2, 3]);
  const one = await fleet.start(1, { ...options, sees: () => (isSplit ? [1] : [1, 2, 3]) });
  const two = await fleet.start(2, { ...options, sees: () => (isSplit ? [2, 3] : [1, 2, 3]) });
  const three = await fleet.start(3, { ...options, sees: () => (isSplit ? [2, 3] : [1, 2, 3]) });
  await fleet.ready([one, two, three]);
  await fleet.settle(two.call.counters.add(hit));

  isSplit = false;
  fleet.network.heal();
  await fleet.until(() => one.signal.aborted || one.raft.clusterId === two.raft.clusterId);

  expect(one.signal.reason).toBeUndefined();
  expect(await fleet.settle(one.call.counters.add(hit))).toBe(2);
  expect(reported(one).filter((text) => text.startsWith("QUORATE_CLUSTER_CHANGED"))).toEqual([
    expect.stringContaining("in another cluster, so it drops the data"),
  ]);
});
