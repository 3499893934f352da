// Creates a node's stores. For third-party storage adapters, this also locks the data directory and
// ties it to the store (see claim.ts and storage-record.ts in ../offline).

import { readdir } from "node:fs/promises";
import { type LogStorage, QuorateError } from "@quorate/contracts";
import { afterPredecessor, type PredecessorOptions } from "@quorate/contracts/adapter-kit";
import type { NodeStores } from "@quorate/raft";
import type { StorageContext } from "../adapters.ts";
import type { CheckedConfig } from "../config/types.ts";
import { lockDirectory, markUsed } from "../offline/claim.ts";
import {
  checkRow,
  checkStore,
  readRecord,
  type StorageRecord,
  writeRecord,
} from "../offline/storage-record.ts";
import { DatabaseFolder, hasOtherMarker, markedKind, ownTypeOf } from "../offline/storages.ts";
import { composeStores } from "./compose.ts";

export type ClaimedStores = NodeStores & {
  /** Unlocks the data directory. Call this after the node has closed the stores. */
  release(): Promise<void>;
};

/** A data directory and its storage adapter's key in the adapter table. */
type Claim = { readonly directory: string; readonly type: string };

/**
 * Creates the stores and claims their directory. Both this function and the returned storage's
 * `load` can reject with `QUORATE_DATA_LOCKED` or `QUORATE_STORAGE_MISMATCH`.
 */
export async function claimStores(
  checked: CheckedConfig,
  { onEvent, onWaiting }: Pick<StorageContext, "onEvent"> & Pick<PredecessorOptions, "onWaiting">,
): Promise<ClaimedStores> {
  const { data: directory, storage: section } = checked.config;
  new DatabaseFolder(directory).checkUnmarked();
  const stores = await composeStores(checked, { directory, onEvent });
  const needsNoClaim =
    !stores.storage.supports.durable ||
    (ownTypeOf(stores, directory) !== undefined && readRecord(directory) === undefined);
  if (needsNoClaim) return { ...stores, release: async () => {} };
  const lock = await afterPredecessor(() => lockDirectory(directory), { onWaiting });
  const release = async (): Promise<void> => lock[Symbol.asyncDispose]();
  try {
    const claim = { directory, type: section.type };
    const record = await claimRecord(claim);
    return { ...stores, storage: withRecord(stores.storage, claim, record), release };
  } catch (error) {
    await release();
    throw error;
  }
}

/**
 * Reads or creates the storage record. Resolves with undefined if the directory came from an
 * embedded node, which only writes a marker file.
 */
async function claimRecord(claim: Claim): Promise<StorageRecord | undefined> {
  const { directory, type } = claim;
  const found = readRecord(directory);
  if (found !== undefined) {
    checkRow(directory, found, type);
    return found;
  }
  const names = await readdir(directory);
  if (hasOtherMarker(names)) return undefined;
  if (markedKind(names) !== undefined) throw await otherStorage(claim);
  const record: StorageRecord = { storage: type, state: "new" };
  await writeRecord(directory, record);
  return record;
}

/**
 * Wraps a storage adapter so that it refuses to load a store that doesn't match the record, and
 * updates the record when the store is given an identity.
 */
function withRecord(
  storage: LogStorage,
  claim: Claim,
  record: StorageRecord | undefined,
): LogStorage {
  const { directory, type } = claim;
  return {
    async load() {
      const stored = await storage.load();
      const { identity } = stored;
      if (record !== undefined) checkStore(directory, record, identity);
      else if (identity === undefined) throw await otherStorage(claim);
      const isUnrecorded = identity !== undefined && record?.state !== "used";
      if (isUnrecorded) await markUsed(directory, type, identity);
      return stored;
    },
    async initialise(identity) {
      // Record the incarnation before initializing the store. Otherwise a crash could leave behind
      // an identity that looks like another node's on the next startup.
      const { incarnation } = identity;
      await writeRecord(directory, { storage: type, state: "new", incarnation });
      await storage.initialise(identity);
      await markUsed(directory, type, identity);
    },
    supports: storage.supports,
    directory: storage.directory ?? directory,
    get isDiskLow() {
      return storage.isDiskLow === true;
    },
    get freeBytes() {
      return storage.freeBytes;
    },
    write: (write) => storage.write(write),
    writeMetadata: (metadata) => storage.writeMetadata(metadata),
    read: (range) => storage.read(range),
    compact: (base) => storage.compact(base),
    findLostFile: () => storage.findLostFile?.(),
    close: () => storage.close(),
  };
}

/**
 * Builds the error for a directory written by a different storage adapter. Without this check, an
 * adapter that ignores marker files would start the node without its votes and log entries.
 */
async function otherStorage({ directory, type }: Claim): Promise<QuorateError> {
  const kind = markedKind(await readdir(directory));
  return new QuorateError({
    code: "QUORATE_STORAGE_MISMATCH",
    message:
      `"${directory}" was written by the "${kind}" storage and has no data for the "${type}" ` +
      "storage",
    hint:
      "Start the node with the storage type that wrote this directory. To change the storage " +
      "type, either move the directory aside while a majority of the cluster is running, or " +
      "restore a backup with `--storage`, which loses all writes made since the backup.",
  });
}
