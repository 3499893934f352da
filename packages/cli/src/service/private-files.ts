// Makes a node's files inaccessible to other users. The stores create their files with private
// permissions, but files that were copied or extracted from an archive may be world-readable.

import { statSync } from "node:fs";
import { chmod, readdir } from "node:fs/promises";
import { join } from "node:path";
import { storeFiles } from "../offline/storages.ts";

const GROUP_AND_OTHERS = 0o077;

/**
 * Removes all group and other permissions from the store files in a directory, and resolves with
 * the names of the files it changed.
 *
 * The directory's own permissions are left alone, because it may contain unrelated files. Files
 * owned by other users are skipped.
 */
export async function makeStoreFilesPrivate(directory: string): Promise<readonly string[]> {
  // Ignore errors here. The store will create the directory if it's missing, or report why it can't
  // be read.
  const names = await readdir(directory).catch(() => []);
  const changed: string[] = [];
  for (const name of names.filter(storeFiles.isOne)) {
    const path = join(directory, name);
    // The file may be gone by now, because the previous process could still be running and deleting
    // files.
    const { mode = 0, uid } = statSync(path, { throwIfNoEntry: false }) ?? {};
    if ((mode & GROUP_AND_OTHERS) === 0 || uid !== process.getuid?.()) continue;
    await chmod(path, mode & 0o700);
    changed.push(name);
  }
  return changed;
}
