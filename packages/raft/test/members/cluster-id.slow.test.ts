// Tests clusters that share a name and node IDs, such as staging and production. Their log entries
// can match by index and term, so only the cluster ID keeps them apart.

import { memoryDisk, memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import { afterEach, beforeEach, expect, test } from "vitest";
import { healthOf, readClusterData, writeNewCluster } from "../../src/index.ts";
import { startMember } from "../support/member.ts";
import { closeAll, failureOf, listOf, type Process, Site, warningsOf } from "../support/site.ts";

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

/**
 * Bootstraps a staging cluster with 1 hit and stops it, then bootstraps a production cluster with
 * the same name and 20 hits.
 */
async function stagingAndProduction() {
  const staging = await site.bootstrap(1);
  await closeAll(staging);
  return { staging, production: await site.bootstrap(20) };
}

/** Recovers a stopped process's data onto a new disk, as the only member of a new cluster. */
async function recovered({ id: nodeId, disk: from }: Process) {
  const storesOn = (disk = from) => ({
    storage: memoryLogStorage(disk),
    snapshots: memorySnapshotStore(disk),
  });
  const disk = memoryDisk();
  const beginning = await readClusterData(storesOn(structuredClone(from)));
  const stores = storesOn(disk);
  await writeNewCluster(beginning, { cluster: "app", id: nodeId, commands: [] }, stores);
  await Promise.all([stores.storage.close(), stores.snapshots.close()]);
  return disk;
}

test("all members share a random cluster ID that survives restarts", async () => {
  const { staging, production } = await stagingAndProduction();
  const { clusterId } = production[0].raft;
  expect(clusterId).toMatch(/^[0-9a-f]{16}$/);
  expect(staging[0].raft.clusterId).not.toBe(clusterId);
  for (const member of production) {
    expect((await site.restart(member)).raft.currentStatus().clusterId).toBe(clusterId);
  }
});

test("a node doesn't report a cluster ID until it has data", async () => {
  await site.bootstrap(1);
  const d = await site.start("d", { members: listOf("abcd") });
  await site.run(2000);
  expect(d.raft.clusterId).toBeUndefined();
});

test("a member started on another cluster's disk stops, and no data is lost", async () => {
  const { staging, production } = await stagingAndProduction();
  const [a, b] = production;
  await a.close();
  const wrong = await site.start("a", { disk: staging[0].disk });
  await site.run(3000);
  expect(failureOf(wrong)).toMatchObject({
    code: "QUORATE_CLUSTER_MISMATCH",
    details: { clusterId: staging[0].raft.clusterId, otherClusterId: b.raft.clusterId },
  });
  expect(await site.hitsAt(b)).toBe(20);
  expect(healthOf(b).conditions).toContainEqual(
    expect.objectContaining({ code: "QUORATE_CLUSTER_MISMATCH", peer: "a" }),
  );
});

test("replacing another cluster's disk with an empty one clears the condition", async () => {
  const { staging, production } = await stagingAndProduction();
  const [a, b] = production;
  await a.close();
  const wrong = await site.start("a", { disk: staging[0].disk });
  await site.run(3000);
  await wrong.close();
  const empty = await site.start("a");
  await site.settle(empty.ready());
  await site.run(6000);
  expect(await site.hitsAt(empty)).toBe(20);
  expect(warningsOf(b)).toEqual([]);
});

test("a node on another cluster's disk can't form a majority with a real member", async () => {
  const { staging, production } = await stagingAndProduction();
  const [a, b, c] = production;
  await closeAll([a, c]);
  const wrong = await site.start("a", { disk: staging[0].disk });
  await site.run(10_000);
  for (const node of [wrong, b]) {
    expect(node.raft.currentStatus()).toMatchObject({ state: "running", leaderId: undefined });
    expect(node.raft.explain()).toContain("has data from cluster");
  }
});

test("a member started on a single-node cluster's disk stops instead of leading", async () => {
  const laptop = await site.start("a", { members: listOf("a") });
  await site.settle(laptop.hit());
  await laptop.close();
  const [a] = await site.bootstrap(20);
  await a.close();
  const wrong = await site.start("a", { disk: laptop.disk });
  await site.run(3000);
  expect(failureOf(wrong)).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" });
});

test("another cluster's nodes that connect by mistake can't stop or replace members", async () => {
  const staging = await site.bootstrap(1, { members: listOf("abc", "-staging") });
  await closeAll(staging);
  const production = await site.bootstrap(20);
  for (const { id, disk } of staging) {
    await site.start(id, { disk, members: { ...listOf("abc"), [id]: `${id}-staging` } });
  }
  await site.run(20_000);
  expect(production.map(failureOf)).toEqual([undefined, undefined, undefined]);
  for (const member of production) expect(await site.hitsAt(member)).toBe(20);
});

test("a peer RPC from another cluster's node isn't executed", async () => {
  const { staging, production } = await stagingAndProduction();
  const [a, b, c] = production;
  await closeAll([a, c]);
  const wrong = await site.start("a", { disk: staging[0].disk });
  await site.run(500);
  const call = wrong.raft.peerCalls.call(b.id, new Uint8Array(0), { timeoutMs: 2000 });
  await expect(site.settle(call)).rejects.toMatchObject({ code: "QUORATE_PROPOSAL_TIMEOUT" });
});

test("a recovered cluster gets a new ID, so the old members can't rejoin it", async () => {
  const [a, b, c] = await site.bootstrap(3);
  await closeAll([a, c]);
  const first = await site.start("a", { disk: await recovered(a) });
  await site.settle(first.hit());
  await site.run(3000);
  expect(first.raft.clusterId).not.toBe(b.raft.clusterId);
  expect(await site.hitsAt(first)).toBe(4);
  expect(b.raft.currentStatus().leaderId).toBeUndefined();
  expect(warningsOf(b)).toEqual(["QUORATE_CLUSTER_MISMATCH"]);
});

/**
 * Recovers a cluster with 3 hits while its old leader is still running. An empty node starts before
 * the old leader steps down and receives the old log, so two of the three nodes end up with the old
 * cluster ID.
 */
async function recoveredBesideOldLeader() {
  const old = await site.bootstrap(3);
  const oldLeader = site.leader;
  const [first = oldLeader, second = oldLeader] = old.filter((member) => member !== oldLeader);
  // The leader only readmits a member once the member's old store has been silent for a while.
  await second.close();
  await site.run(2000);
  await first.close();
  const emptied = await site.start(second.id);
  const initialVoter = await site.start(first.id, { disk: await recovered(first) });
  return { oldLeader, emptied, initialVoter };
}

test("an old leader that recruits an empty node stops recovery but can't commit", async () => {
  const { oldLeader, emptied, initialVoter } = await recoveredBesideOldLeader();
  const { commitIndex } = oldLeader.raft.currentStatus();
  await site.run(10_000);
  expect(failureOf(initialVoter)).toMatchObject({
    code: "QUORATE_CLUSTER_MISMATCH",
    hint: expect.stringContaining("stop all the other nodes"),
  });
  expect(emptied.raft.clusterId).toBe(oldLeader.raft.clusterId);
  for (const { raft } of [oldLeader, emptied]) {
    expect(raft.currentStatus()).toMatchObject({ leaderId: undefined, commitIndex });
  }
});

test("a recovered node that the old cluster stopped still has its writes on restart", async () => {
  const { oldLeader, emptied, initialVoter } = await recoveredBesideOldLeader();
  await site.settle(initialVoter.hit());
  await site.run(3000);
  expect(failureOf(initialVoter)).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" });
  await closeAll([oldLeader, emptied]);
  const restarted = await site.restart(initialVoter);
  for (const { id } of [oldLeader, emptied]) await site.start(id);
  await site.run(3000);
  expect(await site.hitsAt(restarted)).toBe(4);
});

test("an empty node waits while two clusters have leaders, then joins the survivor", async () => {
  const [a] = await site.bootstrap(3);
  const other = await site.start("e", { members: listOf("e") });
  await site.settle(other.ready());
  const d = await site.start("d", { members: listOf("abcde") });
  for (const { raft } of [a, other]) {
    await site.settle(raft.changeMembership([{ type: "addLearner", id: "d" }]));
  }
  await site.run(5000);
  expect(d.raft.clusterId).toBeUndefined();
  expect(d.raft.explain()).toContain("two clusters with this name");
  await other.close();
  await site.settle(d.ready());
  expect(d.raft.clusterId).toBe(a.raft.clusterId);
});

test("copies of the same empty directory bootstrap clusters with different IDs", async () => {
  const image = await site.start("a");
  await site.run(100);
  await image.close();
  const ids = new Set<string | undefined>();
  for (const disk of [structuredClone(image.disk), structuredClone(image.disk)]) {
    const clone = await site.start("a", { disk, members: listOf("a") });
    await site.settle(clone.ready());
    ids.add(clone.raft.clusterId);
    await clone.close();
  }
  expect(ids.size).toBe(2);
});
