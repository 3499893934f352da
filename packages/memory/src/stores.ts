// Log storage and snapshots in memory: short, correct adapters to copy. All data is lost with the process, so a server that
// uses them must not restart under the same id. Tests pass a disk object, which outlives its server, to simulate a restart.

import type {
  LogStorage,
  SnapshotReader,
  SnapshotStore,
  ChecksummedSnapshot,
} from "@quorate/contracts";
import { QuorateError } from "@quorate/contracts";
import {
  changeLog,
  createSnapshotStore,
  emptyLog,
  readLog,
  storedStateOf,
} from "@quorate/contracts/adapter-kit";
import { check, shape, snapshotBytes } from "@quorate/contracts/internal";
import type { LogContent, SnapshotDraft } from "@quorate/contracts/adapter-kit";

/** The content of a log storage and a snapshot store. Pass the same object to new ones to simulate a restart. */
export type MemoryDisk = LogContent & {
  /** The latest snapshot. */
  snapshot: MemorySnapshot | undefined;
};

/** A snapshot and its content. */
export type MemorySnapshot = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

/** An empty disk. */
export function memoryDisk(): MemoryDisk {
  return { ...emptyLog(), snapshot: undefined };
}

/** Log storage that keeps everything in `disk` and nothing beyond the life of the process. */
export function memoryLogStorage(disk: MemoryDisk = memoryDisk()): LogStorage {
  checkDisk(disk);
  let isClosed = false;
  const opened = (): MemoryDisk => {
    if (isClosed)
      throw new QuorateError({
        code: "QUORATE_CLOSED",
        message: "The log storage has been closed.",
      });
    return disk;
  };
  // No method awaits anything, so calls take effect in call order and promises resolve in that order.
  return {
    supports: { durable: false },
    load: async () => storedStateOf(opened()),
    initialise: async (identity) => changeLog(opened(), { initialise: identity }),
    write: async (write) => changeLog(opened(), { write }),
    writeNotes: async (notes) => changeLog(opened(), { writeNotes: notes }),
    read: async (range) => readLog(opened(), range),
    compact: async (base) => changeLog(opened(), { compact: base }),
    close: async () => void (isClosed = true),
  };
}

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
      // One assignment replaces the latest snapshot, so readers never see an incomplete one.
      disk.snapshot = { stored, content: snapshotBytes(blocks.splice(0)) };
    },
    discard: async () => void blocks.splice(0),
  };
}

function readerOf({ stored, content }: MemorySnapshot): SnapshotReader {
  return {
    snapshot: stored,
    read: async (offsetBytes, lengthBytes) =>
      content.subarray(offsetBytes, offsetBytes + lengthBytes),
    close: async () => undefined,
  };
}

const anyDisk = shape.object({
  entries: shape.is("an array", Array.isArray),
  base: shape.object({}),
});

/** Throws `QUORATE_OPTIONS_INVALID` for anything but a disk: a directory, for example, has no meaning in memory. */
function checkDisk(disk: MemoryDisk): void {
  check(anyDisk, {
    name: "disk",
    value: disk,
    hint: "Give a disk that memoryDisk() has made, or nothing.",
  });
}
