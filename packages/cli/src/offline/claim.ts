// Locks and marks the data directory of a storage that is not one of Quorate's own.
//
// Such a storage may take no lock, write no marker, or keep its data elsewhere. Without a lock,
// `recover` would load it under a running node, and a load may rewrite its files. Without a marker,
// the directory would look empty to every other storage.

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { writeOutputFile } from "../files/output-file.ts";
import { filesOfStorage, markedKind } from "./storages.ts";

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

/** Writes the marker for the row `type`, unless the initialised storage has written its own. */
export async function markDirectory(directory: string, type: string): Promise<void> {
  if (markedKind(await readdir(directory)) !== undefined) return;
  const text = `This is the data directory of a node with the storage "${type}".\n`;
  await writeOutputFile(join(directory, markerFileName(kindOfRow(type))), [text], 0o600);
  await nodeFileSystem.syncDirectory(directory);
}

/** Returns the kind in the marker for a row. It is never the kind of one of our own storages. */
export function kindOfRow(type: string): string {
  const kind = type.toLowerCase().replaceAll(/[^a-z\d]/g, "");
  return kind === "" || Object.hasOwn(filesOfStorage, kind) ? `other${kind}` : kind;
}
