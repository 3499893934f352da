// Idempotency keys are kept for their window, and leave all members at the same batch.
import { expect, test } from "vitest";
import { type CachedKey, KeyCache } from "../../../src/calls/committed/key-cache.ts";
import { cachedResult } from "../../support/batch-parts.ts";

const MAX_EXPIRIES = 10_000;
const result = cachedResult(5);

function kept(key: string, keptUntilMs: number, windowMs = 10): CachedKey {
  return { key, result, windowMs, keptUntilMs, isReplaced: false };
}

function cacheOf(...keys: readonly CachedKey[]): KeyCache {
  const cache = new KeyCache();
  for (const key of keys) cache.add(key);
  return cache;
}

function keysOf(cache: KeyCache): readonly string[] {
  return cache.view().map(({ key }) => key);
}

test("a key is stored for half a window more, and its deletion is recorded", () => {
  const cache = cacheOf(kept("a", 10));
  cache.expire(15);
  expect([cache.get("a"), cache.completeSinceMs]).toEqual([result, 0]);
  cache.expire(16);
  expect([cache.get("a"), cache.completeSinceMs]).toEqual([undefined, 11]);
});

test("the deletion of an older key with a longer window does not hide a later one", () => {
  const cache = cacheOf(kept("long", 100, 100), kept("short", 120));
  cache.expire(151);
  expect(cache.completeSinceMs).toBe(121);
});

test("a key counts two bytes for each character, and its result", () => {
  expect(cacheOf(kept("abc", 10))).toMatchObject({ size: 1, sizeBytes: 411 });
});

test.each([
  [15, ["a", "b", "c"], 16],
  [16, ["b", "c"], 17],
  [17, ["c"], 18],
  [18, [], Infinity],
])("at %i ms the keys %j remain, and the next expires at %d", (elapsedMs, keys, nextExpiryMs) => {
  const cache = cacheOf(kept("a", 10), kept("b", 11), kept("c", 12));
  cache.expire(elapsedMs);
  expect(keysOf(cache)).toEqual(keys);
  expect(cache).toMatchObject({ size: keys.length, sizeBytes: 407 * keys.length, nextExpiryMs });
});

test("a key with a long window does not delay later keys with a short window", () => {
  const cache = cacheOf(kept("long", 100, 100), kept("short", 11));
  expect(cache.nextExpiryMs).toBe(17);
  cache.expire(17);
  expect(keysOf(cache)).toEqual(["long"]);
  expect(cache.nextExpiryMs).toBe(151);
});

test("keys are listed by the length of their window, and then by age", () => {
  const cache = cacheOf(kept("c", 20, 20), kept("d", 30, 30), kept("a", 10), kept("b", 11));
  expect(keysOf(cache)).toEqual(["a", "b", "c", "d"]);
});

test("a key that is used again counts once, and outlives its old record", () => {
  const cache = cacheOf(kept("a", 10), kept("a", 21));
  expect(cache.view()).toEqual([kept("a", 21)]);
  expect(cache).toMatchObject({ size: 1, sizeBytes: 407 });
  cache.expire(16);
  expect(cache.get("a")).toBe(result);
  expect(cache).toMatchObject({ size: 1, sizeBytes: 407 });
});

test("one batch deletes a limited number of keys, and replaced keys do not count", () => {
  const cache = cacheOf(kept("0", 5));
  for (let number = 0; number <= MAX_EXPIRIES; number += 1) cache.add(kept(String(number), 10));
  cache.expire(16);
  expect(cache.size).toBe(1);
  cache.expire(16);
  expect(cache.size).toBe(0);
});

test.each(["first", "second"])("a request's keys are all deleted when its %s expires", (oldest) => {
  const later = { ...result, note: { firstKey: "first" } };
  const keyOf = (key: string) => (key === oldest ? kept(key, 10) : kept(key, 1000, 1000));
  // A snapshot lists keys by their window, so the first one may come last.
  const cache = cacheOf(
    { ...keyOf("second"), result: later },
    { ...keyOf("third"), result: later },
    keyOf("first"),
    keyOf("other"),
  );
  cache.expire(16);
  expect([keysOf(cache), cache.size, cache.sizeBytes]).toEqual([["other"], 1, 415]);
});
