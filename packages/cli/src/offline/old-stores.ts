// Opens a stopped node's stores for `recover`.
//
// Loading a store can modify its files, for example to repair a torn write, so with the built-in
// storage adapters we load a copy. The storage interface doesn't tell us where a third-party
// adapter keeps its data, so in that case we load the original, just as starting the node would.

import { existsSync } from "node:fs";
import fs, { cp, mkdir, readdir } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { codeOf, QuorateError } from "@quorate/contracts";
import { shellWord } from "@quorate/contracts/internal";
import { type ClusterData, readClusterData } from "@quorate/raft";
import { checkDataOwner } from "@quorate/raft/internal";
import { UsageError } from "../program/cli.ts";
import { lockDirectory } from "./claim.ts";
import { rejectRunning } from "./running-node.ts";
import type { SelectedStorage } from "./selected-storage.ts";
import { checkRow, checkStore, readRecord } from "./storage-record.ts";
import {
  hasOtherMarker,
  type StorageType,
  type Stores,
  storageTypeOf,
  storeFiles,
  storesIn,
} from "./storages.ts";

/** A data directory and the storage adapter used to access it. */
export type Place = { readonly directory: string; readonly storage: SelectedStorage };

type Work<Result> = (data: ClusterData) => Promise<Result>;

/**
 * Calls `work` with a stopped node's data. Rejects with `QUORATE_DATA_LOCKED` if the node is still
 * running, or `QUORATE_STORAGE_MISMATCH/owner` if the data belongs to an application's own state
 * machine.
 *
 * The temporary copy is made on the same volume as `into`, because the old volume may be read-only
 * or full.
 */
export async function withOldData<Result>(
  old: Place,
  into: string,
  work: Work<Result>,
): Promise<Result> {
  const record = readRecord(old.directory);
  if (record !== undefined) checkRow(old.directory, record, old.storage.type);
  const stores = await old.storage.create(old.directory);
  if (stores.ownType === undefined) return withOriginal(old, stores, work);
  let parent = dirname(resolve(into));
  while (!existsSync(parent) && parent !== dirname(parent)) parent = dirname(parent);
  await using scratch = await fs.mkdtempDisposable(join(parent, `${basename(into)}.reading-`));
  const copyPath = join(scratch.path, "old");
  await copyStoreFiles(stores.ownType, { from: old.directory, to: copyPath });
  await using copy = storesIn(stores.ownType, copyPath);
  return await work(await readOwnData(copy));
}

async function readOwnData(stores: Stores): Promise<ClusterData> {
  const data = await readClusterData(stores);
  checkDataOwner(data, { owner: "quorate", operation: "recover" });
  return data;
}

/**
 * Copies a node's log and snapshot files. Rejects with `QUORATE_DATA_LOCKED` if the node is still
 * running.
 */
export async function copyStoreFiles(
  type: StorageType,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
  await storeFilesIn(from, type);
  await rejectRunning(from, type);
  // List the files again, in case the node changed them just before it stopped.
  const names = await storeFilesIn(from, type);
  await mkdir(to);
  for (const name of names) await cp(join(from, name), join(to, name));
}

async function storeFilesIn(data: string, type: StorageType): Promise<readonly string[]> {
  const names = await readdir(data).catch((cause: unknown) => {
    throw noStore(data, type, cause);
  });
  const found = storageTypeOf(data, names);
  if (!names.some((name) => storeFiles.identities.includes(name))) throw noStore(data, type);
  if (found === type) return names.filter(storeFiles.isOne);
  const message = `"${data}" was written by the "${found}" storage, not "${type}"`;
  throw new UsageError(message, `Add \`--storage ${shellWord(found, "value")}\`.`);
}

async function withOriginal<Result>(
  { directory, storage }: Place,
  unloaded: Stores,
  work: Work<Result>,
): Promise<Result> {
  const record = readRecord(directory);
  const names = await readdir(directory).catch(() => []);
  // Make sure this really is the node's data directory. Otherwise a node with a different directory
  // could be using the store, and locking this one wouldn't detect that. Note that an embedded
  // node's directory has a marker file but no storage record.
  const isOfNode = record === undefined ? hasOtherMarker(names) : record.state === "used";
  if (!isOfNode) throw noStore(directory, storage.type);
  await using _ = await lockDirectory(directory);
  await using stores = unloaded;
  const data = await readOwnData(stores).catch((error: unknown) => {
    const isEmpty = codeOf(error) === "QUORATE_ARGUMENT_INVALID";
    throw isEmpty ? noStore(directory, storage.type, error) : error;
  });
  if (record !== undefined) checkStore(directory, record, data.identity);
  return await work(data);
}

function noStore(data: string, type: string, cause?: unknown): QuorateError {
  const message = `"${data}" doesn't contain any node data that the "${type}" storage can read`;
  const hint =
    "Don't delete the directory. Make sure you're using the node's data directory and storage " +
    "type, either by passing its config file with `--config` or by setting `--data` and " +
    "`--storage`.";
  return new QuorateError({ code: "QUORATE_CONFIG_INVALID", message, hint, cause });
}
