// Tests when nodes that use the `peers` option bootstrap a cluster, and when they must refuse to.

import type { Message } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { describe, expect, test } from "vitest";
import { idsOf, type Instance, NAME, reported, voterIdsOf, YESTERDAY } from "../support/fleet.ts";
import { fleet, listing, useFleet } from "../support/fleet-setup.ts";

useFleet();

const LIST = listing(1, 2, 3);
const hasData = ({ raft }: Instance) => raft.clusterId !== undefined;

test("a list bootstraps a cluster at once, without bootstrapUntil", async () => {
  const instances = await fleet.bootstrap(LIST);
  expect(fleet.clock.now()).toBeLessThan(2000);
  expect(voterIdsOf(instances[0])).toEqual(idsOf(instances));
  expect(instances.flatMap(reported)).toEqual([]);
});

test("DNS bootstraps a cluster after 5 s, without a condition", async () => {
  const instances = await fleet.bootstrap();
  expect(fleet.clock.now()).toBeGreaterThanOrEqual(5000);
  expect(fleet.clock.now()).toBeLessThan(7000);
  expect(instances.flatMap(reported)).toEqual([]);
});

test.each([
  ["a DNS name without bootstrapUntil", { bootstrapUntil: undefined }],
  ["a DNS name inside a list", { bootstrapUntil: undefined, peers: [NAME, NAME, NAME] }],
  ["a list after bootstrapUntil", { ...LIST, bootstrapUntil: YESTERDAY }],
])("%s bootstraps no cluster, and says once which line to add", async (_, options) => {
  fleet.publish([1, 2, 3]);
  const instances = await fleet.startEach([1, 2, 3], options);
  await fleet.run(15_000);
  expect(fleet.clusterIds).toEqual([]);
  const line = expect.stringMatching(/missing volumes.*"bootstrapUntil": "2027-01-15T10:00Z"/);
  expect(instances.map(reported)).toEqual([[line], [line], [line]]);
});

test("with an archive, the first start is quiet, and a start without disks is not", async () => {
  const options = { archive: memoryArchive() };
  const lost = await fleet.bootstrap(options);
  await fleet.run(2000);
  expect(lost.flatMap(reported)).toEqual([]);
  for (const instance of lost) await fleet.settle(instance.close());

  const empty = await fleet.startEach([1, 2, 3], options);
  await fleet.run(15_000);

  expect(empty.filter(hasData)).toEqual([]);
  const line = expect.stringMatching(/already has a cluster.*quorate restore/);
  expect(empty.map(reported)).toEqual([[line], [line], [line]]);
});

test("new nodes behind a partition bootstrap no cluster", async () => {
  await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4, 5, 6]);
  fleet.partition([1, 2, 3], [4, 5, 6]);
  const four = await fleet.start(4);
  await fleet.startEach([5, 6]);
  await fleet.run(30_000);
  expect(fleet.clusterIds).toHaveLength(1);
  expect(reported(four)).toEqual([expect.stringContaining("no node responds at 10.0.0.1:7100")]);
  // A node that has no secret just closes the connection, which looks the same as a partition, so
  // the hint has to mention the secret too.
  expect(reported(four)).toEqual([expect.stringContaining("secret")]);
});

test("empty nodes bootstrap no cluster while one response has data", async () => {
  const [one, ...lost] = await fleet.bootstrap();
  await fleet.crash(lost);
  await fleet.run(3000);
  fleet.publish([1, 4, 5, 6]);
  const four = await fleet.start(4);
  await fleet.startEach([5, 6]);
  await fleet.run(30_000);
  expect(fleet.clusterIds).toHaveLength(1);
  expect(reported(four)).toEqual([expect.stringContaining(`${one.id} has the data of cluster`)]);
});

test("a DNS response that omits the cluster for 4 s bootstraps no second one", async () => {
  await fleet.bootstrap({ sees: () => [1, 2, 3] });
  fleet.publish([4, 5, 6]);
  await fleet.startEach([4, 5, 6]);
  await fleet.run(4000);
  fleet.publish([1, 2, 3, 4, 5, 6]);
  await fleet.run(10_000);
  expect(fleet.clusterIds).toHaveLength(1);
});

test("DNS responses that keep changing bootstrap no cluster", async () => {
  const sees = () => (fleet.clock.now() % 6000 < 3000 ? [1, 2, 3] : [1, 2, 3, 4]);
  const one = await fleet.start(1, { sees });
  await fleet.startEach([2, 3, 4], { sees });
  await fleet.run(20_000);
  expect(fleet.clusterIds).toEqual([]);
  expect(reported(one)).toEqual([expect.stringContaining("must stay the same for 5 s")]);
});

test("the leader reaches new nodes whose DNS responses omit the cluster", async () => {
  await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4, 5, 6]);
  await fleet.ready(await fleet.startEach([4, 5, 6], { sees: () => [4, 5, 6] }));
  expect(fleet.clusterIds).toHaveLength(1);
});

test("an empty node reports a node with data to those that do not see it", async () => {
  const [one, ...lost] = await fleet.bootstrap();
  await fleet.crash(lost);
  await fleet.run(3000);
  await fleet.start(7, { sees: () => [1, 4, 7] });
  const four = await fleet.start(4, { sees: () => [4, 7] });
  await fleet.run(5000);
  expect(four.raft.explain()).toContain(`${one.id} has the data of cluster`);
});

test.each([6, 7, 8])("%i nodes bootstrap one cluster of the three lowest ids", async (count) => {
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  fleet.publish(numbers);
  const instances = await fleet.startEach(numbers);
  await fleet.until(() => instances.some(hasData));
  expect(instances.filter(hasData).map(voterIdsOf)).toContainEqual(idsOf(instances).slice(0, 3));
  await fleet.run(10_000);
  expect(fleet.clusterIds).toHaveLength(1);
});

test("initial voters bootstrap no cluster while another node has chosen other initial voters", async () => {
  await fleet.startEach([1, 2, 3], { sees: () => [1, 2, 3] });
  await fleet.startEach([4, 5, 6], { sees: () => [4, 5, 6] });
  await fleet.start(7, { sees: () => [1, 2, 3, 4, 5, 6, 7] });
  await fleet.run(20_000);
  expect(fleet.clusterIds.length).toBeLessThanOrEqual(1);
  expect(fleet.instances.flatMap(reported).join()).toContain("has chosen the initial voters");
});

test("too few nodes report that, and bootstrap a cluster with the last one", async () => {
  fleet.publish([1, 2]);
  const one = await fleet.start(1);
  await fleet.start(2);
  await fleet.run(10_000);
  expect(reported(one)).toEqual([expect.stringMatching(/voters is 3, but .* only 2 nodes/)]);
  fleet.publish([1, 2, 3]);
  await fleet.start(3);
  await fleet.ready(fleet.instances);
});

describe("a first start that is interrupted", () => {
  /**
   * Lets one initial voter win the first election, but drops its messages so that the others never
   * find out.
   */
  async function winUnnoticed(): Promise<{ winner: Instance; others: Instance[] }> {
    fleet.publish([1, 2, 3]);
    const instances = await fleet.startEach([1, 2, 3]);
    const isFromWinner = ({ from }: Message) =>
      instances.some((each) => each.id === from && hasData(each));
    fleet.isLost = isFromWinner;
    await fleet.until(() => instances.some(hasData));
    const [winner] = instances.filter(hasData);
    if (winner === undefined) throw new Error("no winner");
    return { winner, others: instances.filter((each) => each !== winner) };
  }

  test.each([
    ["that keeps running", (voter: Instance) => Promise.resolve(voter)],
    [
      "that restarts",
      (voter: Instance) =>
        voter.close().then(() => fleet.start(voter.number, { disk: voter.disk })),
    ],
  ])("an initial voter %s votes in no second first election for 20 s", async (_, resume) => {
    const { others } = await winUnnoticed();
    const voters = await Promise.all(others.map(resume));
    fleet.publish([...voters.map(({ number }) => number), 4]);
    await fleet.start(4);
    await fleet.run(18_000);
    expect(fleet.clusterIds).toHaveLength(1);
    fleet.isLost = () => false;
    await fleet.ready(voters);
    expect(fleet.clusterIds).toHaveLength(1);
  });

  test("other initial voters bootstrap the cluster if the winner never returns", async () => {
    const { winner, others } = await winUnnoticed();
    fleet.isLost = ({ type }) => type !== "announcement";
    await fleet.run(2000);
    await fleet.crash([winner]);
    fleet.isLost = () => false;
    fleet.publish([...others.map(({ number }) => number), 4]);
    const four = await fleet.start(4);
    await fleet.ready([...others, four]);
    expect(voterIdsOf(four)).toEqual(idsOf([...others, four]));
  });

  test("a late initial voter joins the cluster that runs, and not the abandoned winner", async () => {
    const { winner, others } = await winUnnoticed();
    const [late, staying] = others as [Instance, Instance];
    await fleet.crash([late, winner]);
    fleet.isLost = () => false;
    fleet.publish([staying.number, 4, 5]);
    await fleet.ready([staying, ...(await fleet.startEach([4, 5]))]);
    await fleet.start(winner.number, { disk: winner.disk, sees: () => [late.number] });
    fleet.publish([1, 2, 3, 4, 5]);
    fleet.partition([winner.number], [staying.number, 4, 5]);
    const returned = await fleet.start(late.number, { disk: late.disk });
    await fleet.ready([returned]);
    expect(returned.raft.clusterId).toBe(staying.raft.clusterId);
  });

  test("an initial voter that crashes before the election is replaced", async () => {
    fleet.publish([1, 2, 3]);
    const one = await fleet.start(1);
    const others = await fleet.startEach([2, 3]);
    await fleet.run(4500);
    await fleet.crash([one]);
    await fleet.ready([...others, await fleet.start(1)]);
    expect(fleet.clusterIds).toHaveLength(1);
  });
});

test("a list beyond loopback bootstraps no cluster without bootstrapUntil", async () => {
  await fleet.startEach([1, 2, 3], { ...listing(1, 2, 3), bootstrapUntil: undefined });
  await fleet.run(3000);
  expect(fleet.clusterIds).toEqual([]);
});

test("empty nodes that have met data bootstrap no cluster when its holder is replaced", async () => {
  const [one, ...others] = await fleet.bootstrap();
  await fleet.crash(others);
  await fleet.run(3000);
  await fleet.startEach([2, 3]);
  await fleet.run(3000);
  await one.close();
  await fleet.start(1);
  await fleet.run(30_000);
  expect(fleet.clusterIds).toHaveLength(1);
});
