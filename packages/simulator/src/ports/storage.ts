// The log storage and the snapshot store that a node sees: one process's handles on a disk. A snapshot takes its place in one
// flush of the disk, so a crash leaves the old one or the new one, whole.

import {
  type LogStorage,
  QuorateError,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
  type StoredSnapshot,
} from "@quorate/contracts";
import {
  alreadyInitialised,
  checkRange,
  checkWrite,
  crc32,
  logCorrupt,
  snapshotBytes,
  storeClosed,
} from "@quorate/contracts/adapter-kit";
import type { Disk } from "./disk.ts";
import type { DiskOperation, SnapshotImage } from "./log-image.ts";
import type { Process } from "./process.ts";

/** How long it takes to read, or to hand over a chunk. */
const READ_MS = 0.2;

/** The access of a process to its disk. `onSubmit` sees every operation before it takes effect. */
export type Handle = {
  readonly process: Process;
  readonly disk: Disk;
  readonly onSubmit?: (operation: DiskOperation) => void;
};

export function simulatedStorage(handle: Handle): LogStorage {
  const { process, disk } = handle;
  let closing: Promise<void> | undefined;
  /** Runs a call at once, and turns what it throws into a rejection. */
  const whileOpen = <T>(call: () => Promise<T>): Promise<T> => {
    try {
      refuseIfClosed(closing !== undefined);
      return call();
    } catch (error) {
      return Promise.reject(error);
    }
  };
  return {
    supports: { durable: true },
    load: () =>
      whileOpen(() => {
        refuseRotten(disk.rottenEntries[0]);
        const stored = disk.visible.load();
        return soon(process, () => stored);
      }),
    read: (range) =>
      whileOpen(() => {
        if (disk.failure !== undefined) throw disk.failure;
        checkRange(disk.visible, range);
        refuseRotten(disk.rottenEntries.find((index) => range.firstIndex <= index && index <= range.lastIndex));
        const entries = disk.visible.slice(range);
        return soon(process, () => entries);
      }),
    initialise: (identity) =>
      whileOpen(() => {
        if (disk.visible.identity !== undefined) throw alreadyInitialised(disk.visible.identity);
        return submit(handle, { kind: "initialise", identity });
      }),
    write: (write) =>
      whileOpen(() => {
        if (disk.failure === undefined) checkWrite(disk.visible, write);
        return submit(handle, { kind: "write", write });
      }),
    writeNotes: (notes) => whileOpen(() => submit(handle, { kind: "notes", notes })),
    compact: (base) => whileOpen(() => submit(handle, { kind: "compact", base })),
    close: () => {
      const drain = () => (disk.failure === undefined ? submit(handle, { kind: "barrier" }) : Promise.resolve());
      return (closing ??= drain().catch(() => undefined));
    },
  };
}

export class SimulatedSnapshots implements SnapshotStore {
  readonly #handle: Handle;
  #isClosed = false;

  constructor(handle: Handle) {
    this.#handle = handle;
  }

  load(): Promise<StoredSnapshot | undefined> {
    return this.#soon(() => this.#readable()?.stored);
  }

  create(position: SnapshotPosition): Promise<SnapshotWriter> {
    return this.#soon(() => this.#writer(position));
  }

  openLatest(): Promise<SnapshotReader | undefined> {
    return this.#soon(() => this.#reader(this.#readable()));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
  }

  #writer(position: SnapshotPosition): SnapshotWriter {
    this.#refuseStale(position);
    let content: Uint8Array = new Uint8Array(0);
    let isOver = false;
    return {
      get sizeBytes() {
        return content.byteLength;
      },
      write: (chunk) =>
        this.#soon(() => {
          refuseIfClosed(isOver);
          content = snapshotBytes([content, chunk]);
        }),
      commit: async (expected) => {
        refuseIfClosed(isOver);
        isOver = true;
        const stored = { ...position, sizeBytes: content.byteLength, checksum: crc32(content) };
        await this.#commit({ stored, content }, expected ?? stored);
        return stored;
      },
      abort: async () => void (isOver = true),
    };
  }

  async #commit(snapshot: SnapshotImage, expected: Pick<StoredSnapshot, "sizeBytes" | "checksum">): Promise<void> {
    const { sizeBytes, checksum } = snapshot.stored;
    this.#refuseUnusable();
    if (sizeBytes !== expected.sizeBytes || checksum !== expected.checksum) {
      throw snapshotCorrupt(`${sizeBytes} bytes with checksum ${checksum} instead of what was expected`);
    }
    this.#refuseStale(snapshot.stored);
    return submit(this.#handle, { kind: "snapshot", snapshot });
  }

  #reader(snapshot: SnapshotImage | undefined): SnapshotReader | undefined {
    if (snapshot === undefined) return undefined;
    let isOver = false;
    return {
      snapshot: snapshot.stored,
      read: (offsetBytes, lengthBytes) =>
        this.#soon(() => {
          refuseIfClosed(isOver);
          if (this.#handle.disk.snapshotRot !== undefined) throw snapshotCorrupt();
          return snapshot.content.subarray(offsetBytes, offsetBytes + lengthBytes);
        }),
      close: async () => void (isOver = true),
    };
  }

  /** Only a durable snapshot can be read. */
  #readable(): SnapshotImage | undefined {
    const { snapshotRot, durable } = this.#handle.disk;
    if (snapshotRot === "damaged") throw snapshotCorrupt();
    return snapshotRot === "missing" ? undefined : durable.snapshot;
  }

  #refuseUnusable(): void {
    refuseIfClosed(this.#isClosed);
    if (this.#handle.disk.failure !== undefined) throw this.#handle.disk.failure;
  }

  #refuseStale({ index }: SnapshotPosition): void {
    const latest = this.#handle.disk.visible.snapshot?.stored.index ?? 0;
    if (index > latest) return;
    throw new QuorateError({
      code: "QUORATE_SNAPSHOT_STALE",
      message: `A snapshot at index ${index} goes no further than the latest one, at ${latest}.`,
      hint: "Use the latest one; there is nothing to do.",
    });
  }

  #soon<T>(work: () => T): Promise<T> {
    return soon(this.#handle.process, () => {
      this.#refuseUnusable();
      return work();
    });
  }
}

/** Resolves when the operation is durable. After a crash of the process, it never reaches the disk and never settles. */
function submit({ process, disk, onSubmit }: Handle, operation: DiskOperation): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  if (!process.mayAct()) return promise;
  if (disk.failure === undefined) onSubmit?.(operation);
  disk.submit(operation, (delayMs, failure) => process.postResult(delayMs, failure ? () => reject(failure) : resolve));
  return promise;
}

/** Runs `work` in the process after the time of a read. */
function soon<T>(process: Process, work: () => T): Promise<T> {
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

function refuseIfClosed(isClosed: boolean): void {
  if (isClosed) throw storeClosed("a simulated disk");
}

function refuseRotten(index: number | undefined): void {
  if (index === undefined) return;
  throw logCorrupt({ file: "The simulated log", expected: `entry ${index}`, found: "a record with a wrong checksum" });
}

function snapshotCorrupt(what = "its bytes have changed on the disk"): QuorateError {
  const hint = "Part of the simulation: the node must not go on from it.";
  const message = `The simulated snapshot is damaged: ${what}.`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message, hint });
}
