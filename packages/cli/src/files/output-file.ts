// Writes the files that a user names on the command line. Such a path may be a device, a pipe or a
// symbolic link, and none of these may be replaced by a regular file.

import { closeSync, fstatSync, fsyncSync, openSync, type Stats, statSync } from "node:fs";
import { chmod, chown, mkdtemp, readlink, rename, rm, writeFile } from "node:fs/promises";
import { dirname, isAbsolute } from "node:path";
import { codeOf } from "@quorate/contracts";
import { withPath } from "./system-errors.ts";

type Content = Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;

const MAX_LINKS = 40;

/**
 * Writes content to a path.
 *
 * A regular file is replaced atomically when all content is on disk, even behind symbolic links. It
 * keeps its permissions and its owner, and a new file gets `mode`. A device or a pipe receives the
 * content as it arrives.
 */
export async function writeOutputFile(path: string, content: Content, mode: number): Promise<void> {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found !== undefined && (!found.isFile() || isStandardOutput(path))) {
    await writeFile(path, content, { flag: "a" }).catch((error: unknown) => {
      throw withPath(error, path);
    });
    return;
  }
  const target = await followLinks(path);
  const partial = `${target}.${process.pid}.partial`;
  try {
    // A write stream would open the file in the background. If the content failed at once, the
    // file could then appear after its removal below.
    await writeFile(partial, content, { mode, flush: true });
    if (found !== undefined) await copyAccess(found, partial);
    await rename(partial, target);
  } catch (error) {
    await rm(partial, { force: true });
    throw withPath(error, path);
  }
}

/** Creates a directory that is removed when the result is disposed of. */
export async function createScratch(
  prefix: string,
): Promise<AsyncDisposable & { readonly path: string }> {
  const path = await mkdtemp(prefix);
  return { path, [Symbol.asyncDispose]: () => rm(path, { recursive: true, force: true }) };
}

/** Renames a file or directory, and resolves when the new name survives a loss of power. */
export async function renameDurably(from: string, to: string): Promise<void> {
  await rename(from, to);
  syncDirectory(dirname(to));
}

/** Makes the names in a directory survive a loss of power. */
export function syncDirectory(path: string): void {
  // Windows cannot flush directories.
  if (process.platform === "win32") return;
  const directory = openSync(path, "r");
  try {
    fsyncSync(directory);
  } finally {
    closeSync(directory);
  }
}

/**
 * Returns true if a path leads to the target of standard output, as `/dev/stdout` does. The command
 * must then print nothing else to standard output.
 */
export function isStandardOutput(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  const output = fstatSync(1);
  return (
    found !== undefined &&
    !found.isCharacterDevice() &&
    found.dev === output.dev &&
    found.ino === output.ino
  );
}

/** Returns the path at the end of a chain of symbolic links. No file needs to exist there. */
async function followLinks(path: string): Promise<string> {
  let target = path;
  for (let links = 0; links < MAX_LINKS; links += 1) {
    const next = await readlink(target).catch((error: unknown) => {
      // EINVAL means that the path is not a link.
      if (codeOf(error) === "EINVAL" || codeOf(error) === "ENOENT") return undefined;
      throw error;
    });
    if (next === undefined) break;
    // The path is not normalized, because `..` after a symbolic link refers to the parent of the
    // link's target.
    target = isAbsolute(next) ? next : `${dirname(target)}/${next}`;
  }
  return target;
}

async function copyAccess({ mode, uid, gid }: Stats, path: string): Promise<void> {
  // Only root may change the owner of a file.
  if (process.getuid?.() === 0) await chown(path, uid, gid);
  await chmod(path, mode & 0o777);
}
