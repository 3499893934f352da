// Tests that a node doesn't become leader, in any way, while its log is behind the archive.

import { memoryArchive, memoryDisk, memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import { expect, test } from "vitest";
import { recoverCluster, restoreCluster } from "../../src/index.ts";
import { addressOf, type Instance, reported } from "../support/fleet.ts";
import { codesOf, hasLed, Pair } from "../support/pair.ts";

/** Copies a node's disk while it runs alone, archives a later write, and stops both nodes. */
async function copyThatRanAlone() {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.crash([follower]);
  await pair.settle(leader.hit());
  const disk = structuredClone(leader.disk);
  await pair.archiveHit(leader);
  await pair.crash();
  return { pair, leader, disk };
}

/** Copies both disks of a healthy pair, archives a later write, and stops both nodes. */
async function copiesOfBoth() {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  const copyOf = ({ number, disk }: Instance) => ({ number, disk: structuredClone(disk) });
  const copies = [copyOf(leader), copyOf(follower)] as const;
  await pair.archiveHit(leader);
  await pair.crash();
  return { pair, leader, copies };
}

test("a copy that lists itself as the only voter waits, and explains the ways out", async () => {
  const { pair, leader, disk } = await copyThatRanAlone();
  const copy = await pair.restart(leader, { disk });
  await pair.run(6000);
  expect(hasLed(copy)).toBe(false);
  expect(codesOf(copy)).toEqual(["QUORATE_NO_LEADER/archiveAhead"]);
  expect(reported(copy).at(-1)).toMatch(/start the node.*restoreCluster.*loses.*clone.*empty/);
});

test("a copy also waits if the newer entries are in a later branch", async () => {
  const { pair, leader, disk } = await copyThatRanAlone();
  const { clusterId } = leader.raft;
  for (const [key, content] of new Map(pair.objects)) {
    if (!key.startsWith(`${clusterId}/`)) continue;
    pair.objects.delete(key);
    pair.objects.set(key.replace("/", "_second/"), content);
  }
  pair.objects.set(`branches/${clusterId}_second`, new Uint8Array(0));

  const copy = await pair.restart(leader, { disk });
  await pair.run(6000);

  expect(hasLed(copy)).toBe(false);
});

test("a copy waits for a slow bucket, and keeps waiting if the bucket then fails", async () => {
  const { pair, leader, disk } = await copyThatRanAlone();
  pair.before = () => pair.wait(4000);
  const copy = await pair.restart(leader, { disk });
  await pair.run(4500);
  pair.isBucketDown = true;
  await pair.run(2000);
  expect(hasLed(copy)).toBe(false);
});

test("later entries count even if the other listing fails first", async () => {
  const { pair, leader, disk } = await copyThatRanAlone();
  pair.before = ({ key }) =>
    key.endsWith("/snapshots/") ? Promise.reject(new Error("reset")) : pair.wait(1000);
  const copy = await pair.restart(leader, { disk });
  await pair.run(3000);
  expect(hasLed(copy)).toBe(false);
});

test("a later snapshot counts even if its entries aren't in the archive", async () => {
  const { pair, leader, disk } = await copyThatRanAlone();
  for (const [key, bytes] of new Map(pair.objects)) {
    pair.objects.delete(key);
    pair.objects.set(key.replace("/log/", "/snapshots/"), bytes);
  }
  const copy = await pair.restart(leader, { disk });
  await pair.run(3000);
  expect(hasLed(copy)).toBe(false);
});

const outages = [
  ["is down", () => Promise.reject(new Error("connection refused"))],
  ["hangs", () => new Promise<void>(() => {})],
] as const;

test.each(outages)("a copy that ran alone doesn't lead while the bucket %s", async (_, before) => {
  const { pair, leader, disk } = await copyThatRanAlone();
  const working = pair.before;
  pair.before = before;
  const copy = await pair.restart(leader, { disk });
  await pair.run(20_000);
  expect(reported(copy).join("\n")).toMatch(/can't list the archive.*without the `witness` option/);
  pair.before = working;
  await pair.run(10_000);
  expect(hasLed(copy)).toBe(false);
});

test.each(outages)("a node that ran alone outlasts a bucket that %s", async (_, before) => {
  const { pair, leader } = await copyThatRanAlone();
  const working = pair.before;
  pair.before = before;
  const restarted = await pair.restart(leader);
  await pair.run(8000);
  pair.before = working;
  await pair.run(7000);
  expect(hasLed(restarted)).toBe(true);
});

test.each(outages)("both nodes of a pair restart while the bucket %s", async (_, before) => {
  const pair = new Pair();
  const nodes = await pair.form();
  await pair.crash();
  pair.before = before;
  const restarted = [await pair.restart(nodes[0]), await pair.restart(nodes[1])];
  await pair.run(8000);
  expect(restarted.map(hasLed)).toContain(true);
});

test("without the witness option, a node doesn't wait for its archive", async () => {
  const { pair, leader, disk } = await copyThatRanAlone();
  const copy = await pair.restart(leader, { disk, witness: false });
  await pair.run(3000);
  expect(hasLed(copy)).toBe(true);
});

test("two old copies don't elect each other until they're given an empty archive", async () => {
  const { pair, copies } = await copiesOfBoth();
  const both = [await pair.restart(copies[0]), await pair.restart(copies[1])];
  await pair.run(6000);
  expect(both.map(hasLed)).toEqual([false, false]);
  expect(both.flatMap(codesOf)).toEqual(Array(2).fill("QUORATE_NO_LEADER/archiveAhead"));

  await pair.crash();
  const archive = memoryArchive();
  for (const node of both) await pair.restart(node, { archive });
  await pair.whole();
});

test("a node that's behind refuses a leadership transfer until it has caught up", async () => {
  const { pair, leader, copies } = await copiesOfBoth();
  const neededIndex = pair.archivedIndex + 2;
  pair.addSegment(`${leader.raft.clusterId}`, neededIndex);
  const unaware = await pair.restart(copies[0], { archive: memoryArchive() });
  const behind = await pair.restart(copies[1]);
  await pair.ready([unaware, behind]);
  await pair.run(100);
  expect(behind.raft.currentStatus().lastIndex).toBeLessThan(neededIndex);
  const transfer = () => pair.settle(unaware.raft.transferLeadership(behind.id));
  await expect(transfer()).rejects.toMatchObject({ code: "QUORATE_TRANSFER_ABORTED" });

  while (behind.raft.currentStatus().lastIndex < neededIndex) await pair.settle(unaware.hit());
  await transfer();
  expect(hasLed(behind)).toBe(true);
});

test("a node that missed writes can fail over once it has caught up", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.crash([follower]);
  await pair.archiveHit(leader);
  const returned = await pair.restart(follower);
  await pair.whole();
  await pair.crash([leader]);
  expect(await pair.settle(returned.hits())).toBe(1);
});

test.each(["recovery", "restore"])("a %s may start behind the old cluster", async (kind) => {
  const { pair, leader, disk: old } = await copyThatRanAlone();
  const storesOn = (disk: typeof old) => ({
    storage: memoryLogStorage(disk),
    snapshots: { store: memorySnapshotStore(disk) },
  });
  const disk = memoryDisk();
  const target = { into: storesOn(disk), id: leader.id, address: addressOf(1) };
  const at = pair.archivedIndex - 1;
  if (kind === "recovery") await recoverCluster({ ...target, from: storesOn(old) });
  else await restoreCluster({ ...target, from: memoryArchive(pair.objects), at });
  const node = await pair.start(1, { disk });
  expect(await pair.settle(node.hits())).toBe(1);
});
