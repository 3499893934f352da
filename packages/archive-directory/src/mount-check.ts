// Tells a new archive from one whose share is not mounted. The directory is missing in both cases.
// If an upload created it on the local disk, it would look healthy, and be lost with its machine.

import { lstat, readdir, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { codeOf } from "@quorate/contracts";

/** Rejects with `ENOENT` if `path` is missing, and would be created in an unused mount point. */
export async function checkMounted(path: string): Promise<void> {
  const existing = await nearestExisting(path);
  // This rejects for a symbolic link into a share that is not mounted.
  await stat(existing);
  if (existing === path || !(await isLikeUnusedMountPoint(existing))) return;
  const message =
    `it does not exist, and is not created in ${existing}, ` +
    "because that folder is empty, like the mount point of a share that is not mounted";
  throw Object.assign(new Error(message), { code: "ENOENT" });
}

async function nearestExisting(path: string): Promise<string> {
  try {
    await lstat(path);
    return path;
  } catch (error) {
    // On Windows, even the drive can be missing.
    if (codeOf(error) !== "ENOENT" || path === dirname(path)) throw error;
    return nearestExisting(dirname(path));
  }
}

/** A new share is empty too, but it is another device than its parent. */
async function isLikeUnusedMountPoint(folder: string): Promise<boolean> {
  const names = await readdir(folder);
  if (names.length > 0) return false;
  const own = await stat(folder);
  const parent = await stat(dirname(folder));
  return own.dev === parent.dev;
}
