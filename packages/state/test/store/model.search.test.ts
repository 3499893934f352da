// Compares the store with a plain map, under random writes and snapshots that are read meanwhile.

import assert from "node:assert/strict";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RecordStore, recordChecksum, recordSize } from "../../src/store/record-store.ts";

type Entry = { table: string; key: string; value: Uint8Array; deadlineMs: number | undefined };
type Reading = { source: Iterator<Uint8Array>; chunks: Uint8Array[]; expected: Entry[] };

const tableNames = ["", "a", "b", "é😀"];
const units = fc.constantFrom("a", "b", "\0", "é", "\uffff", "😀", "aaaa");
const keys = fc.oneof(
  { weight: 5, arbitrary: fc.nat(60).map(String) },
  { weight: 4, arbitrary: fc.string({ unit: units, maxLength: 3 }) },
  { weight: 1, arbitrary: fc.constantFrom("a", "€").map((last) => "€".repeat(4095) + last) },
);
const place = { table: fc.constantFrom(...tableNames), key: keys };
const content = {
  sizeBytes: fc.oneof(
    fc.integer({ min: 1, max: 40 }),
    fc.constantFrom(3000, 8183, 8184, 8185, 16_368, 70_000),
  ),
  deadlineMs: fc.option(fc.nat(5), { nil: undefined }),
};
const range = { ...place, first: fc.nat(60), count: fc.nat(30) };
const kind = <Kind extends string>(name: Kind) => fc.constant(name);
const step = fc.oneof(
  { weight: 5, arbitrary: fc.record({ kind: kind("set"), ...place, ...content }) },
  { weight: 2, arbitrary: fc.record({ kind: kind("fill"), ...range, ...content }) },
  { weight: 2, arbitrary: fc.record({ kind: kind("delete"), ...place }) },
  { weight: 2, arbitrary: fc.record({ kind: kind("clear"), ...range }) },
  { weight: 2, arbitrary: fc.record({ kind: kind("copy"), ...place, source: fc.nat() }) },
  { weight: 1, arbitrary: fc.record({ kind: kind("scan"), ...place }) },
  { weight: 1, arbitrary: fc.record({ kind: kind("snapshot") }) },
  { weight: 4, arbitrary: fc.record({ kind: kind("read"), reading: fc.nat() }) },
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

const noise = Uint8Array.from({ length: 80_000 }, (_, i) => Math.imul(i * i, 0x9e3779b1) >>> 24);

test("the store and its snapshots behave like a sorted map and its copies", async () => {
  const histories = fc.array(step, { maxLength: 120, size: "max" });
  const property = fc.property(histories, (steps) => {
    const pair = new StoreAndModel();
    for (const next of steps) pair.run(next);
    pair.finish();
  });
  await fc.assert(property, { numRuns: 60 });
}, 120_000);

class StoreAndModel {
  readonly #store = new RecordStore();
  readonly #model = new Map<string, Entry>();
  readonly #readings: Reading[] = [];
  #writes = 0;

  run(next: Step): void {
    switch (next.kind) {
      case "set":
        return this.#set({ ...next, value: this.#newValue(next.sizeBytes) });
      case "fill":
        for (const key of keysIn(next)) this.run({ ...next, kind: "set", key });
        return;
      case "delete":
        return this.#delete(next);
      case "clear":
        for (const key of keysIn(next)) this.#delete({ ...next, key });
        return;
      case "copy":
        return this.#copy(next);
      case "scan":
        return this.#scan(next);
      case "snapshot":
        this.#readings.push({
          source: this.#store.snapshot(),
          chunks: [],
          expected: this.#sorted(),
        });
        return;
      case "read": {
        const reading = this.#readings[next.reading % this.#readings.length];
        const result = reading?.source.next();
        if (result?.done === false) reading?.chunks.push(result.value);
      }
    }
  }

  finish(): void {
    expectContent(this.#store, this.#sorted());
    for (const { source, chunks, expected } of this.#readings) {
      chunks.push(...{ [Symbol.iterator]: () => source });
      const loaded = new RecordStore();
      for (const chunk of chunks) loaded.load(chunk);
      expectContent(loaded, expected);
      assert.ok(areEqual(chunks, [...loaded.snapshot()]));
    }
  }

  #newValue(sizeBytes: number): Uint8Array {
    this.#writes += 1;
    return noise.subarray(this.#writes, this.#writes + sizeBytes);
  }

  #set({ table, key, value, deadlineMs }: Entry, given = value): void {
    this.#store.table(table).set(key, given, deadlineMs);
    this.#model.set(`${table}/${key}`, { table, key, value, deadlineMs });
  }

  #delete({ table, key }: { table: string; key: string }): void {
    assert.equal(this.#store.table(table).delete(key), this.#model.delete(`${table}/${key}`));
    assert.equal(this.#store.table(table).get(key), undefined);
  }

  /** Writes a value that is a view of the store itself. */
  #copy({ table, key, source }: { table: string; key: string; source: number }): void {
    const entry = this.#sorted()[source % this.#model.size];
    if (entry === undefined) return;
    const view = this.#store.table(entry.table).get(entry.key)?.value;
    assert.ok(view);
    this.#set({ ...entry, table, key }, view);
  }

  #scan({ table, key }: { table: string; key: string }): void {
    const expected = this.#sorted().filter((entry) => entry.table === table && entry.key >= key);
    const found = [...this.#store.table(table).from(key)];
    assert.deepEqual(
      found.map((record) => record.key),
      expected.map((entry) => entry.key),
    );
  }

  #sorted(): Entry[] {
    const entries = [...this.#model.values()];
    return entries.toSorted((a, b) => compare(a.table, b.table) || compare(a.key, b.key));
  }
}

function expectContent(store: RecordStore, entries: readonly Entry[]): void {
  const expected = entries.map(({ table, key, value, deadlineMs }) => ({
    table,
    key,
    deadlineMs,
    sizeBytes: recordSize(key, value.length, deadlineMs !== undefined),
    checksum: recordChecksum(table, key, value, deadlineMs),
  }));
  const found = store.tables().flatMap((table) => {
    const records = [...table.from("")];
    expect(table.size).toBe(records.length);
    return records.map((record) => ({ table: table.name, ...record }));
  });
  expect(found.map((record) => ({ ...record, value: undefined }))).toEqual(expected);
  expect(areEqual(found.map(valueOf), entries.map(valueOf))).toBe(true);
  expect(store.size).toBe(entries.length);
  expect(store.sizeBytes).toBe(expected.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0));
  expect(store.checksum).toEqual([
    expected.reduce((sum, { checksum }) => (sum + checksum[0]) | 0, 0),
    expected.reduce((sum, { checksum }) => (sum + checksum[1]) | 0, 0),
  ]);
  const deadlines = entries
    .flatMap(({ table, key, deadlineMs }) =>
      deadlineMs === undefined ? [] : [{ table, key, deadlineMs }],
    )
    .toSorted((a, b) => a.deadlineMs - b.deadlineMs);
  expect([...store.byDeadline()]).toEqual(deadlines);
}

function keysIn({ first, count }: { first: number; count: number }): string[] {
  return Array.from({ length: count }, (_, index) => String(first + index));
}

function valueOf({ value }: { value: Uint8Array }): Uint8Array {
  return value;
}

/** `toEqual` is too slow for megabytes. */
function areEqual(some: readonly Uint8Array[], others: readonly Uint8Array[]): boolean {
  if (some.length !== others.length) return false;
  return some.every((bytes, i) => Buffer.compare(bytes, others[i] ?? new Uint8Array()) === 0);
}

function compare(one: string, other: string): number {
  return Number(one > other) - Number(one < other);
}
