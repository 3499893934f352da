// Removes the permissions of other users from a node's files. The stores create private files, but
// files from a copy or an archive may be readable by all.

import { statSync } from "node:fs";
import { chmod, readdir } from "node:fs/promises";
import { join } from "node:path";
import { storeFiles } from "../offline/storages.ts";

const GROUP_AND_OTHERS = 0o077;

/**
 * Removes all permissions of group and others from the stores' files in a directory. Resolves with
 * the names of the files that it has changed.
 *
 * The directory keeps its permissions, because it may hold other files too. Files of other users
 * are not changed.
 */
export async function makeStoreFilesPrivate(directory: string): Promise<readonly string[]> {
  // The store creates a missing directory later, or reports why the directory cannot be read.
  const names = await readdir(directory).catch(() => []);
  const changed: string[] = [];
  for (const name of names.filter(storeFiles.isOne)) {
    const path = join(directory, name);
    // The previous process may still run, and delete files.
    const { mode = 0, uid } = statSync(path, { throwIfNoEntry: false }) ?? {};
    if ((mode & GROUP_AND_OTHERS) === 0 || uid !== process.getuid?.()) continue;
    await chmod(path, mode & 0o700);
    changed.push(name);
  }
  return changed;
}
