// Writes a file for the user, such as a backup, atomically and durably.
//
// The content first goes to a partial file in the same directory. If the process is killed, that
// file stays behind until a later write to the directory deletes it. We recognize abandoned files
// by their age, because a process ID means nothing in another container or on another host.

import { randomUUID } from "node:crypto";
import { lstat, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { syncDirectoryIfPossible } from "./disk/file-system.ts";

export type Replacement = {
  /** The new file's permissions. */
  readonly mode: number;
  /** Fills the empty file at `partial` and fsyncs it. */
  readonly write: (partial: string) => Promise<void>;
};

const partialName = /^quorate-[\da-f-]{36}\.partial$/;
/** A running command gives up long before its file has been idle for this long. */
const ABANDONED_AFTER_MS = 3_600_000;

/** Creates or replaces the file at `path`, which is left as it was if `write` rejects. */
export async function replaceFile(path: string, replacement: Replacement): Promise<void> {
  const partial = partialPathIn(dirname(path));
  try {
    await writeFile(partial, "", { flag: "wx", mode: replacement.mode });
    // Do this first, because the new file may need the space. It's only housekeeping, so a
    // directory that can't be listed mustn't prevent the write.
    await removeAbandoned(partial).catch(() => {});
    await replacement.write(partial);
    await rename(partial, path);
  } catch (error) {
    await rm(partial, { force: true }).catch(() => {});
    throw error;
  }
  await syncDirectoryIfPossible(dirname(path));
}

/** Returns an unused path for a temporary file, which `replaceFile` deletes if it's abandoned. */
export function partialPathIn(directory: string): string {
  // Don't normalize the path, because `..` after a symlink refers to the parent of its target.
  return `${directory}/quorate-${randomUUID()}.partial`;
}

async function removeAbandoned(newFile: string): Promise<void> {
  const directory = dirname(newFile);
  // Measure ages against the new file, because a file server's clock may differ from ours.
  const nowMs = (await stat(newFile)).mtimeMs;
  const removeIfAbandoned = async (name: string): Promise<void> => {
    if (!partialName.test(name)) return;
    const path = `${directory}/${name}`;
    const found = await lstat(path);
    if (found.isFile() && nowMs - found.mtimeMs > ABANDONED_AFTER_MS) await rm(path);
  };
  // Keep any file that we can't examine, and carry on with the others.
  for (const name of await readdir(directory)) await removeIfAbandoned(name).catch(() => {});
}
