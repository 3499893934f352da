// Snapshots in memory: a short, correct adapter to copy. One assignment replaces the latest snapshot, so readers never see
// an incomplete one.

import type { SnapshotReader, SnapshotStore } from "@quorate/contracts";
import { createSnapshotStore, snapshotBytes, type SnapshotDraft } from "@quorate/contracts/adapter-kit";
import { checkDisk, type MemoryDisk, memoryDisk, type MemorySnapshot } from "./disk.ts";

/** A snapshot store that keeps the latest snapshot in `disk` and nothing beyond the life of the process. */
export function memorySnapshotStore(disk: MemoryDisk = memoryDisk()): SnapshotStore {
  checkDisk(disk);
  return createSnapshotStore("a disk in memory", async () => ({
    found: disk.snapshot?.stored,
    begin: async () => draftOn(disk),
    open: async () => disk.snapshot && readerOf(disk.snapshot),
  }));
}

function draftOn(disk: MemoryDisk): SnapshotDraft {
  const blocks: Uint8Array[] = [];
  return {
    append: async (block) => void blocks.push(block),
    async install(stored) {
      disk.snapshot = { stored, content: snapshotBytes(blocks.splice(0)) };
    },
    discard: async () => void blocks.splice(0),
  };
}

function readerOf({ stored, content }: MemorySnapshot): SnapshotReader {
  return {
    snapshot: stored,
    read: async (offsetBytes, lengthBytes) => content.subarray(offsetBytes, offsetBytes + lengthBytes),
    close: async () => undefined,
  };
}
