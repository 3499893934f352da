// Implements `SnapshotStore` using files in a directory, usually the same one as the log. This
// module orders the writes, fsyncs and renames; see snapshot-file.ts for the file format.
//
// After a disk failure, every call rejects until the directory is reopened.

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
   * Where to store snapshots. Created if it doesn't exist. Each node needs its own directory, but
   * it can be the same one as that node's log.
   */
  readonly directory: string;
};

/**
 * Returns a durable, file-based snapshot store for one node. The directory is created and locked
 * when `load` is called.
 *
 * Once `commit` resolves, the snapshot will survive a process crash or power failure, as long as
 * the disk honours fsync.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option is invalid.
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

/** Like `fileSnapshotStore`, but takes a custom file system so that tests can inject faults. */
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
    // Make the rename durable before deleting the old snapshot. Otherwise a power failure could
    // persist the delete but not the rename, leaving the node without any snapshot.
    await fileSystem.syncDirectory(directory);
    latest = { ...finished, path };
    if (older !== undefined) await fileSystem.remove(older.path);
  };
  return {
    found: latest?.stored,
    blockBytes: BLOCK_BYTES,
    // Write to a temporary name so that `load` can never pick up a snapshot that was interrupted by
    // a crash. The header is written last because it contains the final size and checksum.
    async begin(position) {
      begun += 1;
      const path = snapshotPath(place, position.index, `-${begun}.tmp`);
      const id = new Uint8Array(randomBytes(SNAPSHOT_ID_BYTES));
      const headerBytes = headerBytesOf(position);
      const notWritten = (cause: unknown): never => {
        throw creationFailed({ action: "write snapshot file", path, cause });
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
          // Fsync before renaming. Otherwise a power failure could leave an incomplete file under
          // the final name.
          await file.sync();
          await file.close();
        },
        install: (stored) => install({ path, stored, id, headerBytes }),
        discard: () => Promise.allSettled([file.close()]).then(() => fileSystem.remove(path)),
      };
    },
    // Each reader holds the file open, so it can keep reading even after a newer snapshot is
    // installed and the file is deleted.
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

/** Verifies the latest snapshot, then deletes any older or partially written ones. */
async function recover(place: LockedPlace): Promise<SnapshotFile | undefined> {
  const { fileSystem, directory } = place;
  const names = await fileSystem.list(directory);
  const indexes = numbersIn(names, snapshotName);
  const latestIndex = indexes.at(-1);
  const latest = latestIndex === undefined ? undefined : await openSnapshotFile(place, latestIndex);
  if (latest !== undefined) await verifySnapshotFile(fileSystem, latest);
  // The previous process may have crashed after renaming the latest snapshot but before fsyncing
  // the directory. Fsync it now, or a power failure could undo the rename after we've deleted the
  // older snapshots.
  await fileSystem.syncDirectory(directory);
  for (const name of names) {
    if (unfinishedSnapshotName.test(name)) await fileSystem.remove(join(directory, name));
  }
  for (const index of indexes.slice(0, -1)) await fileSystem.remove(snapshotPath(place, index));
  return latest;
}
