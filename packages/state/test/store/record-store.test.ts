// The cases that random histories do not reach: limits, corruption, and the memory in use.

import { afterEach, expect, test, vi } from "vitest";
import { BlockPool, PAGE_BYTES, Pages } from "../../src/store/pages.ts";
import { RecordStore, recordChecksum } from "../../src/store/record-store.ts";

const snapshotCorrupt = expect.objectContaining({ code: "QUORATE_SNAPSHOT_CORRUPT" });

afterEach(() => {
  vi.restoreAllMocks();
});

test("the checksum of a record is part of the format", () => {
  expect(recordChecksum("t", "ké", Uint8Array.of(1, 2, 3, 4, 5), 1.5)).toMatchInlineSnapshot(`
    [
      -399461370,
      -314167420,
    ]
  `);
});

test("the checksum depends on every part of a record, and on the borders between them", () => {
  const checksums = [
    recordChecksum("a", "b", Uint8Array.of(1), undefined),
    recordChecksum("ab", "", Uint8Array.of(1), undefined),
    recordChecksum("c", "b", Uint8Array.of(1), undefined),
    recordChecksum("a", "c", Uint8Array.of(1), undefined),
    recordChecksum("a", "b", Uint8Array.of(2), undefined),
    recordChecksum("a", "b", Uint8Array.of(1, 0), undefined),
    recordChecksum("a", "b", Uint8Array.of(1), 0),
    recordChecksum("a", "b", Uint8Array.of(1), 1),
    recordChecksum("a", "b", new Uint8Array(20_000), undefined),
    recordChecksum("a", "b", new Uint8Array(20_000).with(10_000, 1), undefined),
    recordChecksum("a", "b", new Uint8Array(20_000).with(19_999, 1), undefined),
  ];
  expect(new Set(checksums.flat()).size).toBe(2 * checksums.length);
});

test("a key that is too long is rejected, and can still be searched for", () => {
  const table = new RecordStore().table("t");
  const longest = "€".repeat(4096);
  table.set(longest, Uint8Array.of(1), undefined);

  expect(() => table.set(`${longest}€`, Uint8Array.of(1), undefined)).toThrow("limit is 4096");
  expect(table.get(longest.repeat(2))).toBeUndefined();
  expect([...table.from(longest.repeat(2))]).toEqual([]);
});

test("a value of 32 MiB survives a snapshot", () => {
  const value = Buffer.alloc(32 * 1024 * 1024, "a period that divides no chunk.");
  const store = new RecordStore();
  store.table("t").set("k", value, 7);

  const copy = loaded([...store.snapshot()]);

  expect(value.equals(copy.table("t").get("k")?.value ?? new Uint8Array())).toBe(true);
});

test("a snapshot reports a record that was corrupted in memory", () => {
  const store = filled(new RecordStore(), { count: 3, valueBytes: 8 });
  store.table("t").get("1")?.value.fill(9);

  expect(() => [...store.snapshot()]).toThrow(
    expect.objectContaining({ code: "QUORATE_STATE_CORRUPT" }),
  );
});

test("loading reports a changed bit in any byte of a chunk", () => {
  const store = filled(new RecordStore(), { count: 2, valueBytes: 5 });
  store.table("u").set("é", Uint8Array.of(1), 12.5);
  const [chunk = new Uint8Array()] = store.snapshot();

  for (const offset of chunk.keys()) {
    const corrupted = chunk.map((byte, index) => (index === offset ? byte ^ 1 : byte));
    expect(() => loaded([corrupted]), `byte ${offset}`).toThrow(snapshotCorrupt);
  }
});

test("loading reports chunks that are cut, repeated or swapped", () => {
  const chunks = [...filled(new RecordStore(), { count: 200, valueBytes: 1000 }).snapshot()];

  expect(() => loaded(chunks.map((chunk) => chunk.subarray(0, -1)))).toThrow(snapshotCorrupt);
  expect(() => loaded([...chunks, ...chunks.slice(-1)])).toThrow(snapshotCorrupt);
  expect(() => loaded(chunks.toReversed())).toThrow(snapshotCorrupt);
});

test("the pages in use follow the content when records shrink, grow and disappear", () => {
  const pageBytes = watchPageBytes();
  const store = filled(new RecordStore(), { count: 5000, valueBytes: 500 });
  for (let index = 0; index < 5000; index++) {
    if (index % 50 !== 0) store.table("t").delete(String(index));
  }
  expect(pageBytes()).toBe(PAGE_BYTES);

  for (const valueBytes of [20_000, 1, 5000, 100]) {
    filled(store, { count: 300, valueBytes });
    expect(pageBytes()).toBeGreaterThanOrEqual(store.sizeBytes);
    expect(pageBytes()).toBeLessThan(store.sizeBytes + 3 * PAGE_BYTES);
  }
});

test("a snapshot saves each changed record once, and frees it when it is read", () => {
  const pageBytes = watchPageBytes();
  const shape = { count: 1000, valueBytes: 1000 };
  const store = filled(new RecordStore(), shape);
  const before = pageBytes();
  const snapshot = store.snapshot();

  for (let round = 0; round < 3; round++) filled(store, shape);
  expect(pageBytes()).toBe(2 * before);
  for (let chunk = 0; chunk < 10; chunk++) snapshot.next();
  filled(store, shape);
  expect(pageBytes()).toBeLessThan(1.5 * before);
});

test("a snapshot that is released before its first chunk makes no more copies", () => {
  const shape = { count: 100, valueBytes: 100 };
  const store = filled(new RecordStore(), shape);
  const snapshot = store.snapshot();
  const pageBytes = watchPageBytes();

  snapshot.return?.();
  filled(store, shape);

  expect(pageBytes()).toBe(0);
  expect(snapshot.next().done).toBe(true);
});

test("emptied blocks are given up, and are reused before new ones are made", () => {
  const pool = new BlockPool();
  const given = vi.spyOn(pool, "give");
  const pages = new Pages(pool);
  const all = Array.from({ length: 7 }, () => pages.allocate(64));
  const secondBlock = all[1]?.bytes;

  for (const page of all.slice(0, -1)) pages.free(page);

  expect(given).toHaveBeenCalledTimes(2);
  expect(pages.allocate(64).bytes === secondBlock).toBe(true);
});

function filled(store: RecordStore, shape: { count: number; valueBytes: number }): RecordStore {
  const value = new Uint8Array(shape.valueBytes);
  for (let index = 0; index < shape.count; index++) {
    store.table("t").set(String(index), value, undefined);
  }
  return store;
}

function loaded(chunks: readonly Uint8Array[]): RecordStore {
  const store = new RecordStore();
  for (const chunk of chunks) store.load(chunk);
  return store;
}

/** Returns a function that returns the bytes of the pages that were taken since, and not freed. */
function watchPageBytes(): () => number {
  const allocate = vi.spyOn(Pages.prototype, "allocate");
  const free = vi.spyOn(Pages.prototype, "free");
  return () => (allocate.mock.calls.length - free.mock.calls.length) * PAGE_BYTES;
}

test("equal keys of different tables stay apart in the cache of records", () => {
  const store = new RecordStore();
  const numbers = Array.from({ length: 2000 }, (_, number) => number);
  const valueOf = (number: number) => store.table(`t${number}`).get("key")?.value[0];
  for (const number of numbers) {
    store.table(`t${number}`).set("key", Uint8Array.of(number % 251), undefined);
    valueOf(number);
  }
  expect(numbers.map(valueOf)).toEqual(numbers.map((number) => number % 251));
});
