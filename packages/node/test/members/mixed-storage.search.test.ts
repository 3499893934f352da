// Instances with the option `ephemeral` and instances with disks never share a cluster.

import { describe, expect, onTestFinished, test } from "vitest";
import { idsOf, reported, votersOf } from "../support/fleet.ts";
import { EPHEMERAL, fleet, useFleet } from "../support/fleet-setup.ts";
import { Site, warningsOf } from "../support/site.ts";
import { hit } from "../support/state-cluster.ts";

useFleet();

describe.each([
  { change: "from disks to ephemeral", before: {}, after: EPHEMERAL },
  { change: "from ephemeral to disks", before: EPHEMERAL, after: {} },
])("a change $change", ({ before, after }) => {
  test("stops a rolling deploy at its first node, and both sides say why", async () => {
    const old = await fleet.bootstrap(before);
    fleet.publish([1, 2, 3, 4]);
    const four = await fleet.start(4, after);

    await fleet.run(15_000);

    expect(four.raft.clusterId).toBeUndefined();
    expect(reported(four)).toEqual([
      expect.stringMatching(/NOT_BOOTSTRAPPED.*is ephemeral.*has a disk/),
    ]);
    expect(reported(old[0])).toEqual([expect.stringMatching(/^QUORATE_EPHEMERAL_MISMATCH/)]);
    expect(old[0].raft.currentStatus().configuration.learners).toEqual([]);
    expect(await fleet.settle(old[0].call.counters.add(hit))).toBe(1);
  });

  test("bootstraps a new cluster only after all old nodes have stopped", async () => {
    const old = await fleet.bootstrap(before);
    fleet.publish([1, 2, 3, 4, 5, 6]);
    const green = await fleet.startEach([4, 5, 6], after);
    await fleet.run(15_000);
    expect(green.flatMap(({ raft }) => raft.clusterId ?? [])).toEqual([]);

    await fleet.crash(old);
    fleet.publish([4, 5, 6]);
    await fleet.ready(green);

    expect(green.map(votersOf)).toContainEqual(idsOf(green));
    expect(fleet.clusterIds).toHaveLength(2);
  });

  test("lets a single voter continue beside a larger cluster of the other kind", async () => {
    let isSplit = true;
    const side = (own: number[]) => ({ voters: 1, sees: () => (isSplit ? own : [1, 2, 3]) });
    const one = await fleet.start(1, { ...before, ...side([1]) });
    const others = await fleet.startEach([2, 3], { ...after, ...side([2, 3]) });
    await fleet.ready([one, ...others]);
    await fleet.settle(one.call.counters.add(hit));

    isSplit = false;
    await fleet.run(60_000);

    expect(await fleet.settle(one.call.counters.add(hit))).toBe(2);
  });

  test("during the first start bootstraps no cluster", async () => {
    fleet.publish([1, 2, 3]);
    const one = await fleet.start(1, before);
    await fleet.startEach([2, 3], after);
    await fleet.run(15_000);
    expect(fleet.clusterIds).toEqual([]);
    expect(reported(one)).toEqual([expect.stringMatching(/is ephemeral.*has a disk/)]);
  });
});

test("the condition of the members ends when the node has stopped", async () => {
  const [one] = await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4]);
  const four = await fleet.start(4, EPHEMERAL);
  await fleet.until(() => one.raft.currentStatus().conditions.length > 0);
  await fleet.crash([four]);
  await fleet.run(6000);
  expect(one.raft.currentStatus().conditions).toEqual([]);
});

test("a named member that returns as an ephemeral one is not readmitted", async () => {
  const site = new Site();
  onTestFinished(() => site.close());
  const [a, , c] = await site.bootstrap(1);
  const returned = await site.restart(c, EPHEMERAL);
  await site.run(15_000);
  expect(returned.raft.clusterId).toBeUndefined();
  expect(warningsOf(a)).toEqual(["QUORATE_EPHEMERAL_MISMATCH"]);
});
