// Implements the snapshot store port in a directory, usually that of the log: recovers the latest snapshot, replaces it, and
// deletes older ones. A failure is final, as in the log.

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { SnapshotStore } from "@quorate/contracts";
import {
  createSnapshotStore,
  creationFailed,
  type SnapshotDisk,
} from "@quorate/contracts/adapter-kit";
import {
  checkLock,
  type FileSystem,
  loadLocked,
  type LockedPlace,
  nodeFileSystem,
  numbersIn,
} from "../disk/file-system.ts";
import { directoryOf } from "../options.ts";
import {
  BLOCK_BYTES,
  BlockEncoder,
  blockStart,
  encodeSnapshotHeader,
  headerBytesOf,
  openSnapshotFile,
  readContent,
  SNAPSHOT_ID_BYTES,
  type SnapshotFile,
  snapshotName,
  snapshotPath,
  unfinishedSnapshotName,
  verifySnapshotFile,
} from "./snapshot-file.ts";

export type FileSnapshotStoreOptions = {
  /** Created if it does not exist. Each server needs its own; it may be the directory of the server's log. */
  readonly directory: string;
};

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
export function openFileSnapshotStore(
  options: FileSnapshotStoreOptions,
  fileSystem: FileSystem,
): SnapshotStore {
  const directory = directoryOf(options);
  return createSnapshotStore(directory, () =>
    loadLocked({ fileSystem, directory }, "snapshot-lock", loadDisk),
  );
}

async function loadDisk(place: LockedPlace): Promise<SnapshotDisk> {
  const { fileSystem, directory } = place;
  let latest = await recover(place);
  let begun = 0;
  const install = async (finished: SnapshotFile): Promise<void> => {
    const older = latest;
    const path = snapshotPath(place, finished.stored.index);
    await checkLock(place);
    await fileSystem.rename({ from: finished.path, to: path });
    await fileSystem.syncDirectory(directory);
    latest = { ...finished, path };
    if (older !== undefined) await fileSystem.remove(older.path);
  };
  return {
    found: latest?.stored,
    blockBytes: BLOCK_BYTES,
    crc32,
    // Writes the blocks under a temporary name, then the header. Without the header the file is not a snapshot.
    async begin(position) {
      const path = snapshotPath(place, position.index, `-${++begun}.tmp`);
      const id = new Uint8Array(randomBytes(SNAPSHOT_ID_BYTES));
      const headerBytes = headerBytesOf(position);
      const notWritten = (cause: unknown): never => {
        throw creationFailed({ action: "write the snapshot", path, cause });
      };
      const file = await fileSystem.open(path, "create").catch(notWritten);
      const encoder = new BlockEncoder(id);
      return {
        append: (block, number) =>
          file
            .write(encoder.encode(number, block), blockStart(headerBytes, number))
            .catch(notWritten),
        async finish(stored) {
          await file.write(encodeSnapshotHeader(stored, id), 0).catch(notWritten);
          await file.sync();
          await file.close();
        },
        install: (stored) => install({ path, stored, id, headerBytes }),
        discard: () => Promise.allSettled([file.close()]).then(() => fileSystem.remove(path)),
      };
    },
    // The file stays open, so that it is readable after it was deleted.
    async open() {
      const snapshot = latest;
      if (snapshot === undefined) return undefined;
      const file = await fileSystem.open(snapshot.path, "read");
      return {
        snapshot: snapshot.stored,
        read: (offsetBytes, lengthBytes) =>
          readContent(file, snapshot, { offsetBytes, lengthBytes }),
        close: () => file.close(),
      };
    },
    close: () => place.lock.release(),
  };
}

/** Verifies the latest snapshot, then deletes unfinished and older ones. */
async function recover(place: LockedPlace): Promise<SnapshotFile | undefined> {
  const { fileSystem, directory } = place;
  const names = await fileSystem.list(directory);
  const indexes = numbersIn(names, snapshotName);
  const latestIndex = indexes.at(-1);
  const latest = latestIndex === undefined ? undefined : await openSnapshotFile(place, latestIndex);
  if (latest !== undefined) await verifySnapshotFile(fileSystem, latest);
  // The latest snapshot may be visible but not durable: it may have been renamed just before the crash.
  await fileSystem.syncDirectory(directory);
  for (const name of names)
    if (unfinishedSnapshotName.test(name)) await fileSystem.remove(join(directory, name));
  for (const index of indexes.slice(0, -1)) await fileSystem.remove(snapshotPath(place, index));
  return latest;
}
