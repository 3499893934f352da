// Recognizes the data directory of a node that never got past waiting for a cluster, which happens
// when an empty node finds that its archive is already in use. The node has no votes or log
// entries, so a new cluster can safely replace its directory.

import { readdirSync, statSync } from "node:fs";
import fs from "node:fs/promises";
import { basename, join } from "node:path";
import { dataLocked } from "@quorate/contracts/adapter-kit";
import { isBlank } from "@quorate/raft/internal";
import { findHolder } from "@quorate/storage-file/internal";
import { copyStoreFiles } from "./old-stores.ts";
import { DatabaseFolder, storageTypeOf, storeFiles, storesIn } from "./storages.ts";

/** Matches the lock files and socket that a killed node leaves behind. */
const LEFTOVER = /^((snapshot-|driver-)?lock-\d+-[\da-f]+\.(sock|lock|tmp)|driver\.sock)$/;
/** Matches the files that `openDatabase` writes before the cluster has a database. */
const UNCREATED_DATABASE =
  /^(database-0\.[a-z]+(-shm|-wal|\.tmp)?|open(-shm|-wal)?|modified\.txt|scratch-.+)$/;
/**
 * Blank stores are always smaller than this, so checking the size first avoids copying a large
 * store on every startup.
 */
const MAX_BLANK_BYTES = 32 * 2 ** 20;

/**
 * Returns true if the directory, whose contents are listed in `names`, holds no data worth keeping.
 * Rejects with `QUORATE_DATA_LOCKED` if its node is still running.
 */
export async function hasOnlyWaited(directory: string, names: readonly string[]): Promise<boolean> {
  if (!names.every((name) => isWrittenAtStart(directory, name))) return false;
  for (const lock of ["lock", "snapshot-lock", "driver-lock"] as const) {
    const holder = await findHolder(directory, lock);
    if (holder !== undefined) throw dataLocked({ directory, holder });
  }
  const hasLog = names.some((name) => storeFiles.identities.includes(name));
  if (hasLog) return hasBlankStores(directory, names.filter(storeFiles.isOne));
  // There's no log here, so the directory is only safe to replace if the node stopped before
  // writing its first file. If there are any files, the node might be keeping its log elsewhere.
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  return entries.every((entry) => entry.isDirectory() || LEFTOVER.test(entry.name));
}

/**
 * Returns true for files that a node creates at startup. Anything else could belong to the operator
 * and must not be deleted.
 */
function isWrittenAtStart(directory: string, name: string): boolean {
  const { path } = new DatabaseFolder(directory);
  if (name !== basename(path)) return storeFiles.isOne(name) || LEFTOVER.test(name);
  return readdirSync(path).every((file) => UNCREATED_DATABASE.test(file));
}

/**
 * Checks a copy of the stores, because loading the originals could modify the files of a node that
 * does have data.
 */
async function hasBlankStores(directory: string, names: readonly string[]): Promise<boolean> {
  const sizeBytes = names.reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
  if (sizeBytes > MAX_BLANK_BYTES) return false;
  const type = storageTypeOf(directory, names);
  await using scratch = await fs.mkdtempDisposable(`${directory}.reading-`);
  const copyPath = join(scratch.path, "old");
  await copyStoreFiles(type, { from: directory, to: copyPath });
  await using copy = storesIn(type, copyPath);
  return isBlank(await copy.storage.load(), await copy.snapshots.load());
}
