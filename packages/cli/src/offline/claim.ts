// Locks and marks the data directory of a storage that is not one of Quorate's own.
//
// Such a storage may take no lock, write no marker, or keep its data elsewhere. Without a lock,
// `recover` would load it under a running node, and a load may rewrite its files.

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { StoreIdentity } from "@quorate/contracts";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { writeOutputFile } from "../files/output-file.ts";
import { writeRecord } from "./storage-record.ts";
import { markedKind } from "./storages.ts";

const LOCK_NAME = "service-lock";

/** Creates the directory if it is missing, and locks it. Rejects with `QUORATE_DATA_LOCKED`. */
export async function lockDirectory(directory: string): Promise<AsyncDisposable> {
  await nodeFileSystem.makeDirectory(directory);
  const lock = await nodeFileSystem.lock(directory, LOCK_NAME);
  return { [Symbol.asyncDispose]: () => lock.release() };
}

/** Lists a directory without the files of `lockDirectory`. */
export async function namesBesideLock(directory: string): Promise<readonly string[]> {
  const names = await readdir(directory);
  return names.filter((name) => !name.startsWith(`${LOCK_NAME}-`));
}

/**
 * Records the identity of an initialised store. An application that embeds a node reads no record,
 * so the directory also gets a marker, unless the storage has written its own.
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
