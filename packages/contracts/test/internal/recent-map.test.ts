// Compares RecentMap with a `Map` after the same calls.

import assert from "node:assert/strict";
import { expect, test } from "vitest";
import { RecentMap } from "../../src/internal/index.ts";

type Value = { readonly of: number };

/** Yields pseudo-random numbers from 0 to 1, the same in every run. */
function* chances(seed: number): Generator<number> {
  for (let state = seed; ;) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    yield state / 2 ** 32;
  }
}

const sorted = (values: Iterable<Value>): readonly number[] =>
  [...values].map((value) => value.of).toSorted((a, b) => a - b);

test.each([1, 2, 3, 4])(
  "behaves like a Map, also with long-lived values and repeated numbers (seed %i)",
  (seed) => {
    const chance = chances(seed);
    const next = (below: number): number => Math.floor((chance.next().value ?? 0) * below);
    const recent = new RecentMap<Value>();
    const map = new Map<number, Value>();
    let highest = 2 ** 31 - 2000;
    for (let step = 0; step < 20_000; step += 1) {
      const isNew = next(2) === 0;
      if (isNew) highest += 1;
      // Most numbers are near the highest one, some are far below it.
      const number = isNew ? highest : highest - next(next(20) === 0 ? 3000 : 40);
      if (isNew || next(8) === 0) {
        const value = { of: step };
        recent.set(number, value);
        map.set(number, value);
      } else {
        recent.delete(number);
        map.delete(number);
      }
      // `expect` would take most of the time of this loop.
      assert.equal(recent.get(number), map.get(number));
      assert.equal(recent.size, map.size);
    }
    for (const [number, value] of map) expect(recent.get(number)).toBe(value);
    expect(map.size).toBeGreaterThan(50);
    expect(sorted(recent.values())).toEqual(sorted(map.values()));
    expect(new Map(recent.entries())).toEqual(map);
    recent.clear();
    expect([recent.size, recent.values(), recent.get(highest)]).toEqual([0, [], undefined]);
  },
);

test("keeps a value that is never removed while 100,000 others are added and removed", () => {
  const recent = new RecentMap<Value>();
  recent.set(0, { of: 0 });
  for (let number = 1; number < 100_000; number += 1) {
    recent.set(number, { of: number });
    if (number > 3) recent.delete(number - 3);
  }
  expect(recent.get(0)).toEqual({ of: 0 });
  expect(sorted(recent.values())).toEqual([0, 99_997, 99_998, 99_999]);
});

test("the key 0 is found after it was displaced and the map has grown", () => {
  const map = new RecentMap<object>();
  const value = {};
  map.set(0, value);
  map.set(16, {});
  for (let key = 1; key <= 8; key += 1) map.set(key, {});

  expect(map.get(0)).toBe(value);
});

function keysFrom(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, offset) => first + offset);
}

function mapOf(keys: readonly number[]): RecentMap<Value> {
  const map = new RecentMap<Value>();
  for (const key of keys) map.set(key, { of: key });
  return map;
}

test.each<{ name: string; kept: number[] }>([
  { name: "no value", kept: [] },
  { name: "the oldest value", kept: [0] },
  { name: "values that then share a slot", kept: [0, 32_768, 65_536] },
])("shrinks after a burst that leaves $name", ({ kept }) => {
  const keys = keysFrom(0, 100_000);
  const map = mapOf(keys);

  for (const key of keys.filter((each) => !kept.includes(each))) map.delete(key);

  expect(map.capacity).toBe(16_384);
  expect(map.size).toBe(kept.length);
  expect(kept.map((key) => map.get(key)?.of)).toEqual(kept);
  expect(sorted(map.values())).toEqual(kept);
});

test("shrinks when it is cleared", () => {
  const map = mapOf(keysFrom(0, 1000));

  map.clear();

  expect(map.capacity).toBe(16);
});

test.each([
  { pending: 0, batch: 8000 },
  { pending: 1, batch: 4096 },
  { pending: 16_000, batch: 1000 },
])("keeps its table under batches of $batch beside $pending old values", ({ pending, batch }) => {
  const map = mapOf(keysFrom(0, pending));
  const capacities = new Set<number>();

  for (let round = 0; round < 5; round += 1) {
    const keys = keysFrom(pending + round * batch, batch);
    for (const key of keys) map.set(key, { of: key });
    capacities.add(map.capacity);
    for (const key of keys) map.delete(key);
    capacities.add(map.capacity);
  }

  expect(capacities.size).toBe(1);
});
