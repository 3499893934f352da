// The slots detect a lost vote that the log alone would miss, and a crash while writing a slot does
// no harm.

import { crc32 } from "node:zlib";
import { describe, expect, test } from "vitest";
import { SEGMENT_HEADER_BYTES } from "../src/log/format.ts";
import { hardStateFileName as slots } from "../src/log/hard-state-slots.ts";
import { inspectLogIn } from "../src/inspect.ts";
import { codeOfRejection, command, endOfBatches, findIn, findOn, storageOn } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

const segment = "segment-0000000001.log";
const pageBytes = 4096;
const vote = { term: 2, votedFor: "n2" };

/** Returns an unsealed log whose last write is an acknowledged vote. */
async function diskWithVote(): Promise<{
  readonly disk: TestDisk;
  readonly start: number;
  readonly end: number;
}> {
  const live = new TestDisk();
  const storage = storageOn(live);
  await storage.load();
  await storage.write({ hardState: { term: 1, votedFor: "n1" }, entries: [command(1, 1)] });
  const start = endOf(live);
  await storage.write({ hardState: vote, entries: [] });
  const disk = live.clone();
  await storage.close();
  return { disk, start, end: endOf(disk) };
}

function endOf(disk: TestDisk): number {
  return endOfBatches(disk.bytesOf(segment));
}

/** Counts the syncs of files from now on. */
function countSyncs(disk: TestDisk): Record<string, number> {
  const syncs: Record<string, number> = {};
  disk.onOperation = (operation, name) => {
    if (operation === "sync") syncs[name] = (syncs[name] ?? 0) + 1;
  };
  return syncs;
}

describe("a vote that was acknowledged", () => {
  test("is not mistaken for a torn write when its only record is corrupted, before any seal", async () => {
    const { disk, start, end } = await diskWithVote();
    for (let at = start; at < end; at += 1) {
      const rotten = disk.clone();
      const bytes = rotten.bytesOf(segment);
      bytes[at] = (bytes[at] ?? 0) ^ 1;
      const error: unknown = await findOn(rotten).catch((reason: unknown) => reason);
      expect(error, `byte ${at}`).toMatchObject({
        code: "QUORATE_LOG_CORRUPT",
        details: {
          file: `/disk/${segment}`,
          offset: start,
          expected: expect.stringContaining('a vote for "n2"'),
        },
      });
    }
  });

  test("is reported as lost when all of the last segment has become zeros", async () => {
    const { disk } = await diskWithVote();
    disk.bytesOf(segment).fill(0, SEGMENT_HEADER_BYTES);
    expect(await codeOfRejection(findOn(disk))).toBe("QUORATE_LOG_CORRUPT");
  });

  test("is reported as lost when all segments are gone", async () => {
    const { disk } = await diskWithVote();
    disk.replace(segment, undefined);
    expect(await codeOfRejection(findOn(disk))).toBe("QUORATE_LOG_CORRUPT");
  });

  test("is reported as lost when an older copy of the segments was put in their place", async () => {
    const older = new TestDisk();
    const storage = storageOn(older);
    await storage.load();
    await storage.write({ hardState: { term: 1, votedFor: "n1" }, entries: [command(1, 1)] });
    await storage.close();
    const disk = older.clone();
    const later = storageOn(disk);
    await later.load();
    await later.write({ hardState: vote, entries: [] });
    await later.close();
    disk.replace(segment, older.bytesOf(segment).slice());
    expect(await codeOfRejection(findOn(disk))).toBe("QUORATE_LOG_CORRUPT");
  });

  test("is in the report of a directory that lost it", async () => {
    const { disk, start } = await diskWithVote();
    disk.bytesOf(segment).fill(0, start);
    const { report } = await inspectLogIn("/disk", disk.fileSystem);
    expect(report.corruption).toMatchObject({ code: "QUORATE_LOG_CORRUPT", offset: start });
  });
});

describe("the slots", () => {
  test("are written alternately, and the log loads if either slot is torn or corrupted", async () => {
    for (const torn of [0, 1]) {
      const { disk } = await diskWithVote();
      disk.bytesOf(slots).fill(0xa5, torn * pageBytes, torn * pageBytes + 300);
      const storage = storageOn(disk);
      expect((await findIn(storage)).hardState).toEqual(vote);
      await storage.write({ hardState: { term: 3, votedFor: "n3" }, entries: [] });
      await storage.close();
      // The load has repaired the torn slot, so the other slot may now be destroyed.
      disk.bytesOf(slots).fill(0xa5, (1 - torn) * pageBytes, (1 - torn) * pageBytes + 300);
      expect((await findOn(disk)).hardState).toEqual({ term: 3, votedFor: "n3" });
    }
  });

  test.each([
    {
      title: "both corrupted",
      corrupt: (disk: TestDisk) => void disk.bytesOf(slots).fill(0xa5),
    },
    {
      title: "cut short",
      corrupt: (disk: TestDisk) => disk.replace(slots, disk.bytesOf(slots).slice(0, 5000)),
    },
    { title: "missing", corrupt: (disk: TestDisk) => disk.replace(slots, undefined) },
  ])("are rejected when they are $title", async ({ corrupt }) => {
    const { disk } = await diskWithVote();
    corrupt(disk);
    const error: unknown = await findOn(disk).catch((reason: unknown) => reason);
    expect(error).toMatchObject({
      code: "QUORATE_LOG_CORRUPT",
      details: { file: `/disk/${slots}` },
    });
  });

  test("of another log are rejected", async () => {
    const { disk } = await diskWithVote();
    const other = await diskWithVote();
    disk.replace(slots, other.disk.bytesOf(slots).slice());
    expect(await codeOfRejection(findOn(disk))).toBe("QUORATE_LOG_CORRUPT");
  });

  test("that are older than the log are brought up to date: a crash came between the two writes", async () => {
    const { disk } = await diskWithVote();
    const older = disk.bytesOf(slots).slice();
    const storage = storageOn(disk);
    await storage.load();
    await storage.write({ hardState: { term: 3, votedFor: "n3" }, entries: [] });
    const crashed = disk.clone();
    const newer = disk.bytesOf(slots).slice();
    await storage.close();
    crashed.replace(slots, older);
    expect((await findOn(crashed)).hardState).toEqual({ term: 3, votedFor: "n3" });
    expect(crashed.bytesOf(slots)).toEqual(newer);
  });

  test("of a later version are rejected as such", async () => {
    const { disk } = await diskWithVote();
    const view = new DataView(disk.bytesOf(slots).buffer);
    for (const at of [0, pageBytes]) {
      view.setUint32(at + 8, 2, true);
      view.setUint32(at + 584, crc32(disk.bytesOf(slots).subarray(at, at + 584)), true);
    }
    expect(await codeOfRejection(findOn(disk))).toBe("QUORATE_VERSION_MISMATCH/files");
  });

  test("cost a sync of their own when term or vote change, and none otherwise", async () => {
    const disk = new TestDisk();
    const storage = storageOn(disk);
    await storage.load();
    await storage.write({ hardState: { term: 1, votedFor: undefined }, entries: [command(1, 1)] });
    const syncs = countSyncs(disk);
    for (const index of [2, 3, 4]) await storage.write({ entries: [command(index, 1)] });
    await storage.write({ hardState: { term: 1, votedFor: undefined }, entries: [command(5, 1)] });
    expect(syncs).toEqual({ [segment]: 4 });
    await storage.write({ hardState: vote, entries: [] });
    expect(syncs).toEqual({ [segment]: 5, [slots]: 1 });
    await storage.close();
  });

  test("are written before the vote is acknowledged, and a failure to write them fails the store", async () => {
    const disk = new TestDisk();
    const storage = storageOn(disk);
    await storage.load();
    disk.onOperation = (operation, name) => {
      if (operation === "sync" && name === slots) {
        throw Object.assign(new Error("EIO"), { code: "EIO" });
      }
    };
    expect(await codeOfRejection(storage.write({ hardState: vote, entries: [] }))).toBe(
      "QUORATE_STORAGE_FAILED",
    );
    expect(await codeOfRejection(storage.write({ entries: [command(1, 2)] }))).toBe(
      "QUORATE_STORAGE_FAILED",
    );
    await storage.close();
  });
});
