// Instances without configured ids find each other through DNS, and survive every usual kind of
// deploy. Meanwhile, all instances write and compete for a lock. No test changes the membership
// itself.

import { expect, test } from "vitest";
import { audit } from "../../src/deploys/fleet/audit.ts";
import { type Fleet, inOneHour, nodeIdOf } from "../../src/deploys/fleet/fleet.ts";
import { emptyFleet } from "./empty-fleet.ts";

/** Only the first three instances may bootstrap a cluster. */
async function fleetOfThree(): Promise<Fleet> {
  const fleet = await emptyFleet();
  await fleet.add(3, { bootstrapUntil: inOneHour() });
  return fleet;
}

test("a cluster bootstraps, and survives a rolling deploy and a blue/green deploy", async () => {
  const fleet = await fleetOfThree();
  expect(await audit(fleet)).toEqual([]);

  await fleet.replaceInTurn();
  expect(await audit(fleet)).toEqual([]);

  const blue = fleet.running;
  await fleet.add(3);
  await fleet.stop(...blue);
  expect(await audit(fleet)).toEqual([]);
  await fleet.settle(3);
});

test("two leaders crash in turn and are replaced, while DNS still lists them", async () => {
  const fleet = await fleetOfThree();
  for (let crashes = 0; crashes < 2; crashes += 1) {
    const { leader } = await fleet.settle(3);
    await leader.kill();
    await fleet.add(1);
  }
  await fleet.settle(3);
  expect(await audit(fleet)).toEqual([]);
});

test("three voters grow to five, and shrink to three", async () => {
  const fleet = await fleetOfThree();
  fleet.template = { ...fleet.template, voters: 5 };
  await fleet.restartInTurn();
  await fleet.add(2);
  await fleet.settle(5);
  expect(await audit(fleet)).toEqual([]);

  fleet.template = { ...fleet.template, voters: 3 };
  await fleet.restartInTurn();
  const { status } = await fleet.settle(3);
  // The worst case: the platform stops a majority of the voters at once.
  const voters = fleet.running.filter((each) => status.voters.includes(nodeIdOf(each)));
  await fleet.stop(...voters.slice(0, 2));
  await fleet.settle(3);
  expect(await audit(fleet)).toEqual([]);
});

test("the data of a laptop grows into a cluster of three, which outlives it", async () => {
  const fleet = await emptyFleet();
  const laptop = fleet.launch({ peers: undefined, secret: undefined });
  expect(await audit(fleet)).toEqual([]);
  await fleet.stop(laptop);

  const first = fleet.launch({ data: laptop.settings.data });
  await fleet.add(2);
  await fleet.settle(3);
  await first.kill();
  expect(await audit(fleet)).toEqual([]);
});
