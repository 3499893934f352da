// Writes the files that a user names on the command line. Such a path may be a device, a pipe or a
// symbolic link, and none of these may be replaced by a regular file.

import { createReadStream, fstatSync, fsyncSync, type Stats, statSync } from "node:fs";
import { chmod, chown, mkdtemp, open, readlink, rename, rm } from "node:fs/promises";
import { dirname, isAbsolute } from "node:path";
import { codeOf } from "@quorate/contracts";
import { nodeFileSystem } from "@quorate/storage-file/internal";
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
  if (isStream(path)) {
    await writeChunks(path, content, { flag: "a", mode }).catch((error: unknown) => {
      throw withPath(error, path);
    });
    return;
  }
  const target = await followLinks(path);
  const partial = `${target}.${process.pid}.partial`;
  try {
    await writeChunks(partial, content, { flag: "w", mode });
    if (found !== undefined) await copyAccess(found, partial);
    await rename(partial, target);
  } catch (error) {
    await rm(partial, { force: true });
    throw withPath(error, path);
  }
}

/** Returns true if `writeOutputFile` cannot take back the bytes of a write that fails. */
export function isStream(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  return found !== undefined && (!found.isFile() || isStandardOutput(path));
}

/** Creates a copy that only its owner can read, and resolves when its content is on disk. */
export function copyDurably({ from, to }: { from: string; to: string }): Promise<void> {
  // A stream that fails before it has a reader would end the process, so it is created late.
  const content = { [Symbol.asyncIterator]: () => createReadStream(from)[Symbol.asyncIterator]() };
  return writeChunks(to, content, { flag: "w", mode: 0o600 });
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
  await nodeFileSystem.syncDirectory(dirname(to));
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

/** Under Yarn's Plug'n'Play, `writeFile` accepts no iterable, and a file handle cannot sync. */
async function writeChunks(
  path: string,
  content: Content,
  { flag, mode }: { flag: "a" | "w"; mode: number },
): Promise<void> {
  const file = await open(path, flag, mode);
  try {
    for await (const chunk of content) await file.appendFile(chunk);
    // Pipes and devices reject a sync.
    if (fstatSync(file.fd).isFile()) fsyncSync(file.fd);
  } finally {
    await file.close();
  }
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
