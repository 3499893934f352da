// A log storage and a snapshot store in memory. They are also short examples of correct adapters.
//
// All data is lost with the process, so a node that uses them must not restart under the same id.
// To simulate a restart, a test passes the same `MemoryDisk` to new stores.

import {
  type ChecksummedSnapshot,
  type LogStorage,
  QuorateError,
  type SnapshotReader,
  type SnapshotStore,
} from "@quorate/contracts";
import {
  changeLog,
  check,
  createSnapshotStore,
  emptyLog,
  type LogContent,
  portable,
  readLog,
  schema,
  concatBytes,
  type SnapshotDraft,
  storedStateOf,
} from "@quorate/contracts/adapter-kit";

/**
 * The content of a log storage and a snapshot store. Pass the same object to new stores to simulate
 * a restart.
 */
export type MemoryDisk = LogContent & {
  /** The latest snapshot. */
  snapshot: MemorySnapshot | undefined;
};

/** A snapshot and its content. */
export type MemorySnapshot = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

/** Creates an empty disk. */
export function memoryDisk(): MemoryDisk {
  return { ...emptyLog(), snapshot: undefined };
}

/** Creates a log storage that keeps its data in `shared`, or on a disk of its own. */
export function memoryLogStorage(shared?: MemoryDisk): LogStorage {
  const disk = shared === undefined ? memoryDisk() : shared;
  checkDisk(disk);
  let isClosed = false;
  const opened = (): MemoryDisk => {
    if (isClosed) {
      throw new QuorateError({
        code: "QUORATE_CLOSED",
        message: "The log storage has been closed.",
        outcome: "none",
      });
    }
    return disk;
  };
  // No method awaits anything, so calls take effect in call order and promises resolve in that
  // order.
  const storage: LogStorage = {
    supports: { durable: false },
    load: async () => storedStateOf(opened()),
    initialise: async (identity) => changeLog(opened(), { initialise: identity }),
    write: async (write) => changeLog(opened(), { write }),
    writeMetadata: async (metadata) => changeLog(opened(), { writeMetadata: metadata }),
    read: async (range) => readLog(opened(), range),
    compact: async (base) => changeLog(opened(), { compact: base }),
    async close() {
      isClosed = true;
    },
  };
  // A worker would get a copy of a shared disk, and its writes would not reach the original.
  if (shared !== undefined) return storage;
  return portable(storage, { meta: import.meta, file: "stores", export: "memoryLogStorage" });
}

/** Creates a snapshot store that keeps the latest snapshot in `disk`. */
export function memorySnapshotStore(shared?: MemoryDisk): SnapshotStore {
  const disk = shared === undefined ? memoryDisk() : shared;
  checkDisk(disk);
  const store = createSnapshotStore("a disk in memory", async () => ({
    found: disk.snapshot?.stored,
    begin: async () => draftOn(disk),
    open: async () => disk.snapshot && readerOf(disk.snapshot),
  }));
  if (shared !== undefined) return store;
  return portable(store, { meta: import.meta, file: "stores", export: "memorySnapshotStore" });
}

function draftOn(disk: MemoryDisk): SnapshotDraft {
  const blocks: Uint8Array[] = [];
  return {
    async append(block) {
      blocks.push(block);
    },
    async install(stored) {
      // One assignment replaces the latest snapshot, so no reader sees an incomplete snapshot.
      disk.snapshot = { stored, content: concatBytes(blocks.splice(0)) };
    },
    async discard() {
      blocks.length = 0;
    },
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

const anyDisk = schema.object({
  entries: schema.is("an array", Array.isArray),
  base: schema.object({}),
});

/** Throws `QUORATE_OPTIONS_INVALID` for anything but a disk, such as the path of a directory. */
function checkDisk(disk: MemoryDisk): void {
  check(anyDisk, {
    name: "disk",
    value: disk,
    hint: "Pass the result of memoryDisk(), or no argument.",
  });
}
