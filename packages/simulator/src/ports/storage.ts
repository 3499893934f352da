// Implements a process's log storage and snapshot store on top of a simulated disk. Snapshots are
// replaced in a single flush, so a crash never leaves a partial snapshot.

import {
  type ChecksummedSnapshot,
  type LogStorage,
  QuorateError,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
} from "@quorate/contracts";
import {
  alreadyInitialised,
  checkWrite,
  crc32,
  logCorrupt,
  readLog,
  storeClosed,
  storedStateOf,
} from "@quorate/contracts/adapter-kit";
import { snapshotBytes } from "@quorate/contracts/internal";
import type { Disk } from "./disk.ts";
import type { DiskOperation, SnapshotImage } from "./log-image.ts";
import type { Process } from "./process.ts";

/** How long it takes to perform a read or to write a snapshot chunk. */
const READ_MS = 0.2;

/**
 * A process's handle to its disk. `onSubmit` is called with each operation before it takes effect.
 */
export type Handle = {
  readonly process: Process;
  readonly disk: Disk;
  readonly onSubmit?: (operation: DiskOperation) => void;
};

export function simulatedStorage(handle: Handle): LogStorage {
  const { process, disk } = handle;
  let closing: Promise<void> | undefined;
  /** Runs `call` synchronously, turning any exception into a rejected promise. */
  const whileOpen = <T>(call: () => Promise<T>): Promise<T> => {
    try {
      rejectIfClosed(closing !== undefined);
      return call();
    } catch (error) {
      return Promise.reject(error);
    }
  };
  return {
    supports: { durable: true },
    get isDiskLow() {
      return disk.isLow;
    },
    load: () =>
      whileOpen(() => {
        rejectCorrupted(disk.corruptedEntries[0]);
        const stored = storedStateOf(disk.visible);
        return afterReadDelay(process, () => stored);
      }),
    read: (range) =>
      whileOpen(() => {
        if (disk.failure !== undefined) throw disk.failure;
        const entries = readLog(disk.visible, range);
        rejectCorrupted(
          disk.corruptedEntries.find(
            (index) => range.firstIndex <= index && index <= range.lastIndex,
          ),
        );
        return afterReadDelay(process, () => entries);
      }),
    initialise: (identity) =>
      whileOpen(() => {
        const { identity: current, hasFixedIdentity } = disk.visible;
        if (current !== undefined && hasFixedIdentity) throw alreadyInitialised(current);
        return submit(handle, { kind: "initialise", identity });
      }),
    write: (write) =>
      whileOpen(() => {
        if (disk.failure === undefined) checkWrite(disk.visible, write);
        return submit(handle, { kind: "write", write });
      }),
    writeMetadata: (metadata) => whileOpen(() => submit(handle, { kind: "metadata", metadata })),
    compact: (base) => whileOpen(() => submit(handle, { kind: "compact", base })),
    close: () => {
      const drain = () =>
        disk.failure === undefined ? submit(handle, { kind: "barrier" }) : Promise.resolve();
      closing ??= drain().catch(() => undefined);
      return closing;
    },
  };
}

export function simulatedSnapshots(handle: Handle): SnapshotStore {
  const { process, disk } = handle;
  let isClosed = false;
  const rejectUnusable = (): void => {
    rejectIfClosed(isClosed);
    if (disk.failure !== undefined) throw disk.failure;
  };
  const whileUsable = <T>(work: () => T): Promise<T> =>
    afterReadDelay(process, () => {
      rejectUnusable();
      return work();
    });

  const install = async (
    snapshot: SnapshotImage,
    expected: Pick<ChecksummedSnapshot, "sizeBytes" | "checksum">,
  ) => {
    rejectUnusable();
    rejectUnexpected(snapshot.stored, expected);
    rejectStale(disk, snapshot.stored);
    return submit(handle, { kind: "snapshot", snapshot });
  };
  const writerAt = (position: SnapshotPosition): SnapshotWriter => {
    rejectStale(disk, position);
    let content: Uint8Array = new Uint8Array(0);
    let isOver = false;
    return {
      get sizeBytes() {
        return content.byteLength;
      },
      write: (chunk) =>
        whileUsable(() => {
          rejectIfClosed(isOver);
          content = snapshotBytes([content, chunk]);
        }),
      commit: async (expected) => {
        rejectIfClosed(isOver);
        isOver = true;
        const stored = { ...position, sizeBytes: content.byteLength, checksum: crc32(content) };
        await install({ stored, content }, expected ?? stored);
        return stored;
      },
      abort: async () => {
        isOver = true;
      },
    };
  };

  return {
    load: () => whileUsable(() => readableOn(disk)?.stored),
    create: (position) => whileUsable(() => writerAt(position)),
    openLatest: () => whileUsable(() => openReader(disk, whileUsable)),
    close: async () => {
      isClosed = true;
    },
  };
}

/** Opens a reader for the latest snapshot, or returns undefined if there isn't one. */
function openReader(
  disk: Disk,
  whileUsable: <T>(work: () => T) => Promise<T>,
): SnapshotReader | undefined {
  const snapshot = readableOn(disk);
  if (snapshot === undefined) return undefined;
  let isOver = false;
  return {
    snapshot: snapshot.stored,
    read: (offsetBytes, lengthBytes) =>
      whileUsable(() => {
        rejectIfClosed(isOver);
        if (disk.snapshotCorruption !== undefined) throw snapshotCorrupt();
        return snapshot.content.subarray(offsetBytes, offsetBytes + lengthBytes);
      }),
    close: async () => {
      isOver = true;
    },
  };
}

/** Returns the durable snapshot, since a snapshot can't be read until it has been flushed. */
function readableOn({ snapshotCorruption, durable }: Disk): SnapshotImage | undefined {
  if (snapshotCorruption === "corrupted") throw snapshotCorrupt();
  return snapshotCorruption === "missing" ? undefined : durable.snapshot;
}

function rejectUnexpected(
  { sizeBytes, checksum }: ChecksummedSnapshot,
  expected: Pick<ChecksummedSnapshot, "sizeBytes" | "checksum">,
): void {
  if (sizeBytes === expected.sizeBytes && checksum === expected.checksum) return;
  throw snapshotCorrupt(
    `expected ${expected.sizeBytes} bytes with checksum ${expected.checksum}, but found ` +
      `${sizeBytes} bytes with checksum ${checksum}`,
  );
}

function rejectStale({ visible }: Disk, { index }: SnapshotPosition): void {
  const latest = visible.snapshot?.stored.index ?? 0;
  if (index > latest) return;
  const message =
    `The snapshot at index ${index} is not newer than the ` +
    `existing snapshot at index ${latest}.`;
  throw new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message });
}

/**
 * Resolves once the operation is durable. The promise never settles if the process crashes first.
 */
function submit({ process, disk, onSubmit }: Handle, operation: DiskOperation): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  if (!process.mayAct()) return promise;
  if (disk.failure === undefined) onSubmit?.(operation);
  disk.submit(operation, (delayMs, failure) =>
    process.postResult(delayMs, failure ? () => reject(failure) : resolve),
  );
  return promise;
}

/** Runs `work` in the process after the simulated read latency. */
function afterReadDelay<T>(process: Process, work: () => T): Promise<T> {
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  process.postResult(READ_MS, () => {
    try {
      resolve(work());
    } catch (error) {
      reject(error);
    }
  });
  return promise;
}

function rejectIfClosed(isClosed: boolean): void {
  if (isClosed) throw storeClosed("simulated disk");
}

function rejectCorrupted(index: number | undefined): void {
  if (index === undefined) return;
  throw logCorrupt({
    file: "The simulated log",
    expected: `entry ${index}`,
    found: "a record with a bad checksum",
  });
}

function snapshotCorrupt(what = "its contents have changed on disk"): QuorateError {
  const hint = "This is an injected fault. The node must not use the snapshot.";
  const message = `The simulated snapshot is corrupted: ${what}.`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message, hint });
}
