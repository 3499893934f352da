// Tests failover in a two-node cluster when a node, its disk or the witness bucket fails.

import { memoryArchive } from "@quorate/memory";
import { expect, test } from "vitest";
import { healthOf } from "../../src/index.ts";
import { addressOf, reported } from "../support/fleet.ts";
import { codesOf, Pair, ticketOf } from "../support/pair.ts";

const members = { n1: addressOf(1), n2: addressOf(2) };
const placements = {
  peers: () => ({}),
  members: (number: number) => ({ peers: undefined, id: `n${number}`, members }),
};

test.each(["peers", "members"] as const)(
  "with %s, each node can fail in turn and return with or without its disk",
  async (placement) => {
    const pair = new Pair();
    const optionsOf = placements[placement];
    await pair.form(optionsOf);
    for (const fault of ["leader", "follower", "leader's disk", "follower's disk"]) {
      const [leader, follower] = await pair.whole();
      const [victim, survivor] = fault.startsWith("leader")
        ? [leader, follower]
        : [follower, leader];
      await pair.settle(victim.hit());
      await pair.crash([victim]);
      await pair.settle(survivor.hit({ timeoutMs: 1000 }));
      expect(codesOf(survivor)).toEqual(["QUORATE_ON_ONE_DISK"]);
      expect(reported(survivor).join()).toContain("only stored on one disk");
      expect(healthOf(survivor).tolerates).toBe(0);
      if (fault.endsWith("disk")) await pair.start(victim.number, optionsOf(victim.number));
      else await pair.restart(victim, optionsOf(victim.number));
      await pair.run(4000);
      expect(healthOf(survivor).tolerates).toBe(1);
    }
    const [, follower] = await pair.whole();
    expect(await pair.settle(follower.hits())).toBe(8);
    expect(pair.kinds).toEqual(["open", "process", "process", "process", "process"]);
  },
);

test("a healthy pair keeps serving reads and writes while the bucket hangs", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  pair.before = () => new Promise(() => {});
  await pair.settle(follower.hit({ timeoutMs: 0 }));
  await pair.until(() => healthOf(leader).tolerates === 0);
  expect(codesOf(leader)).toEqual(["QUORATE_WITNESS_UNUSABLE/unreachable"]);
  await pair.settle(follower.hit({ timeoutMs: 0 }));
  expect(await pair.settle(follower.hits())).toBe(2);
  pair.isBucketDown = false;
  await pair.whole();
  expect(codesOf(leader)).toEqual([]);
});

test("if a node fails while the bucket is down, the other takes over once it's back", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  pair.isBucketDown = true;
  await pair.crash([leader]);
  await pair.until(() => codesOf(follower).includes("QUORATE_NO_LEADER/witnessUnusable"));
  pair.isBucketDown = false;
  expect(await pair.writing([follower])).toHaveLength(1);
});

test("a node that returns while the bucket is down is promoted without a ticket", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.crash([follower]);
  await pair.settle(leader.hit());
  pair.isBucketDown = true;
  await pair.ready([await pair.restart(follower)]);
  expect(codesOf(leader)).toEqual(["QUORATE_WITNESS_UNUSABLE/unreachable"]);
  expect(ticketOf(leader)).toBeUndefined();
  pair.isBucketDown = false;
  await pair.whole();
});

test("a node in a crash loop never stops its partner, whenever it crashes", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  pair.before = () => pair.wait(20);
  await pair.crash([follower]);
  for (let lifeMs = 0; lifeMs < 1500; lifeMs += 70) {
    await pair.settle(leader.hit({ timeoutMs: 1000 }));
    const restarted = await pair.restart(follower);
    await pair.run(lifeMs);
    await pair.crash([restarted]);
  }
  await pair.restart(follower);
  await pair.whole();
  expect(pair.kinds.filter((kind) => kind !== "process")).toEqual(["open"]);
});

test("a node that's killed while giving up its vote doesn't stop its partner", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  pair.isLost = ({ type }) => type === "appendResponse";
  void follower.raft.leave("cluster");
  await pair.until(() => "outgoing" in leader.raft.currentStatus().configuration);
  await pair.crash([follower]);
  expect(await pair.writing([leader])).toHaveLength(1);
});

test("a node that missed writes waits for its partner", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.crash([follower]);
  await pair.settle(leader.hit());
  await pair.crash([leader]);
  const outdated = await pair.restart(follower);
  await pair.until(() => codesOf(outdated).includes("QUORATE_NO_LEADER/partnerRanAlone"));
  expect(reported(outdated).at(-1)).toContain("Either way, you'll lose");
  await pair.restart(leader);
  expect(await pair.settle(outdated.hits())).toBe(1);
});

test("after both nodes stop, either can continue alone, but only after 10 s", async () => {
  const pair = new Pair();
  const [, follower] = await pair.form();
  await pair.settle(follower.hit());
  await pair.crash();
  const restarted = await pair.restart(follower);
  await pair.run(9000);
  expect(codesOf(restarted)).toEqual(["QUORATE_NO_LEADER/witnessPending"]);
  expect(await pair.settle(restarted.hits())).toBe(1);
  await pair.run(4000);
  expect(codesOf(restarted)).toEqual(["QUORATE_ON_ONE_DISK"]);
});

test("an older copy doesn't claim the ticket if the archive has later entries", async () => {
  const pair = new Pair();
  const [, follower] = await pair.form();
  const disk = structuredClone(follower.disk);
  await pair.settle(follower.hit());
  await pair.run(2000);
  await pair.crash();
  const copy = await pair.restart(follower, { disk });
  await pair.run(12_000);
  expect(reported(copy).at(-1)).toContain("entries that this node doesn't have");
  expect(pair.kinds).toEqual(["open"]);
});

test("a node doesn't claim the ticket if its cluster was restored elsewhere", async () => {
  const pair = new Pair();
  const [leader] = await pair.form();
  const { clusterId } = leader.raft;
  await pair.crash();
  pair.objects.set(`descents/next-${clusterId}-2-${clusterId}-2-0`, new Uint8Array(0));
  pair.addSegment("next", 3);
  const old = await pair.restart(leader);
  await pair.run(12_000);
  expect(reported(old).at(-1)).toContain("replaced by a restored one");
});

test.each(["missing", "marked"])("the leader replaces a ticket that is %s", async (reason) => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  const ticket = ticketOf(leader);
  const mark = `witness/${leader.raft.clusterId}/${ticket}/process-ended.0`;
  if (reason === "missing") pair.objects.clear();
  else pair.objects.set(mark, new Uint8Array(0));
  await pair.until(() => ticketOf(leader) !== ticket);
  await pair.whole();
  expect(leader.events).toContainEqual(expect.objectContaining({ type: "condition", reason }));
  await pair.crash([leader]);
  await pair.settle(follower.hit({ timeoutMs: 1000 }));
});

test.each(["put", "list", "delete"])(
  "the leader reports when the follower's %s requests are denied",
  async (denied) => {
    const pair = new Pair();
    const [leader, follower] = await pair.form();
    pair.before = ({ number, action }) => {
      if (number === follower.number && action === denied) throw new Error("access denied");
    };
    await pair.until(() => healthOf(leader).tolerates === 0);
    expect(reported(leader).at(-1)).toMatch(`"${follower.id}" can't use the archive`);
    await pair.run(5000);
    // The ticket and the follower's probes from the first two checks remain, but no more are added.
    expect(pair.kinds.length).toBeLessThanOrEqual(5);
    const { kinds } = pair;
    await pair.run(5000);
    expect(pair.kinds).toEqual(kinds);
  },
);

test("a node that starts alone can't win the ticket in a copy of the bucket", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  const archive = { ...memoryArchive(new Map(pair.objects)), name: "copy" };
  await pair.crash([follower]);
  pair.partition([1], [2]);
  const moved = await pair.restart(follower, { archive });
  await pair.run(11_000);
  expect(await pair.writing([leader, moved])).toEqual([leader.number]);
});

test("a promotion waits out a brief bucket outage", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.crash([follower]);
  await pair.settle(leader.hit());
  pair.isBucketDown = true;
  const restarted = await pair.restart(follower);
  await pair.until(() => codesOf(leader).includes("QUORATE_WITNESS_UNUSABLE/unreachable"));
  pair.isBucketDown = false;
  await pair.ready([restarted]);
  expect(ticketOf(leader)).toBeDefined();
});
