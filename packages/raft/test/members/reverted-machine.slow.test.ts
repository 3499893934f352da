// Tests what happens when a VM is reverted to a memory snapshot. The process doesn't restart, so
// only its peers can detect the rollback.
//
// In these tests, an unplugged process represents the VM at the time of the snapshot, and a second
// process on a copy of its disk represents the VM after the snapshot.

import { afterEach, beforeEach, expect, test } from "vitest";
import { startMember } from "../support/member.ts";
import { closeAll, failureOf, Site } from "../support/site.ts";

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

/**
 * Has node a and the post-snapshot node b acknowledge 10 hits without node c, then partitions a and
 * reverts b.
 */
async function revert({ cSeesLaterLife }: { readonly cSeesLaterLife: boolean }) {
  const [a, b, c] = await site.bootstrap(0);
  if (!cSeesLaterLife) site.unplug("c");
  const later = await site.start("b", { disk: structuredClone(b.disk) });
  await site.run(1000);
  site.unplug("c");
  for (let count = 0; count < 10; count += 1) await site.settle(a.hit());
  await later.close();
  site.unplug("a");
  b.plugIn();
  c.plugIn();
  await site.run(5000);
  return { a, b, c };
}

test("a peer that has seen a later generation stops a reverted VM before it votes", async () => {
  const { a, b, c } = await revert({ cSeesLaterLife: true });
  expect(failureOf(b)).toMatchObject({ code: "QUORATE_STORE_OUTDATED", details: { peer: "c" } });
  expect(c.events).toContainEqual(
    expect.objectContaining({ type: "incident", code: "QUORATE_STORE_OUTDATED", peer: "b" }),
  );
  a.plugIn();
  expect(await site.hitsAt(c)).toBe(10);
});

test("a peer ignores a reverted VM's votes even if all announcements are lost", async () => {
  const [, b, c] = await site.bootstrap(0);
  const later = await site.start("b", { disk: structuredClone(b.disk) });
  await site.run(1000);
  await later.close();
  site.unplug("a");
  site.tamper = (message) => (message.type === "announcement" ? undefined : message);
  b.plugIn();
  await site.run(10_000);
  for (const { raft } of [b, c]) expect(raft.currentStatus().leaderId).toBeUndefined();
});

test("messages stamped with an earlier generation of the same run aren't admitted", async () => {
  const [a] = await site.bootstrap(0);
  const { stamp } = site.messages.findLast((each) => each.from === "b" && each.stamp) ?? {};
  await site.run(66_000);
  site.tamper = (message) => (message.from === "b" ? { ...message, stamp } : message);
  await site.run(3000);
  const peer = a.raft.currentStatus().peers.find(({ id }) => id === "b");
  expect(peer?.lastContactMs).toBeGreaterThan(2500);
});

test("an older copy detected too late reports possible data loss on every start", async () => {
  const { a, b } = await revert({ cSeesLaterLife: false });
  await site.restart(a);
  await site.run(5000);
  const loss = { code: "QUORATE_STORE_OUTDATED", details: { writesMayBeLost: true } };
  expect(failureOf(b)).toMatchObject(loss);
  await expect(site.restart(b)).rejects.toMatchObject(loss);
});

test("an older copy that's detected at startup doesn't report data loss", async () => {
  const [, b] = await site.bootstrap(1);
  const copy = structuredClone(b.disk);
  const later = await site.restart(b);
  await site.run(1000);
  await closeAll([later]);
  const restored = await site.start("b", { disk: copy });
  await site.run(1000);
  expect(failureOf(restored)).toMatchObject({ details: { writesMayBeLost: false } });
});

test("a reverted VM is still detected after it reaches the same generation count", async () => {
  const [, b] = await site.bootstrap(0);
  await b.close();
  // With identical disks and random numbers, both processes get the same run ID.
  const start = () => site.start("b", { disk: structuredClone(b.disk), random: () => 0.5 });
  const later = await start();
  await site.run(70_000);
  await later.close();
  const reverted = await start();
  site.unplug("b");
  await site.run(70_000);
  reverted.plugIn();
  await site.run(3000);
  expect(failureOf(reverted)).toMatchObject({ code: "QUORATE_STORE_OUTDATED" });
});

test("a peer that keeps restarting empty doesn't evict another peer's record", async () => {
  const [, b, c] = await site.bootstrap(0);
  const copy = structuredClone(b.disk);
  const later = await site.restart(b);
  await site.run(1000);
  await closeAll([later, c]);
  for (let start = 0; start < 70; start += 1) {
    const empty = await site.start("c");
    await site.run(20);
    await empty.close();
  }
  const restored = await site.start("b", { disk: copy });
  await site.run(1000);
  expect(failureOf(restored)).toMatchObject({ code: "QUORATE_STORE_OUTDATED" });
});

test.each(["was cut off", "was stopped"])(
  "a node that %s keeps the writes that the cluster lost, even across restarts",
  async (absence) => {
    const [a, b, c] = await site.bootstrap(0);
    const copy = structuredClone(b.disk);
    site.unplug("c");
    for (let count = 0; count < 10; count += 1) await site.settle(a.hit());
    await b.close();
    site.unplug("a");
    c.plugIn();
    await site.start("b", { disk: copy });
    await site.run(3000);
    const entries = structuredClone(a.disk.entries);
    a.plugIn();
    const returned = absence === "was stopped" ? await site.restart(a) : a;
    await site.run(3000);
    expect(failureOf(returned)).toMatchObject({ code: "QUORATE_WRITES_LOST" });
    await expect(site.restart(returned)).rejects.toMatchObject({ code: "QUORATE_WRITES_LOST" });
    expect(a.disk.entries).toEqual(entries);
  },
);
