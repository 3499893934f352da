// Instances that find each other through DNS change their secret while they write and compete for a
// lock. fleet.deep.test.ts puts them through the other kinds of deploy.

import { expect, test } from "vitest";
import { audit } from "../../src/deploys/fleet/audit.ts";
import { inOneHour, newSecret } from "../../src/deploys/fleet/fleet.ts";
import { emptyFleet } from "./empty-fleet.ts";

test("after a rotation, a node with the old secret can neither read nor change the cluster", async () => {
  const old = newSecret();
  const next = newSecret();
  const fleet = await emptyFleet();
  fleet.template = { ...fleet.template, secret: old };
  await fleet.add(3, { bootstrapUntil: inOneHour() });
  for (const secret of [[old, next], [next, old], [next]]) {
    fleet.template = { ...fleet.template, secret };
    await fleet.restartInTurn();
  }
  const members = fleet.running;
  const { leader, status } = await fleet.settle(3);

  const outsider = fleet.launch({ secret: old, voters: 1, bootstrapUntil: inOneHour() });
  await expect.poll(() => outsider.output).toMatch(/QUORATE_NOT_BOOTSTRAPPED.*secrets don't match/);
  for (const member of members) {
    await expect
      .poll(() => member.output.match(/QUORATE_TLS_FAILED\/secretMismatch/g))
      .toHaveLength(1);
  }
  expect(await outsider.call("status")).toMatchObject({ clusterId: undefined, isLeader: false });
  const { voters, learners, clusterId } = status;
  expect(await leader.call("status")).toMatchObject({ voters, learners, clusterId });
  await fleet.stop(outsider);

  expect(outsider.output).not.toMatch(new RegExp([clusterId, ...voters].join("|")));
  expect(outsider.output.match(/QUORATE_NOT_BOOTSTRAPPED/g)).toHaveLength(1);
  expect(fleet.describe()).not.toContain(old);
  expect(fleet.describe()).not.toContain(next);
  expect(await audit(fleet)).toEqual([]);
});
