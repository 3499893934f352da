// Creates the stores of a node. If they are not Quorate's own, it also protects their directory:
// see ../offline/claim.ts.

import { readdir } from "node:fs/promises";
import {
  afterPredecessor,
  checkStorageKind,
  type PredecessorOptions,
} from "@quorate/contracts/adapter-kit";
import type { NodeStores } from "@quorate/raft";
import type { StorageContext } from "../adapters.ts";
import type { CheckedConfig } from "../config/types.ts";
import { kindOfRow, lockDirectory, markDirectory } from "../offline/claim.ts";
import { DatabaseFolder, markedKind, ownTypeOf, storesOf } from "../offline/storages.ts";
import { composeStores } from "./compose.ts";

export type ClaimedStores = NodeStores & {
  /** Call it after the start of the node. Before, the storage may not have written its marker. */
  mark(): Promise<void>;
  /** Call it after the node has closed the stores. */
  release(): Promise<void>;
};

/** Rejects with `QUORATE_DATA_LOCKED` or `QUORATE_STORAGE_MISMATCH`. */
export async function claimStores(
  checked: CheckedConfig,
  { onEvent, onWaiting }: Pick<StorageContext, "onEvent"> & Pick<PredecessorOptions, "onWaiting">,
): Promise<ClaimedStores> {
  const { data: directory, storage: section } = checked.config;
  new DatabaseFolder(directory).checkUnmarked();
  const context = { directory, onEvent };
  const stores = await composeStores(checked, context);
  if (ownTypeOf(stores, directory) !== undefined || !stores.storage.supports.durable) {
    return { ...stores, mark: async () => {}, release: async () => {} };
  }
  const lock = await afterPredecessor(() => lockDirectory(directory), { onWaiting });
  const release = async (): Promise<void> => lock[Symbol.asyncDispose]();
  try {
    await rejectOtherStorage(checked, context);
  } catch (error) {
    await release();
    throw error;
  }
  return { ...stores, mark: () => markDirectory(directory, section.type), release };
}

/**
 * A storage that ignores markers takes the directory of another storage for empty, and the node
 * would start without its votes and entries. The key of a row need not be the kind of its storage,
 * so a marker of another kind counts only if the storage finds no identity.
 */
async function rejectOtherStorage(checked: CheckedConfig, context: StorageContext): Promise<void> {
  const { directory } = context;
  const names = await readdir(directory);
  const kind = kindOfRow(checked.config.storage.type);
  if ((markedKind(names) ?? kind) === kind) return;
  const { storage, snapshots } = await composeStores(checked, context);
  await using stores = storesOf(storage, snapshots.store);
  const { identity } = await stores.storage.load();
  if (identity === undefined) checkStorageKind({ directory, names, kind });
}
