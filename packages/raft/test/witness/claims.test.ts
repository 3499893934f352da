// Tests how the nodes in a two-node cluster claim the ticket. At most one of them may win it.

import { expect, test } from "vitest";
import { Pair } from "../support/pair.ts";

test("the leader wins the ticket in a partition, and the follower rejoins afterwards", async () => {
  const pair = new Pair();
  const both = await pair.form();
  pair.partition([1], [2]);
  expect(await pair.writing(both)).toEqual([both[0].number]);
  expect(pair.kinds).toEqual(["process"]);
  pair.network.heal();
  await pair.whole();
});

test("only one node wins when both claim the ticket at the same time", async () => {
  const pair = new Pair();
  const both = await pair.form();
  const marked = new Set<number>();
  const tie = Promise.withResolvers<void>();
  pair.before = async ({ number, action, key }) => {
    if (action !== "put" || !key.startsWith("witness/")) return;
    if (marked.add(number).size === 2) tie.resolve();
    await tie.promise;
  };
  pair.partition([1], [2]);
  expect(await pair.writing(both)).toHaveLength(1);
});

test("neither node wins if the bucket has been emptied", async () => {
  const pair = new Pair();
  const both = await pair.form();
  pair.objects.clear();
  pair.partition([1], [2]);
  expect(await pair.writing(both)).toEqual([]);
});

test("a leader that can't receive doesn't leave a mark that blocks the follower", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  pair.isLost = ({ to }) => to === leader.id;
  pair.before = ({ number, action }) =>
    number === leader.number && action === "list" ? new Promise(() => {}) : undefined;
  await pair.run(1000);
  expect(await pair.writing([follower])).toHaveLength(1);
});

test("neither node wins if bucket listings omit new marks", async () => {
  const pair = new Pair();
  const both = await pair.form();
  pair.before = () => {
    for (const key of pair.objects.keys()) if (key.includes("/process-")) pair.objects.delete(key);
  };
  pair.partition([1], [2]);
  expect(await pair.writing(both)).toEqual([]);
});

test("a VM that may have been reverted to a memory snapshot waits before claiming", async () => {
  const pair = new Pair();
  await pair.form();
  pair.clock.moveWallTime(60_000);
  pair.partition([1], [2]);
  await pair.run(1000);
  expect(pair.kinds.filter((kind) => kind !== "probe")).toEqual(["open"]);
});
