// Writes files that are named on the command line. Devices, pipes and symbolic links are written to and not replaced.

import {
  closeSync,
  createWriteStream,
  fstatSync,
  fsyncSync,
  openSync,
  type Stats,
  statSync,
} from "node:fs";
import { chmod, chown, readlink, rename, rm } from "node:fs/promises";
import { dirname, isAbsolute } from "node:path";
import { pipeline } from "node:stream/promises";
import { codeOf } from "@quorate/contracts";

type Content = Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;

const mostLinks = 40;

/**
 * Writes content to a file. A regular file, also behind symbolic links, is replaced when all of the content is on disk, or keeps
 * what it has; it keeps permissions and owner, and a new one gets `mode`. Anything else is written to as the content comes.
 */
export async function writeOutputFile(path: string, content: Content, mode: number): Promise<void> {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found !== undefined && (!found.isFile() || isStandardOutput(path))) {
    await pipeline(content, createWriteStream(path, { flags: "a" }));
    return;
  }
  const target = await followLinks(path);
  const partial = `${target}.${process.pid}.partial`;
  try {
    await pipeline(content, createWriteStream(partial, { mode, flush: true }));
    if (found !== undefined) await copyAccess(found, partial);
    await rename(partial, target);
  } catch (error) {
    await rm(partial, { force: true });
    throw error;
  }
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

/** Whether a path leads to where standard output goes, as `/dev/stdout` does: nothing else may then be written there. */
export function isStandardOutput(path: string): boolean {
  const [found, output] = [statSync(path, { throwIfNoEntry: false }), fstatSync(1)];
  return (
    found !== undefined &&
    !found.isCharacterDevice() &&
    found.dev === output.dev &&
    found.ino === output.ino
  );
}

/** The path at the end of a chain of symbolic links, which need not exist. */
async function followLinks(path: string): Promise<string> {
  let target = path;
  for (let links = 0; links < mostLinks; links += 1) {
    const next = await readlink(target).catch((error: unknown) => {
      // EINVAL: this is no link.
      if (codeOf(error) === "EINVAL" || codeOf(error) === "ENOENT") return undefined;
      throw error;
    });
    if (next === undefined) break;
    // Not normalised: `..` after a symbolic link refers to the parent of the link's target.
    target = isAbsolute(next) ? next : `${dirname(target)}/${next}`;
  }
  return target;
}

async function copyAccess({ mode, uid, gid }: Stats, path: string): Promise<void> {
  // Only the system's administrator may give files away.
  if (process.getuid?.() === 0) await chown(path, uid, gid);
  await chmod(path, mode & 0o777);
}
