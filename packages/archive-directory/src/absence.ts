// Distinguishes an object that really doesn't exist from one that this process just can't see. Both
// result in ENOENT, but if we confused them, a node would treat an unmounted network share as an
// empty archive and start without its data.

import { lstat, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { codeOf } from "@quorate/contracts";

/**
 * Returns a `catch` handler that swallows the error only if the key or folder really doesn't exist.
 */
export function ignoreAbsence(root: string, key: string): (error: unknown) => Promise<undefined> {
  return async (error) => {
    ignoreNoEntry(error);
    // The archive root itself was missing. That's an error even if the share has been mounted
    // since.
    if (key === "") throw error;
    for (let part = key.replace(/\/$/, ""); part !== "."; part = dirname(part)) {
      await rejectBrokenLink(join(root, part));
    }
    await checkDirectory(root);
    return undefined;
  };
}

/** Rejects unless `path` is a directory or a symlink to one. */
export async function checkDirectory(path: string): Promise<void> {
  const stats = await stat(path);
  if (stats.isDirectory()) return;
  throw Object.assign(new Error(`"${path}" is not a directory`), { code: "ENOTDIR" });
}

async function rejectBrokenLink(path: string): Promise<void> {
  const entry = await lstat(path).catch(ignoreNoEntry);
  if (entry?.isSymbolicLink() !== true) return;
  const target = await stat(path).catch(ignoreNoEntry);
  if (target !== undefined) return;
  throw Object.assign(new Error(`"${path}" is a broken symlink`), { code: "BROKEN_LINK" });
}

function ignoreNoEntry(error: unknown): undefined {
  if (codeOf(error) === "ENOENT") return undefined;
  throw error;
}
