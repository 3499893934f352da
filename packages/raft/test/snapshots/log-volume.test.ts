// Tests `LogVolume`, which converts a size limit in bytes to a log index.
import { expect, test } from "vitest";
import { LogVolume } from "../../src/snapshots/growth.ts";

const KiB = 1024;

/** Creates 32 KiB entries with indexes from `first` to `last`, inclusive. */
function entries(first: number, last: number) {
  return Array.from({ length: last - first + 1 }, (_, at) => {
    const data = new Uint8Array(32 * KiB);
    return { index: first + at, term: 1, kind: "command", data } as const;
  });
}

function volumeOf(first: number, last: number): LogVolume {
  const volume = new LogVolume();
  volume.add(entries(first, last));
  return volume;
}

test("totalBytes is the total size of all entries", () => {
  expect(volumeOf(1, 10).totalBytes).toBe(320 * KiB);
});

test("reach() never exceeds the byte limit, and falls short by at most one mark", () => {
  const volume = volumeOf(1, 100);
  for (const asked of [64 * KiB, 100 * KiB, 320 * KiB, 1000 * KiB]) {
    const reachedBytes = (100 - volume.reach(100, asked)) * 32 * KiB;
    expect(reachedBytes).toBeLessThanOrEqual(asked);
    expect(reachedBytes).toBeGreaterThan(asked - 128 * KiB);
  }
});

test("new entries displace a proportional share of the entries from before startup", () => {
  const volume = new LogVolume({ afterIndex: 100, count: 400 });
  volume.add(entries(501, 510));
  expect(volume.reach(510, 64 * KiB)).toBeGreaterThan(501);
  expect(volume.reach(510, 4 * 320 * KiB)).toBe(200);
  expect(new LogVolume().reach(500, 1)).toBe(500);
});

test("reach() covers no entries if the limit is less than the gap between marks", () => {
  expect(volumeOf(1, 100).reach(100, 1)).toBe(100);
});

test("reach() from the middle of the log ignores later entries", () => {
  const reachedBytes = (50 - volumeOf(1, 100).reach(50, 320 * KiB)) * 32 * KiB;
  expect(reachedBytes).toBeGreaterThan(128 * KiB);
  expect(reachedBytes).toBeLessThanOrEqual(320 * KiB);
});

test("compaction discards the marks for the compacted entries", () => {
  const volume = volumeOf(1, 100);
  volume.forget(90);
  expect(volume.reach(100, 10 * 32 * KiB), "within what is known").toBe(0);
  expect(volume.reach(100, 128 * KiB)).toBeGreaterThan(90);
});
