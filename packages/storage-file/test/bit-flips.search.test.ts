// Flips every bit of a store, one at a time. The store must name the corrupted file, or return the
// same data as before.

import { type Entry, fullCodeOf } from "@quorate/contracts";
import { byDepth } from "@quorate/repo/depth";
import { beforeAll, describe, expect, test } from "vitest";
import { command, commands, findOn, storageOn } from "./logs.ts";
import { findSnapshotOn, snapshotsOn, take } from "./snapshots.ts";
import { TestDisk } from "./test-disk.ts";

const segmentBytes = 8 * 1024;
const bitsPerByte = byDepth({ normal: 1, deep: 8 });
const identity = {
  clusterName: "c1",
  nodeId: "n1",
  incarnation: "i1",
};

/**
 * A store of more than 16 KiB: a compacted log with one used and one spare segment, a snapshot, and
 * an identity.
 */
let disk: TestDisk;

beforeAll(async () => {
  disk = new TestDisk();
  const log = storageOn(disk, { segmentBytes });
  const snapshots = snapshotsOn(disk);
  await log.load();
  await snapshots.load();
  await log.initialise(identity);
  await log.write({
    hardState: { term: 1, votedFor: "n1" },
    entries: commands({ firstIndex: 1, lastIndex: 20, term: 1, bytes: 90 }),
  });
  // The second segment begins.
  await log.write({ entries: [command(21, 1, 1700)] });
  await take(snapshots, { index: 20, sizeBytes: 700 });
  await log.compact({ index: 20, term: 1 });
  await log.write({
    hardState: { term: 2, votedFor: undefined },
    truncateFrom: 21,
    entries: [configuration(21, 2)],
  });
  await log.write({
    hardState: { term: 3, votedFor: "n2" },
    entries: [command(22, 3, 100), command(23, 3, 0)],
  });
  await log.close();
  await snapshots.close();
});

function configuration(index: number, term: number): Entry {
  return {
    index,
    term,
    kind: "configuration",
    data: new TextEncoder().encode('{"voters":["n1","n2"]}'),
  };
}

type Results = { readonly detected: ReadonlyMap<string, number>; readonly harmless: number };

/** Flips each bit of a file and loads the store each time. Fails if a load returns changed data. */
async function flipEveryBit(
  name: string,
  look: (copy: TestDisk) => Promise<unknown>,
  bits = bitsPerByte,
): Promise<Results> {
  const detected = new Map<string, number>();
  let harmless = 0;
  const original = JSON.stringify(await look(disk.clone()));
  const bytes = disk.bytesOf(name);
  for (let bit = 0; bit < bytes.length * 8; bit += 1) {
    const at = bit >>> 3;
    if ((bit + at) % 8 >= bits) continue;
    const flipped = bytes.slice();
    flipped[at] = (flipped[at] ?? 0) ^ (1 << (bit & 7));
    const copy = new TestDisk();
    for (const other of disk.fileNames) {
      copy.replace(other, other === name ? flipped : disk.bytesOf(other));
    }
    const result = await look(copy).then(JSON.stringify, codeOfCorruption);
    if (typeof result === "object") {
      detected.set(result.code, (detected.get(result.code) ?? 0) + 1);
    } else if (result === original) harmless += 1;
    else {
      throw new Error(
        `bit ${bit & 7} of byte ${at} of ${name} changes what is found:\n${result}\n${original}`,
      );
    }
  }
  return { detected, harmless };
}

/** Returns the code of an error that names the file and a remedy. Rethrows any other error. */
function codeOfCorruption(error: unknown): { readonly code: string } {
  if (
    error instanceof Error &&
    "code" in error &&
    "hint" in error &&
    /\/disk\/\S+/.test(error.message)
  ) {
    return { code: fullCodeOf(error) };
  }
  throw error;
}

describe("a flipped bit is detected or harmless", () => {
  test("the store has 16 KiB and more, and its first segment is gone", () => {
    const sizes = disk.fileNames.map((name) => disk.bytesOf(name).length);
    const total = sizes.reduce((sum, size) => sum + size, 0);
    expect([...disk.fileNames].toSorted()).toEqual([
      "hard-state.bin",
      "raft-log.file",
      "segment-0000000002.log",
      "segment-0000000003.log",
      "snapshot-0000000000000020.bin",
    ]);
    expect(total).toBeGreaterThan(16 * 1024);
  });

  test("wherever it is in the log", async () => {
    const { detected, harmless } = await flipEveryBit("segment-0000000002.log", findOn);
    expect([...detected.keys()]).toEqual(["QUORATE_LOG_CORRUPT"]);
    // The header, and all batches but the seal.
    expect(detected.get("QUORATE_LOG_CORRUPT")).toBeGreaterThan(1000 * bitsPerByte);
    expect(harmless + (detected.get("QUORATE_LOG_CORRUPT") ?? 0)).toBe(segmentBytes * bitsPerByte);
  });

  test("wherever it is in the segment that was made ahead", async () => {
    const { detected, harmless } = await flipEveryBit("segment-0000000003.log", findOn);
    expect([...detected.keys()]).toEqual(["QUORATE_LOG_CORRUPT"]);
    expect(harmless).toBeGreaterThan(0);
  });

  test("wherever it is in the identity", async () => {
    const { detected } = await flipEveryBit("raft-log.file", findOn, 8);
    expect(new Set(detected.keys())).toEqual(
      new Set(["QUORATE_VERSION_MISMATCH/files", "QUORATE_LOG_CORRUPT"]),
    );
  });

  test("wherever it is in the slots of term and vote: the log has them too, and one of the slots is enough", async () => {
    const { detected, harmless } = await flipEveryBit("hard-state.bin", findOn);
    expect([...detected.keys()]).toEqual([]);
    expect(harmless).toBe(disk.bytesOf("hard-state.bin").length * bitsPerByte);
  });

  test("wherever it is in the snapshot", async () => {
    const { detected, harmless } = await flipEveryBit(
      "snapshot-0000000000000020.bin",
      async (copy) => {
        const found = await findSnapshotOn(copy);
        return { ...found?.stored, content: Buffer.from(found?.content ?? []).toString("base64") };
      },
    );
    expect([...detected.keys()]).toEqual(["QUORATE_SNAPSHOT_CORRUPT"]);
    expect(harmless).toBe(0);
  });
});
