// Removes the permissions of other users from a node's files. New files are private, but files from a copy or an archive may
// not be.

import { chmod, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { storeFiles } from "./compose.ts";

const othersMask = 0o077;

/**
 * Takes all permissions of group and others from the store's files in a directory. Resolves with the names of the changed ones.
 * The directory keeps its permissions, since it may hold more than a store, and so do files of other users.
 */
export async function makeStoreFilesPrivate(directory: string): Promise<readonly string[]> {
  // The store makes a missing directory, or reports what is wrong with it.
  const names = await readdir(directory).catch(() => []);
  const changed: string[] = [];
  for (const name of names.filter(storeFiles.isOne)) {
    const path = join(directory, name);
    const { mode, uid } = await stat(path);
    if ((mode & othersMask) === 0 || uid !== process.getuid?.()) continue;
    await chmod(path, mode & 0o700);
    changed.push(name);
  }
  return changed;
}
