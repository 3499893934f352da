// Implements the snapshot store port in a directory, usually that of the log: recovers the latest snapshot, replaces it, and
// deletes older ones. A failure is final, as in the log.

import { randomBytes } from "node:crypto";
import { join, resolve } from "node:path";
import { crc32 } from "node:zlib";
import type { SnapshotPosition, SnapshotReader, SnapshotStore, StoredSnapshot } from "@quorate/contracts";
import {
  check,
  createSnapshotStore,
  creationFailed,
  shape,
  type SnapshotDisk,
  type SnapshotDraft,
} from "@quorate/contracts/adapter-kit";
import { type FileSystem, nodeFileSystem } from "./file-system.ts";
import type { DirectoryLock } from "./lock.ts";
import {
  openSnapshotFile,
  readContent,
  type SnapshotFile,
  snapshotFileName,
  sortSnapshotNames,
  unfinishedFileName,
  verifySnapshotFile,
} from "./snapshot-file.ts";
import {
  BLOCK_BYTES,
  blockStart,
  encodeBlock,
  encodeSnapshotHeader,
  headerBytesOf,
  SNAPSHOT_FORMAT_VERSION,
  SNAPSHOT_ID_BYTES,
} from "./snapshot-format.ts";

export type FileSnapshotStoreOptions = {
  /** Created if it does not exist. Each server needs its own; it may be the directory of the server's log. */
  readonly directory: string;
};

const snapshotOptions = shape.object<FileSnapshotStoreOptions>({ directory: shape.text });

/**
 * Durable snapshot storage in a directory, for one server. `load` creates and locks the directory.
 *
 * A snapshot whose `commit` has resolved survives a crash of the process and a loss of power, provided that the disk keeps
 * data that it has confirmed.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of its bounds.
 */
export function fileSnapshotStore(options: FileSnapshotStoreOptions): SnapshotStore {
  return openFileSnapshotStore(options, nodeFileSystem);
}

/** Like `fileSnapshotStore`, with any file system. */
export function openFileSnapshotStore(options: FileSnapshotStoreOptions, fileSystem: FileSystem): SnapshotStore {
  check(snapshotOptions, { name: "", value: options, hint: "Correct this option of fileSnapshotStore." });
  const directory = resolve(options.directory);
  return createSnapshotStore(directory, async () => {
    await fileSystem.makeDirectory(directory);
    const place = { fileSystem, directory, lock: await fileSystem.lock(directory, "snapshot-lock") };
    try {
      return new SnapshotDirectory(place, await recover(place));
    } catch (error) {
      await place.lock.release();
      throw error;
    }
  });
}

type Place = { readonly fileSystem: FileSystem; readonly directory: string; readonly lock: DirectoryLock };

/** Verifies the latest snapshot, then deletes older and unfinished ones. */
async function recover(place: Place): Promise<SnapshotFile | undefined> {
  const { fileSystem, directory } = place;
  const { indexes, unfinished } = sortSnapshotNames(await fileSystem.list(directory));
  const latestIndex = indexes.at(-1);
  const latest = latestIndex === undefined ? undefined : await openSnapshotFile(place, latestIndex);
  if (latest !== undefined) await verifySnapshotFile(fileSystem, latest);
  // The latest snapshot may be visible but not durable: it may have been renamed just before the crash.
  await fileSystem.syncDirectory(directory);
  const older = indexes.slice(0, -1).map(snapshotFileName);
  for (const name of [...unfinished, ...older]) await fileSystem.remove(join(directory, name));
  return latest;
}

class SnapshotDirectory implements SnapshotDisk {
  readonly found: StoredSnapshot | undefined;
  readonly blockBytes = BLOCK_BYTES;
  readonly crc32 = crc32;
  readonly #place: Place;
  #latest: SnapshotFile | undefined;
  #begun = 0;

  constructor(place: Place, latest: SnapshotFile | undefined) {
    this.#place = place;
    this.#latest = latest;
    this.found = latest?.header.stored;
  }

  /** Writes the blocks under a temporary name, then the header. Without the header the file is not a snapshot. */
  async begin(position: SnapshotPosition): Promise<SnapshotDraft> {
    const { fileSystem, directory } = this.#place;
    const path = join(directory, unfinishedFileName(position.index, ++this.#begun));
    const id = new Uint8Array(randomBytes(SNAPSHOT_ID_BYTES));
    const headerBytes = headerBytesOf(position);
    const notWritten = (cause: unknown): never => {
      throw creationFailed({ action: "write the snapshot", path, cause });
    };
    const file = await fileSystem.open(path, "create").catch(notWritten);
    return {
      append: (block, number) =>
        file.write(encodeBlock(id, number, block), blockStart(headerBytes, number)).catch(notWritten),
      async finish(stored) {
        await file.write(encodeSnapshotHeader(stored, id), 0).catch(notWritten);
        await file.sync();
        await file.close();
      },
      install: (stored) =>
        this.#install({ path, header: { version: SNAPSHOT_FORMAT_VERSION, stored, id, headerBytes } }),
      discard: () => Promise.allSettled([file.close()]).then(() => fileSystem.remove(path)),
    };
  }

  /** The file stays open, so that it is readable after it was deleted. */
  async open(): Promise<SnapshotReader | undefined> {
    if (this.#latest === undefined) return undefined;
    const source = { ...this.#latest, file: await this.#place.fileSystem.open(this.#latest.path, "read") };
    return {
      snapshot: source.header.stored,
      read: (offsetBytes, lengthBytes) => readContent(source, { offsetBytes, lengthBytes }),
      close: () => source.file.close(),
    };
  }

  close(): Promise<void> {
    return this.#place.lock.release();
  }

  async #install({ path: temporary, header }: SnapshotFile): Promise<void> {
    const { fileSystem, directory, lock } = this.#place;
    const older = this.#latest;
    const path = join(directory, snapshotFileName(header.stored.index));
    if (!(await lock.isHeld())) throw new Error("the lock file was removed from the directory while it was in use");
    await fileSystem.rename({ from: temporary, to: path });
    await fileSystem.syncDirectory(directory);
    this.#latest = { path, header };
    if (older !== undefined) await fileSystem.remove(older.path);
  }
}
