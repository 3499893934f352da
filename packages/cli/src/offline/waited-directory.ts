// Recognizes the directory of a node that has only waited, as an empty node does beside a used
// archive. It has no vote and no entry, so a new cluster can replace it without any loss.

import { readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { dataLocked } from "@quorate/contracts/adapter-kit";
import { isBlank } from "@quorate/raft/internal";
import { findHolder } from "@quorate/storage-file/internal";
import { createScratch } from "../files/output-file.ts";
import { copyStoreFiles } from "./old-stores.ts";
import { DatabaseFolder, storageTypeOf, storeFiles, storesIn } from "./storages.ts";

/** The locks and the socket that a killed node leaves behind. */
const LEFTOVER = /^((snapshot-|driver-)?lock-\d+-[\da-f]+\.(sock|lock|tmp)|driver\.sock)$/;
/** The files that `openDatabase` writes before the cluster has a database. */
const UNCREATED_DATABASE =
  /^(database-0\.[a-z]+(-shm|-wal|\.tmp)?|open(-shm|-wal)?|modified\.txt|scratch-.+)$/;
/** A blank store is smaller. The limit avoids a copy of a large store at every start. */
const MAX_BLANK_BYTES = 32 * 2 ** 20;

/** `names` lists the directory. Rejects with `QUORATE_DATA_LOCKED` if its node still waits. */
export async function hasOnlyWaited(directory: string, names: readonly string[]): Promise<boolean> {
  if (!names.every((name) => isWrittenAtStart(directory, name))) return false;
  for (const lock of ["lock", "snapshot-lock", "driver-lock"] as const) {
    const holder = await findHolder(directory, lock);
    if (holder !== undefined) throw dataLocked({ directory, holder });
  }
  const hasLog = names.some((name) => storeFiles.identities.includes(name));
  if (hasLog) return hasBlankStores(directory, names.filter(storeFiles.isOne));
  // The start has ended before its first file. With any file, the node may have its log elsewhere.
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  return entries.every((entry) => entry.isDirectory() || LEFTOVER.test(entry.name));
}

/** Any other file may be the operator's, and must not be deleted. */
function isWrittenAtStart(directory: string, name: string): boolean {
  const { path } = new DatabaseFolder(directory);
  if (name !== basename(path)) return storeFiles.isOne(name) || LEFTOVER.test(name);
  return readdirSync(path).every((file) => UNCREATED_DATABASE.test(file));
}

/** Loads a copy, because a load may change the files of a node with data. */
async function hasBlankStores(directory: string, names: readonly string[]): Promise<boolean> {
  const sizeBytes = names.reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
  if (sizeBytes > MAX_BLANK_BYTES) return false;
  const type = storageTypeOf(directory, names);
  await using scratch = await createScratch(`${directory}.reading-`);
  const copyPath = join(scratch.path, "old");
  await copyStoreFiles(type, { from: directory, to: copyPath });
  await using copy = storesIn(type, copyPath);
  return isBlank(await copy.storage.load(), await copy.snapshots.load());
}
