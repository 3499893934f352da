// In-memory log and snapshot stores, which also serve as minimal examples of storage adapters.
//
// All data is lost when the process exits, so a node that uses these stores must not restart with
// the same ID. Tests can simulate a restart by passing the same `MemoryDisk` to new stores.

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
 * Holds the data for an in-memory log store and snapshot store. To simulate a restart, pass the
 * same object to new stores.
 */
export type MemoryDisk = LogContent & {
  /** The latest snapshot, or undefined if there isn't one yet. */
  snapshot: MemorySnapshot | undefined;
};

/** A snapshot's metadata and content. */
export type MemorySnapshot = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

/** Creates an empty in-memory disk. */
export function memoryDisk(): MemoryDisk {
  return { ...emptyLog(), snapshot: undefined };
}

/**
 * Creates an in-memory log store that keeps its data in `shared`, or in a private `MemoryDisk` if
 * that's omitted.
 *
 * @category Start here
 */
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
  // None of these methods await anything, so calls take effect and resolve in the order they were
  // made.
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
  // A store with a shared disk can't be portable, because a worker would get a copy of the disk and
  // its writes would never reach the original.
  if (shared !== undefined) return storage;
  return portable(storage, { meta: import.meta, file: "stores", export: "memoryLogStorage" });
}

/**
 * Creates an in-memory snapshot store that keeps the latest snapshot in `shared`, or in a private
 * `MemoryDisk` if that's omitted.
 */
export function memorySnapshotStore(shared?: MemoryDisk): SnapshotStore {
  const disk = shared === undefined ? memoryDisk() : shared;
  checkDisk(disk);
  const store = createSnapshotStore("in-memory disk", async () => ({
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
      // Swap in the new snapshot with a single assignment, so that readers never see a partial one.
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

/**
 * Throws `QUORATE_OPTIONS_INVALID` if the argument isn't a `MemoryDisk`, for example because a
 * directory path was passed by mistake.
 */
function checkDisk(disk: MemoryDisk): void {
  check(anyDisk, {
    name: "disk",
    value: disk,
    hint: "Pass the result of `memoryDisk()`, or omit the argument.",
  });
}
