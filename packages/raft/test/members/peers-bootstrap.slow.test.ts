// Tests when nodes that use the `peers` option bootstrap a cluster, and when they must refuse to.

import type { Message } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { describe, expect, test } from "vitest";
import { idsOf, type Instance, NAME, reported, voterIdsOf, YESTERDAY } from "../support/fleet.ts";
import { fleet, listing, useFleet } from "../support/fleet-setup.ts";

useFleet();

const LIST = listing(1, 2, 3);
const hasData = ({ raft }: Instance) => raft.clusterId !== undefined;

test("nodes with an address list bootstrap without delay", async () => {
  const instances = await fleet.bootstrap(LIST);
  expect(fleet.clock.now()).toBeLessThan(2000);
  expect(voterIdsOf(instances[0])).toEqual(idsOf(instances));
  expect(instances.flatMap(reported)).toEqual([]);
});

test("nodes that use DNS bootstrap after 5 s without reporting a condition", async () => {
  const instances = await fleet.bootstrap();
  expect(fleet.clock.now()).toBeGreaterThanOrEqual(5000);
  expect(fleet.clock.now()).toBeLessThan(7000);
  expect(instances.flatMap(reported)).toEqual([]);
});

test.each([
  ["a DNS name without bootstrapUntil", { bootstrapUntil: undefined }],
  ["a DNS name inside a list", { bootstrapUntil: undefined, peers: [NAME, NAME, NAME] }],
  ["an address list after bootstrapUntil", { ...LIST, bootstrapUntil: YESTERDAY }],
])("with %s, nodes don't bootstrap and say once which line to add", async (_, options) => {
  fleet.publish([1, 2, 3]);
  const instances = await fleet.startEach([1, 2, 3], options);
  await fleet.run(15_000);
  expect(fleet.clusterIds).toEqual([]);
  const line = expect.stringMatching(/missing volume.*"bootstrapUntil": "2027-01-15T10:00Z"/);
  expect(instances.map(reported)).toEqual([[line], [line], [line]]);
});

test("with an archive, the first start is quiet but losing every disk is reported", async () => {
  const options = { archive: memoryArchive(), archiveKey: "none" };
  const lost = await fleet.bootstrap(options);
  await fleet.run(2000);
  expect(lost.flatMap(reported)).toEqual([]);
  for (const instance of lost) await fleet.settle(instance.close());

  const empty = await fleet.startEach([1, 2, 3], options);
  await fleet.run(15_000);

  expect(empty.filter(hasData)).toEqual([]);
  const line = expect.stringMatching(/already contains a cluster.*restoreCluster/);
  expect(empty.map(reported)).toEqual([[line], [line], [line]]);
});

test("new nodes behind a partition don't bootstrap a second cluster", async () => {
  await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4, 5, 6]);
  fleet.partition([1, 2, 3], [4, 5, 6]);
  const four = await fleet.start(4);
  await fleet.startEach([5, 6]);
  await fleet.run(30_000);
  expect(fleet.clusterIds).toHaveLength(1);
  expect(reported(four)).toEqual([expect.stringContaining("responding at 10.0.0.1:7100")]);
  // A node that has no secret just closes the connection, which looks the same as a partition, so
  // the hint has to mention the secret too.
  expect(reported(four)).toEqual([expect.stringContaining("secret")]);
});

test("empty nodes don't bootstrap while any peer replies that it has data", async () => {
  const [one, ...lost] = await fleet.bootstrap();
  await fleet.crash(lost);
  await fleet.run(3000);
  fleet.publish([1, 4, 5, 6]);
  const four = await fleet.start(4);
  await fleet.startEach([5, 6]);
  await fleet.run(30_000);
  expect(fleet.clusterIds).toHaveLength(1);
  expect(reported(four)).toEqual([expect.stringContaining(`"${one.id}" has data from cluster`)]);
});

test("new nodes don't bootstrap a second cluster if DNS omits the first for 4 s", async () => {
  await fleet.bootstrap({ sees: () => [1, 2, 3] });
  fleet.publish([4, 5, 6]);
  await fleet.startEach([4, 5, 6]);
  await fleet.run(4000);
  fleet.publish([1, 2, 3, 4, 5, 6]);
  await fleet.run(10_000);
  expect(fleet.clusterIds).toHaveLength(1);
});

test("nodes don't bootstrap while the DNS results keep changing", async () => {
  const sees = () => (fleet.clock.now() % 6000 < 3000 ? [1, 2, 3] : [1, 2, 3, 4]);
  const one = await fleet.start(1, { sees });
  await fleet.startEach([2, 3, 4], { sees });
  await fleet.run(20_000);
  expect(fleet.clusterIds).toEqual([]);
  expect(reported(one)).toEqual([expect.stringContaining("must be stable for 5 s")]);
});

test("the leader reaches new nodes whose DNS results omit the cluster", async () => {
  await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4, 5, 6]);
  await fleet.ready(await fleet.startEach([4, 5, 6], { sees: () => [4, 5, 6] }));
  expect(fleet.clusterIds).toHaveLength(1);
});

test("an empty node tells its peers about a node with data that they can't see", async () => {
  const [one, ...lost] = await fleet.bootstrap();
  await fleet.crash(lost);
  await fleet.run(3000);
  await fleet.start(7, { sees: () => [1, 4, 7] });
  const four = await fleet.start(4, { sees: () => [4, 7] });
  await fleet.run(5000);
  expect(four.raft.explain()).toContain(`"${one.id}" has data from cluster`);
});

test.each([6, 7, 8])("%i nodes bootstrap one cluster from the three lowest IDs", async (count) => {
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  fleet.publish(numbers);
  const instances = await fleet.startEach(numbers);
  await fleet.until(() => instances.some(hasData));
  expect(instances.filter(hasData).map(voterIdsOf)).toContainEqual(idsOf(instances).slice(0, 3));
  await fleet.run(10_000);
  expect(fleet.clusterIds).toHaveLength(1);
});

test("nodes that disagree about the initial voters bootstrap at most one cluster", async () => {
  await fleet.startEach([1, 2, 3], { sees: () => [1, 2, 3] });
  await fleet.startEach([4, 5, 6], { sees: () => [4, 5, 6] });
  await fleet.start(7, { sees: () => [1, 2, 3, 4, 5, 6, 7] });
  await fleet.run(20_000);
  expect(fleet.clusterIds.length).toBeLessThanOrEqual(1);
  expect(fleet.instances.flatMap(reported).join()).toContain("as the initial voters, but peer");
});

test("nodes report a shortage of voters, and bootstrap once the last one starts", async () => {
  fleet.publish([1, 2]);
  const one = await fleet.start(1);
  await fleet.start(2);
  await fleet.run(10_000);
  expect(reported(one)).toEqual([expect.stringMatching(/`voters` is 3, but `peers` .* 2 nodes/)]);
  fleet.publish([1, 2, 3]);
  await fleet.start(3);
  await fleet.ready(fleet.instances);
});

describe("an interrupted bootstrap", () => {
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
  ])("an initial voter %s won't vote in another first election for 20 s", async (_, resume) => {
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

  test("the other initial voters bootstrap again if the winner never returns", async () => {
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

  test("a late initial voter joins the running cluster, not the abandoned winner", async () => {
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

test("a list of non-loopback addresses doesn't bootstrap without bootstrapUntil", async () => {
  await fleet.startEach([1, 2, 3], { ...listing(1, 2, 3), bootstrapUntil: undefined });
  await fleet.run(3000);
  expect(fleet.clusterIds).toEqual([]);
});

test("empty nodes that saw a peer with data don't bootstrap after it's replaced", async () => {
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
