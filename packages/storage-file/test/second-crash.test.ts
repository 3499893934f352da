// A process that crashes before a sync, or whose sync fails, leaves data that is readable but not
// durable. The next process must persist that data before relying on it, because a loss of power
// may follow.

import type { LogStorage } from "@quorate/contracts";
import { mulberry } from "@quorate/testkit/random";
import { expect, test } from "vitest";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import type { FileSystem } from "../src/disk/file-system.ts";
import { codeOfRejection, command, findIn, findOn, storageOn } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

type Write = (storage: LogStorage, version: number) => Promise<void>;

const writeVote: Write = (storage, term) =>
  storage.write({ hardState: { term, votedFor: "n1" }, entries: [] });
const writeMetadata: Write = (storage, version) =>
  storage.writeMetadata(String(version).repeat(2000));

test.each([
  { file: "hard-state.bin", write: writeVote, syncsBeforeCrash: [Infinity, 0, 0] },
  { file: "metadata.bin", write: writeMetadata, syncsBeforeCrash: [Infinity, 1, 0] },
])(
  "two crashes in a row leave a sound copy in $file",
  async ({ file, write, syncsBeforeCrash }) => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const disk = new TestDisk(mulberry(seed));
      for (const [life, syncs] of syncsBeforeCrash.entries()) {
        const storage = storageOn(disk);
        await storage.load();
        crashAtSync(disk, file, syncs);
        await codeOfRejection(write(storage, life + 1));
        await storage.close();
        disk.onOperation = () => {};
        disk.restart({ losesPower: life === 2 });
      }
      expect(await codeOfRejection(findOn(disk)), `seed ${seed}`).toBeUndefined();
    }
  },
);

test("a segment is deleted only when the checkpoint of the next one is durable, even if that segment is sealed", async () => {
  const disk = new TestDisk();
  const first = storageOn(disk);
  await first.load();
  await first.write({ entries: [command(1, 1, 40_000)] });
  await first.compact({ index: 1, term: 1 });
  disk.onOperation = (operation, name) => {
    if (operation === "open" && name === "segment-0000000002.log") disk.crashAfter(0);
  };
  await codeOfRejection(first.write({ entries: [command(2, 1, 40_000)] }));
  await first.close();
  disk.restart({ losesPower: false });
  crashAtSync(disk, "segment-0000000002.log", 0);
  await codeOfRejection(findOn(disk));
  disk.onOperation = () => {};
  disk.restart({ losesPower: false });
  const found = await findOn(disk);
  disk.restart({ losesPower: true });
  expect(await findOn(disk)).toEqual(found);
});

test.each([
  { title: "keeps", evicts: false },
  { title: "evicts", evicts: true },
])(
  "entries whose sync failed are durable once they are reported, if the cache $title them",
  async ({ evicts }) => {
    const disk = new TestDisk();
    const first = storageOn(disk);
    await first.load();
    await first.write({ entries: [command(1, 1)] });
    disk.onOperation = (operation) => {
      if (operation === "sync") throw Object.assign(new Error("EIO"), { code: "EIO" });
    };
    await codeOfRejection(first.write({ entries: [command(2, 1, 5000)] }));
    await first.close();
    // The directory is synced after the segments were read.
    disk.onOperation = (operation) => {
      if (evicts && operation === "syncDirectory") disk.evictCache();
    };
    const second = storageOn(disk);
    expect((await findIn(second)).entries).toHaveLength(2);
    await second.close();
    disk.restart({ losesPower: true });
    expect((await findOn(disk)).entries).toHaveLength(2);
  },
);

test.each(["hard-state.bin", "metadata.bin"])(
  "a start writes one copy in %s at a time",
  async (file) => {
    const disk = new TestDisk();
    const first = storageOn(disk);
    await first.load();
    await Promise.all([writeVote(first, 1), writeMetadata(first, 1)]);
    await first.close();
    // The power fails during the first write, and leaves all of its bytes invalid.
    const open: FileSystem["open"] = async (path, mode) => {
      const opened = await disk.fileSystem.open(path, mode);
      const write = async (bytes: Uint8Array, position: number): Promise<void> => {
        disk.bytesOf(file).fill(0xff, position, position + bytes.length);
        disk.crashAfter(0);
      };
      return path.endsWith(file) ? { ...opened, write } : opened;
    };
    const second = openFileLogStorage({ directory: "/disk" }, { ...disk.fileSystem, open });
    expect(await codeOfRejection(second.load())).toBe("QUORATE_STORAGE_FAILED");
    disk.restart({ losesPower: true });
    const third = storageOn(disk);
    expect(await third.load()).toMatchObject({
      hardState: { term: 1, votedFor: "n1" },
      metadata: "1".repeat(2000),
    });
    await third.close();
  },
);

/** Lets this many syncs of the file succeed, and crashes before the next. */
function crashAtSync(disk: TestDisk, file: string, syncs: number): void {
  let seen = 0;
  disk.onOperation = (operation, name) => {
    if (operation !== "sync" || name !== file || seen++ < syncs) return;
    disk.crashAfter(0);
    throw new Error("the process has ended");
  };
}
