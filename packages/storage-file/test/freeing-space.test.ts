// On a full disk, the log frees the space that it does not need, and calls that wait for space end
// when they cannot succeed.

import type { LogStorage } from "@quorate/contracts";
import { expect, test, vi } from "vitest";
import { inspectLogIn } from "../src/inspect.ts";
import { codeOfRejection, command, findOn, storageOn } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

/** More than half a segment. */
const large = (index: number) => command(index, 1, 40_000);
const segment = (id: number): string => `segment-000000000${id}.log`;

/** Entries 1 to 3 have a segment each. The disk has no space for a fourth one. */
async function fullLog(): Promise<{ disk: TestDisk; storage: LogStorage }> {
  const disk = new TestDisk();
  disk.capacityBytes = 220_000;
  const storage = storageOn(disk);
  await storage.load();
  for (const index of [1, 2, 3]) await storage.write({ entries: [large(index)] });
  return { disk, storage };
}

/**
 * Returns the disk after a crash during an early compaction to entry 3. Two segments are deleted,
 * and the log has no record of the compaction.
 */
async function compactedEarly(): Promise<TestDisk> {
  const { disk, storage } = await fullLog();
  disk.capacityBytes = 0;
  const calls = [
    storage.write({ entries: [large(4)] }),
    storage.compact({ index: 3, term: 1 }),
  ].map(codeOfRejection);
  await vi.waitUntil(() => !disk.fileNames.includes(segment(2)), 5000);
  await Promise.all([storage.close(), ...calls]);
  disk.restart({ losesPower: true });
  return disk;
}

test.each([
  { title: "an entry of the log", base: { index: 2, term: 1 }, entries: [large(3), large(4)] },
  { title: "a snapshot beyond the log", base: { index: 9, term: 1 }, entries: [] },
])(
  "a compaction to $title frees space for the write that waits before it",
  async ({ base, entries }) => {
    const { disk, storage } = await fullLog();
    await Promise.all([storage.write({ entries: [large(4)] }), storage.compact(base)]);
    await storage.close();
    expect(await findOn(disk)).toMatchObject({ base, entries });
  },
  5000,
);

test("a compaction does not wait for a later write of the same turn", async () => {
  const { disk, storage } = await fullLog();
  disk.capacityBytes = 0;
  const compacted = storage.compact({ index: 1, term: 1 });
  const waiting = codeOfRejection(storage.write({ entries: [large(4)] }));
  await compacted;
  await storage.close();
  expect(await waiting).toBe("QUORATE_STORAGE_FAILED");
}, 5000);

test("a log that has deleted segments ahead of its compaction is opened on a full disk", async () => {
  expect(await findOn(await compactedEarly())).toMatchObject({
    base: { index: 3, term: 1 },
    entries: [],
  });
});

test("an inspection of such a log reports the base that a start finds", async () => {
  const { report } = await inspectLogIn("/disk", (await compactedEarly()).fileSystem);
  expect(report).toMatchObject({
    base: { index: 3, term: 1 },
    last: { index: 3, term: 1 },
    corruption: undefined,
  });
});

test.each([0, 4096])(
  "corruption of the slot at offset %i of such a log is harmless",
  async (offset) => {
    const disk = await compactedEarly();
    disk.bytesOf("hard-state.bin").fill(0, offset, offset + 512);
    expect(await findOn(disk)).toMatchObject({ base: { index: 3, term: 1 }, entries: [] });
  },
);

test("a missing segment after the base of such a log is corruption", async () => {
  const { disk, storage } = await fullLog();
  disk.capacityBytes = 0;
  const calls = [
    storage.write({ entries: [large(4)] }),
    storage.compact({ index: 2, term: 1 }),
  ].map(codeOfRejection);
  await vi.waitUntil(() => !disk.fileNames.includes(segment(1)), 5000);
  await Promise.all([storage.close(), ...calls]);
  disk.replace(segment(2), undefined);
  expect(await codeOfRejection(findOn(disk))).toBe("QUORATE_LOG_CORRUPT");
});

test("segments that were created ahead of time and cannot be reused are deleted at the next start", async () => {
  const disk = new TestDisk();
  const storage = storageOn(disk);
  await storage.load();
  await storage.write({ entries: [command(1, 1)] });
  const first = disk.bytesOf(segment(1)).slice();
  for (const index of [2, 3, 4]) await storage.write({ entries: [large(index)] });
  await storage.close();
  disk.replace(segment(1), first);
  for (const id of [2, 3]) disk.bytesOf(segment(id)).fill(0, 4096);
  await findOn(disk);
  expect(disk.fileNames.filter((name) => name.endsWith(".log"))).toEqual([segment(1), segment(2)]);
});

test("the first metadata waits for space, and the store reports that", async () => {
  const disk = new TestDisk();
  const storage = storageOn(disk);
  await storage.load();
  disk.capacityBytes = 100_000;
  const noted = codeOfRejection(storage.writeMetadata("first"));
  await vi.waitUntil(() => storage.isDiskLow, 5000);
  await storage.write({ entries: [command(1, 1)] });
  expect(storage.isDiskLow).toBe(true);
  disk.capacityBytes = Infinity;
  expect(await noted).toBeUndefined();
  expect(storage.isDiskLow).toBe(false);
  await storage.close();
});

test("a write that waits for space is rejected when the store fails", async () => {
  const { disk, storage } = await fullLog();
  const waiting = codeOfRejection(storage.write({ entries: [large(4)] }));
  disk.bytesOf(segment(1)).fill(0, 5000, 6000);
  await codeOfRejection(storage.read({ firstIndex: 1, lastIndex: 1, maxBytes: 1 }));
  expect(await waiting).toBe("QUORATE_STORAGE_FAILED");
  await storage.close();
}, 5000);
