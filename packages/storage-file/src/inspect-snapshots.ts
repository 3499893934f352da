// Reports the snapshots of a directory and their damage. Reads all of them and never changes anything.

import { join, resolve } from "node:path";
import type { StoredSnapshot } from "@quorate/contracts";
import { type Damage, damageOf } from "./damage.ts";
import { type FileSystem, nodeFileSystem } from "./file-system.ts";
import { whileNobodyWrites } from "./inspect-log.ts";
import { openSnapshotFile, snapshotFileName, sortSnapshotNames, verifySnapshotFile } from "./snapshot-file.ts";
import { directoryOf } from "./options.ts";

/** One snapshot file. */
export type SnapshotReport = {
  readonly file: string;
  readonly index: number;
  /** The description in the file's header; undefined if the header cannot be read. */
  readonly stored: StoredSnapshot | undefined;
  /** Undefined if the file is intact. */
  readonly damage: Damage | undefined;
};

/** The snapshots of a directory. */
export type SnapshotsReport = {
  readonly directory: string;
  /** Ascending by index; a server starts from the last one. */
  readonly snapshots: readonly SnapshotReport[];
  /** Files of unfinished snapshots. The next start deletes them. */
  readonly unfinished: readonly string[];
};

/**
 * Reads and verifies all snapshots of a stopped server, without changing anything. Damage is part of the result and is not
 * thrown.
 *
 * @throws QuorateError `QUORATE_DATA_LOCKED` if a running server uses the directory, since it replaces snapshots;
 * `QUORATE_STORAGE_FAILED` if a file cannot be read.
 */
export async function inspectFileSnapshots(options: { readonly directory: string }): Promise<SnapshotsReport> {
  return inspectSnapshotsOn(directoryOf(options), nodeFileSystem);
}

/** Like `inspectFileSnapshots`, with any file system. */
export async function inspectSnapshotsOn(path: string, fileSystem: FileSystem): Promise<SnapshotsReport> {
  const place = { fileSystem, directory: resolve(path) };
  return whileNobodyWrites(place, "snapshot-lock", async () => {
    const { indexes, unfinished } = sortSnapshotNames(await fileSystem.list(place.directory));
    const snapshots: SnapshotReport[] = [];
    for (const index of indexes) snapshots.push(await inspectOne(place, index));
    return { directory: place.directory, snapshots, unfinished };
  });
}

async function inspectOne(
  place: { readonly fileSystem: FileSystem; readonly directory: string },
  index: number,
): Promise<SnapshotReport> {
  const file = join(place.directory, snapshotFileName(index));
  let stored: StoredSnapshot | undefined;
  try {
    const snapshot = await openSnapshotFile(place, index);
    stored = snapshot.header.stored;
    await verifySnapshotFile(place.fileSystem, snapshot);
    return { file, index, stored, damage: undefined };
  } catch (error) {
    const damage = damageOf(error);
    if (damage === undefined) throw error;
    return { file, index, stored, damage };
  }
}
