// Instances with `peers` and without disks.

import { expect, test } from "vitest";
import { idsOf, type Instance, votersOf } from "../support/fleet.ts";
import { EPHEMERAL, fleet, useFleet } from "../support/fleet-setup.ts";
import { hit } from "../support/state-cluster.ts";

useFleet();

/** Waits until a node has lost its cluster, and starts an empty node in its place. */
async function restartWhenStopped(node: Instance, options = EPHEMERAL): Promise<Instance> {
  await fleet.until(() => node.signal.aborted);
  expect(node.signal.reason).toMatchObject({ code: "QUORATE_CLUSTER_CHANGED" });
  return fleet.start(node.number, options);
}

test("the survivor of two crashes stops, so that a new cluster bootstraps", async () => {
  const [one, two, three] = await fleet.bootstrap(EPHEMERAL);
  await fleet.crash([two, three]);
  await fleet.run(3000);
  const others = await fleet.startEach([2, 3], EPHEMERAL);
  const restarted = await restartWhenStopped(one);
  await fleet.ready([restarted, ...others]);
  expect(votersOf(restarted)).toEqual(idsOf([restarted, ...others]));
});

test("a node that meets the successor of its cluster joins it after a restart", async () => {
  const [one, two, three] = await fleet.bootstrap(EPHEMERAL);
  await fleet.crash([two, three]);
  fleet.publish([4, 5, 6]);
  fleet.partition([1], [4, 5, 6]);
  const four = await fleet.start(4, EPHEMERAL);
  await fleet.startEach([5, 6], EPHEMERAL);
  await fleet.settle(four.call.counters.add(hit, { timeoutMs: 10_000 }));

  fleet.network.heal();
  const restarted = await restartWhenStopped(one);
  await fleet.ready([restarted]);

  expect(await fleet.settle(restarted.call.counters.add(hit))).toBe(2);
});

test("a single voter that meets a larger cluster stops, and joins it after a restart", async () => {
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
  const restarted = await restartWhenStopped(one, { ...options, sees: () => [1, 2, 3] });

  expect(String(one.signal.reason)).toContain("in another cluster");
  expect(await fleet.settle(restarted.call.counters.add(hit))).toBe(2);
});
