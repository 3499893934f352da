// Implements the port `SnapshotStore` in a directory, usually the directory of the log. This file
// has the order of writes, syncs and renames. snapshot-file.ts has the format.
//
// After a failure of the disk, every call rejects until the directory is opened again.

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { SnapshotStore } from "@quorate/contracts";
import {
  createSnapshotStore,
  creationFailed,
  portable,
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
import { trackingFiles } from "../disk/tracked-files.ts";
import { waitingForDescriptors } from "../disk/waiting-for-descriptors.ts";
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
  /**
   * The directory of the snapshots, created if it does not exist. Each node needs its own
   * directory. It may be the directory of the node's log.
   */
  readonly directory: string;
};

/**
 * Returns a durable snapshot store in a directory, for one node. `load` creates and locks the
 * directory.
 *
 * A snapshot whose `commit` has resolved survives a crash of the process and a loss of power,
 * provided that the disk keeps the data that it has reported as synced.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is out of its bounds.
 */
export function fileSnapshotStore(options: FileSnapshotStoreOptions): SnapshotStore {
  const origin = {
    meta: import.meta,
    file: "file-snapshot-store",
    export: "fileSnapshotStore",
    options,
  };
  return portable(openFileSnapshotStore(options, nodeFileSystem), origin);
}

/** Like `fileSnapshotStore`, but on the given file system. Tests use it to inject faults. */
export function openFileSnapshotStore(
  options: FileSnapshotStoreOptions,
  fileSystem: FileSystem,
): SnapshotStore {
  const directory = directoryOf(options);
  return createSnapshotStore(directory, async (closing) => {
    const tracked = trackingFiles(waitingForDescriptors(fileSystem, closing));
    const disk = await loadLocked({ fileSystem: tracked, directory }, "snapshot-lock", loadDisk);
    return { ...disk, findLostFile: tracked.findLostFile };
  });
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
    // Sync the rename before the older snapshot is deleted. Otherwise a loss of power could keep
    // the deletion and undo the rename, and the node would have no snapshot.
    await fileSystem.syncDirectory(directory);
    latest = { ...finished, path };
    if (older !== undefined) await fileSystem.remove(older.path);
  };
  return {
    found: latest?.stored,
    blockBytes: BLOCK_BYTES,
    // The file has a temporary name until it is complete, so `load` never takes a snapshot that a
    // crash has interrupted. The header is written last, because it has the size and the checksum.
    async begin(position) {
      begun += 1;
      const path = snapshotPath(place, position.index, `-${begun}.tmp`);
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
          // Sync before the rename, or a loss of power could leave the final name on an incomplete
          // file.
          await file.sync();
          await file.close();
        },
        install: (stored) => install({ path, stored, id, headerBytes }),
        discard: () => Promise.allSettled([file.close()]).then(() => fileSystem.remove(path)),
      };
    },
    // The reader keeps the file open, so it can continue after a newer snapshot has deleted the
    // file.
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
  // The process may have crashed between renaming the latest snapshot and syncing the directory.
  // Sync now, or a loss of power could undo that rename after the older snapshots are deleted.
  await fileSystem.syncDirectory(directory);
  for (const name of names) {
    if (unfinishedSnapshotName.test(name)) await fileSystem.remove(join(directory, name));
  }
  for (const index of indexes.slice(0, -1)) await fileSystem.remove(snapshotPath(place, index));
  return latest;
}
