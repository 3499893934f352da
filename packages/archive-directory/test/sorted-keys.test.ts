// A large folder is sorted in a few scans, each of which keeps only a part of its keys.
import { Readable } from "node:stream";
import { expect, test, vi } from "vitest";
import { sortedKeys } from "../src/sorted-keys.ts";

const keys = Array.from({ length: 11_000 }, (_, number) => String(number).padStart(5, "0"));

test.each([
  ["ascending", keys],
  ["descending", keys.toReversed()],
  ["mixed", keys.map((_, position) => keys[(position * 7919) % keys.length] ?? "")],
])("11,000 keys in %s order need two scans", async (_, unsorted) => {
  const scan = vi.fn<() => AsyncIterable<string>>(() => Readable.from(unsorted));

  const sorted = await Readable.from(sortedKeys(scan)).toArray();

  expect(sorted.join()).toBe(keys.join());
  expect(scan).toHaveBeenCalledTimes(2);
});
