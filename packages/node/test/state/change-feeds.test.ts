// The change feed of a member.

import { memorySnapshotStore } from "@quorate/memory";
import { type Change, defineState } from "@quorate/state";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Cluster, counters, hit, members, type Node } from "../support/state-cluster.ts";

type Feed = AsyncIterableIterator<Change<number>>;

/** Its step writes only the table in which migrations store their progress. */
const release = defineState({ ...counters, migrations: { clean: { drop: "unused" } } });

let cluster: Cluster;
let leader: Node;
let follower: Node;

beforeEach(async () => {
  cluster = new Cluster();
  for (const id of members) {
    const snapshots = { store: memorySnapshotStore(), retainEntries: 0 };
    await cluster.start(id, release, { stateLimits: { feedBytes: 20_000 }, snapshots });
  }
  await cluster.settle(cluster.node("a").ready());
  leader = cluster.node(cluster.leader);
  follower = cluster.node(members.find((id) => id !== leader.id) ?? "");
  await add("hits");
});
afterEach(() => Promise.all([...cluster.nodes.values()].map((node) => node.close())));

const add = (...names: string[]) =>
  cluster.settle(Promise.all(names.map((name) => leader.call.counters.add({ name, by: 1 }))));
const next = async (feed: Feed): Promise<Change<number>> =>
  (await cluster.settle(feed.next())).value;
const feedAt = (node: Node, after?: string): Feed => node.changes.counters.counters({ after });
const names = (count: number) => Array.from({ length: count }, (_, at) => `counter ${at}`);
const cutOff = ({ id }: Node) => (cluster.isLost = ({ from, to }) => from === id || to === id);
const heal = () => (cluster.isLost = () => false);

test("a copy comes first, then an item for each call", async () => {
  const feed = feedAt(follower);
  expect(await next(feed)).toEqual({
    cursor: expect.any(String),
    writes: [{ key: "hits", value: 1 }],
  });
  await add("hits", "hits");
  expect((await next(feed)).writes).toEqual([{ key: "hits", value: 2 }]);
  expect((await next(feed)).writes).toEqual([{ key: "hits", value: 3 }]);
});

test("a copy in parts is the table of one moment, although writes continue", async () => {
  await add(...names(5000));
  const feed = feedAt(follower);
  const copy = new Map<string, number | undefined>();
  let parts = 0;
  for (let cursor: string | undefined; cursor === undefined; parts += 1) {
    await add("counter 0", "hits");
    const item = await next(feed);
    for (const { key, value } of item.writes) copy.set(key, value);
    ({ cursor } = item);
  }
  expect(parts).toBeGreaterThan(2);
  expect([copy.size, copy.get("counter 0"), copy.get("hits")]).toEqual([
    5001,
    parts + 1,
    parts + 1,
  ]);
});

test("a node that is behind a cursor waits, and continues after a snapshot", async () => {
  cutOff(follower);
  await add("hits");
  const { cursor } = await next(feedAt(leader));
  await add("hits");
  await cluster.settle(leader.takeSnapshot());
  const restore = vi.spyOn(follower.machine, "restore");
  const waiting = feedAt(follower, cursor).next();
  await cluster.clock.run(1000);
  heal();
  expect((await cluster.settle(waiting)).value.writes).toEqual([{ key: "hits", value: 3 }]);
  expect(restore).toHaveBeenCalledOnce();
});

test("a reader that is too slow gets an error, not a gap", async () => {
  const feed = feedAt(follower);
  await next(feed);
  await add(...names(2000));
  await expect(next(feed)).rejects.toMatchObject({ code: "QUORATE_CURSOR_EXPIRED" });
});

test.each([
  ["of another cluster", (cursor: string) => `x${cursor}`, "QUORATE_CURSOR_EXPIRED"],
  ["from the future", (cursor: string) => `${cursor}00`, "QUORATE_CURSOR_EXPIRED"],
  ["that is malformed", (cursor: string) => `${cursor}x`, "QUORATE_INPUT_INVALID"],
  ["that is empty", () => "", "QUORATE_INPUT_INVALID"],
])("a cursor %s is rejected", async (_name, spoil, code) => {
  const { cursor = "" } = await next(feedAt(leader));
  await expect(next(feedAt(follower, spoil(cursor)))).rejects.toMatchObject({ code });
});

test("a feed throws when its node is cut off", async () => {
  const feed = feedAt(follower);
  await next(feed);
  const waiting = feed.next();
  await cluster.clock.run(100);
  cutOff(follower);
  await expect(cluster.settle(waiting)).rejects.toMatchObject({ code: "QUORATE_STALE_TOO_OLD" });
});

test("a feed ends with its signal, and with its node", async () => {
  const { cursor: after } = await next(feedAt(leader));
  const stop = new AbortController();
  const aborted = leader.changes.counters.counters({ after, signal: stop.signal }).next();
  const closed = feedAt(follower, after).next();
  await cluster.clock.run(100);
  stop.abort();
  await follower.close();
  expect(await Promise.all([aborted, closed])).toMatchObject([{ done: true }, { done: true }]);
});

test("a reader with a prefix is only woken by its own keys, and isn't throttled", async () => {
  const feed = leader.changes.counters.counters({ prefix: "own/" });
  await next(feed);
  const waiting = feed.next();
  await cluster.clock.run(10);
  const reads = vi.spyOn(leader.machine.tables, "changesAfter");
  await add("hits", "own", "other/1");
  await cluster.clock.run(10);
  expect(reads).not.toHaveBeenCalled();
  await add("own/1");
  await cluster.clock.run(10);
  expect(reads).toHaveBeenCalledOnce();
  expect((await waiting).value.writes).toEqual([{ key: "own/1", value: 1 }]);
});

test("a waiting reader's cursor outlasts any amount of writes to other keys", async () => {
  const items: Change<number>[] = [];
  const reading = (async () => {
    for await (const item of follower.changes.counters.counters({ prefix: "own/" })) {
      if (item.writes.length > 0) return;
      items.push(item);
    }
  })();
  for (let round = 0; round < 40; round += 1) {
    await add(...names(50));
    await cluster.clock.run(100);
  }
  await add("own/1");
  await cluster.settle(reading);
  expect(items.length).toBeLessThan(30);
  const resumed = leader.changes.counters.counters({ prefix: "own/", after: items.at(-1)?.cursor });
  expect((await next(resumed)).writes).toEqual([{ key: "own/1", value: 1 }]);
});

test("waiting readers share one read of the feed, and other tables cause none", async () => {
  const { cursor } = await next(feedAt(leader));
  const waiting = Promise.all(Array.from({ length: 200 }, () => feedAt(leader, cursor).next()));
  await cluster.clock.run(100);
  const reads = vi.spyOn(leader.machine.tables, "changesAfter");
  await cluster.settle(leader.migrate());
  await cluster.clock.run(100);
  expect(reads).not.toHaveBeenCalled();
  await cluster.settle(leader.call.counters.add(hit));
  await cluster.settle(waiting);
  expect(reads).toHaveBeenCalledOnce();
});
