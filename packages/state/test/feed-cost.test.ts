// Counts the pages, bytes and event loop turns that change feeds use.

import { VirtualClock } from "@quorate/memory";
import { describe, expect, test } from "vitest";
import type { Change, ChangesOptions, Data } from "../src/index.ts";
import { ChangePages } from "../src/changes/change-pages.ts";
import { followChanges, type StartWatch } from "../src/changes/follow.ts";
import { changesPath, type PageRequest } from "../src/changes/page.ts";
import { Watches } from "../src/watches/watches.ts";
import { Member } from "./member.ts";
import { notes } from "./notes-state.ts";

const keysUnder = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${prefix}${10_000 + at}`);

/** Serves the feed of a member's table, and records the size of every page. */
function servedTable(feedBytes = 2 ** 24) {
  const member = new Member({ notes }, { limits: { feedBytes } });
  const pages = new ChangePages(member.engine);
  const pageSizes: number[] = [];
  const watch: StartWatch = async function* ({ input }) {
    const chunk = pages.read(input, { clusterId: "c1" });
    if (chunk === undefined) return;
    pageSizes.push(chunk.bytes.length);
    yield chunk;
  };
  return {
    pageSizes,
    read: (request: Partial<PageRequest>) =>
      pages.read({ table: "notes.notes", ...request }, { clusterId: "c1" }),
    set: (set: readonly string[], value: Data = 0) => member.call("notes.edit", { set, value }),
    /** The feed ends once it has caught up. */
    follow: (options: ChangesOptions = {}) => followChanges(watch, "notes.notes", options),
  };
}

async function collect(feed: AsyncIterable<Change<Data>>): Promise<Change<Data>[]> {
  const items: Change<Data>[] = [];
  for await (const item of feed) items.push(item);
  return items;
}

const keysIn = (items: readonly Change<Data>[]): string[] =>
  items.flatMap(({ writes }) => writes.map(({ key }) => key));

describe("a feed with a prefix", () => {
  test("copies a few keys from a large table in one page", async () => {
    const { set, follow, pageSizes } = servedTable();
    set([...keysUnder("a/", 5000), "m", "m/", "m/1", "m0", ...keysUnder("z/", 5000)]);
    expect(await collect(follow({ prefix: "m/" }))).toEqual([
      { cursor: expect.any(String), writes: ["m/", "m/1"].map((key) => ({ key, value: 0 })) },
    ]);
    expect(pageSizes).toHaveLength(1);
  });

  test("includes matching writes that are made during the copy", async () => {
    const { set, follow } = servedTable();
    const matching = keysUnder("m/", 5000);
    set([...matching, ...keysUnder("z/", 5000)]);
    const feed = follow({ prefix: "m/" });
    expect((await feed.next()).value).toMatchObject({ cursor: undefined });
    set(["a", "m/0", "z"]);
    const rest = await collect(feed);
    expect(keysIn(rest).filter((key) => !matching.includes(key))).toEqual(["m/0"]);
    expect(keysIn(rest).at(-1)).toBe(matching.at(-1));
    expect(rest.filter(({ cursor }) => cursor !== undefined)).toEqual([rest.at(-1)]);
  });

  test("skips the calls that only write other keys", async () => {
    const { set, follow, read } = servedTable();
    const [copy] = await collect(follow({ prefix: "m/" }));
    set(["a"]);
    expect(read({ prefix: "m/", cursor: copy?.cursor })).toBeUndefined();
    set(["m/1", "z"]);
    expect(await collect(follow({ prefix: "m/", after: copy?.cursor }))).toEqual([
      { cursor: expect.any(String), writes: [{ key: "m/1", value: 0 }] },
    ]);
  });

  test("gets a few cursors that keep it from expiring while its keys are quiet", async () => {
    const { set, follow } = servedTable(100_000);
    const items = await collect(follow({ prefix: "m/" }));
    for (let count = 0; count < 500; count += 1) {
      set(["a"], "x".repeat(975));
      items.push(...(await collect(follow({ prefix: "m/", after: items.at(-1)?.cursor }))));
    }
    expect(keysIn(items)).toEqual([]);
    expect(items.length).toBeLessThanOrEqual(41);
    await expect(collect(follow({ prefix: "m/", after: items[0]?.cursor }))).rejects.toMatchObject({
      code: "QUORATE_CURSOR_EXPIRED",
    });
  });

  test("gets a newer cursor if other keys were written long after its last change", async () => {
    const { set, follow } = servedTable(100_000);
    const [copy] = await collect(follow({ prefix: "m/" }));
    set(["m/1"]);
    set(["a"], "x".repeat(90_000));
    const items = await collect(follow({ prefix: "m/", after: copy?.cursor }));
    set(["a"], "y".repeat(90_000));
    await expect(collect(follow({ prefix: "m/", after: items.at(-1)?.cursor }))).resolves.toEqual([
      { cursor: expect.any(String), writes: [] },
    ]);
  });

  test.each(["", "a", "m", "z"])("can't resume its copy at the outside key %j", (nextKey) => {
    expect(() => servedTable().read({ prefix: "m/", nextKey })).toThrow("must start with `prefix`");
  });

  test("can't fetch another reader's page by its fingerprint", () => {
    const { set, read } = servedTable();
    set(["a/1"], "x".repeat(2_000_000));
    const rest = { page: read({ prefix: "a/" })?.page, offset: 100 };
    expect(read({ prefix: "a/", ...rest })).toMatchObject(rest);
    const emptyCopy = { page: "", offset: 0, isLast: true };
    expect(read({ prefix: "m/", ...rest })).toMatchObject(emptyCopy);
    expect(read({ table: "notes.other", prefix: "a/", ...rest })).toMatchObject(emptyCopy);
  });
});

test("a node doesn't send the values of keys outside the prefix", async () => {
  const { set, follow, pageSizes } = servedTable();
  set(["a", "z"], "x".repeat(10_000));
  const [copy] = await collect(follow({ prefix: "m/" }));
  set(["a", "z"], "y".repeat(300_000));
  await collect(follow({ prefix: "m/", after: copy?.cursor }));
  expect(pageSizes.map((size) => size < 100)).toEqual([true, true]);
});

test.each([7, "\ud800"])("the prefix %j is rejected", (prefix) => {
  expect(() => servedTable().follow({ prefix } as never)).toThrow(/prefix.*well-formed string/);
});

test("a reader that's 4 MB behind catches up in a few pages", async () => {
  const { set, follow, pageSizes } = servedTable();
  const [copy] = await collect(follow());
  for (const key of keysUnder("k/", 1000)) set([key], "x".repeat(4000));
  expect(await collect(follow({ after: copy?.cursor }))).toHaveLength(1000);
  expect(pageSizes.length).toBeLessThanOrEqual(10);
});

test("a copy of tiny records has parts of at most about 1,000 of them", async () => {
  const { set, follow } = servedTable();
  set(keysUnder("", 5000));
  const parts = await collect(follow());
  expect(Math.max(...parts.map(({ writes }) => writes.length))).toBeLessThanOrEqual(1024);
});

test("100 readers get their large pages quickly, but only one in each turn", async () => {
  const clock = new VirtualClock();
  const bytes = new Uint8Array(512 * 1024);
  const watches = new Watches({
    clock,
    query: () => ({ bytes }),
    lastApplied: () => 1,
    canRead: () => true,
  });
  const deliveryTimes: number[] = [];
  const watcher = { onResult: () => void deliveryTimes.push(clock.now()), onError: () => {} };
  for (let count = 0; count < 100; count += 1) {
    watches.add({ path: changesPath, input: {} }, { ...watcher });
  }
  await clock.run(300);
  expect(deliveryTimes).toHaveLength(100);
  // After its first step, the watch moves to another queue, which takes its turn at the same time.
  expect(new Set(deliveryTimes.slice(1)).size).toBe(99);
});
