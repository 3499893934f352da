// Locks and marks the data directory on behalf of a third-party storage adapter.
//
// We can't assume that these adapters take a lock, write a marker file or even keep their data in
// the directory. Without a lock, `recover` could load the store while a node is using it, which is
// unsafe because loading can rewrite files.

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { StoreIdentity } from "@quorate/contracts";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { writeOutputFile } from "../files/output-file.ts";
import { writeRecord } from "./storage-record.ts";
import { markedKind } from "./storages.ts";

const LOCK_NAME = "service-lock";

/**
 * Locks the directory, creating it if necessary. Rejects with `QUORATE_DATA_LOCKED` if it's already
 * in use.
 */
export async function lockDirectory(directory: string): Promise<AsyncDisposable> {
  await nodeFileSystem.makeDirectory(directory);
  const lock = await nodeFileSystem.lock(directory, LOCK_NAME);
  return { [Symbol.asyncDispose]: () => lock.release() };
}

/** Lists a directory, leaving out the lock files created by `lockDirectory`. */
export async function listWithoutLockFiles(directory: string): Promise<readonly string[]> {
  const names = await readdir(directory);
  return names.filter((name) => !name.startsWith(`${LOCK_NAME}-`));
}

/**
 * Records the identity of an initialized store. Applications that embed a node don't read this
 * record, so we also write a marker file unless the storage adapter has already written one.
 */
export async function markUsed(
  directory: string,
  storage: string,
  { incarnation }: StoreIdentity,
): Promise<void> {
  if (markedKind(await readdir(directory)) === undefined) {
    await writeOutputFile(join(directory, markerFileName("service")), [], 0o600);
  }
  await writeRecord(directory, { storage, state: "used", incarnation });
}
