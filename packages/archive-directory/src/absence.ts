// Tells an object that does not exist from one that this process cannot see. Both cause ENOENT, but
// a node would take a share that is not mounted for an empty archive, and begin without its data.

import { lstat, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { codeOf } from "@quorate/contracts";

/** Returns a handler for a rejection, which throws unless the key or folder is really absent. */
export function ignoreAbsence(root: string, key: string): (error: unknown) => Promise<undefined> {
  return async (error) => {
    ignoreNoEntry(error);
    // The directory itself was missing, even if its share has been mounted since.
    if (key === "") throw error;
    for (let part = key.replace(/\/$/, ""); part !== "."; part = dirname(part)) {
      await rejectBrokenLink(join(root, part));
    }
    await checkDirectory(root);
    return undefined;
  };
}

/** Rejects unless `path` is a directory, or a link to a directory. */
export async function checkDirectory(path: string): Promise<void> {
  const stats = await stat(path);
  if (stats.isDirectory()) return;
  throw Object.assign(new Error(`${path} is not a directory`), { code: "ENOTDIR" });
}

async function rejectBrokenLink(path: string): Promise<void> {
  const entry = await lstat(path).catch(ignoreNoEntry);
  if (entry?.isSymbolicLink() !== true) return;
  const target = await stat(path).catch(ignoreNoEntry);
  if (target !== undefined) return;
  throw Object.assign(new Error(`${path} is a broken link`), { code: "BROKEN_LINK" });
}

function ignoreNoEntry(error: unknown): undefined {
  if (codeOf(error) === "ENOENT") return undefined;
  throw error;
}
