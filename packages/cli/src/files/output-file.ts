// Writes output files at paths given on the command line. A path might be a device, pipe or
// symlink, so we have to be careful not to replace it with a regular file.

import { createReadStream, fstatSync, fsyncSync, type Stats, statSync } from "node:fs";
import { chmod, chown, open, readlink, rename } from "node:fs/promises";
import { dirname, isAbsolute } from "node:path";
import { codeOf } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem, pathExists, replaceFile } from "@quorate/storage-file/internal";
import { withPath } from "./system-errors.ts";

type Content = Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;

/** A kind of output file, and a pattern that matches within the first `HEAD_BYTES` of one. */
type FileKind = { readonly name: string; readonly pattern: RegExp };

const MAX_LINKS = 40;
const HEAD_BYTES = 65_536;

/**
 * Rejects if writing to `path` would destroy anything other than an earlier file of the given kind.
 * Empty files are allowed, because scripts often create one with `mktemp` first.
 */
export async function rejectOtherFile(path: string, { name, pattern }: FileKind): Promise<void> {
  if (!wouldReplace(path)) return;
  const head = Buffer.concat(await createReadStream(path, { end: HEAD_BYTES - 1 }).toArray());
  if (head.length === 0 || pattern.test(head.toString())) return;
  const hint = "Move it aside, or use a different path.";
  throw invalidOption(`"${path}" already exists and isn't ${name}, so it wasn't replaced`, hint);
}

/** Returns true if `writeOutputFile` would replace an existing file. */
export function wouldReplace(path: string): boolean {
  return pathExists(path) && !isStream(path);
}

/**
 * Writes `content` to `path`.
 *
 * A regular file, or the target of a symlink, is replaced atomically, and is on disk when this
 * resolves. An existing file keeps its permissions and owner, while a new file is created with
 * `mode`. For a device or pipe, the content is streamed as it arrives.
 */
export async function writeOutputFile(path: string, content: Content, mode: number): Promise<void> {
  const found = statSync(path, { throwIfNoEntry: false });
  if (isStream(path)) {
    await writeChunks(path, content, { flag: "a", mode }).catch((error: unknown) => {
      throw withPath(error, path);
    });
    return;
  }
  const write = (partial: string) =>
    writeChunks(partial, content, { flag: "w", mode, like: found });
  const target = await followLinks(path);
  await replaceFile(target, { mode, write }).catch((error: unknown) => {
    throw withPath(error, path);
  });
}

/**
 * Returns true if `writeOutputFile` streams directly to this path, which means a failed write can't
 * be undone.
 */
export function isStream(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  return found !== undefined && (!found.isFile() || isStandardOutput(path));
}

/** Copies a file and fsyncs the copy, which is readable only by its owner. */
export function copyDurably({ from, to }: { from: string; to: string }): Promise<void> {
  // Create the read stream lazily. If it failed before anything was reading from it, the unhandled
  // error would crash the process.
  const content = { [Symbol.asyncIterator]: () => createReadStream(from)[Symbol.asyncIterator]() };
  return writeChunks(to, content, { flag: "w", mode: 0o600 });
}

/**
 * Renames a file or directory, then fsyncs the parent directory so that the rename survives a power
 * failure.
 */
export async function renameDurably(from: string, to: string): Promise<void> {
  await rename(from, to);
  await nodeFileSystem.syncDirectory(dirname(to));
}

/**
 * Returns true if `path` refers to the same file as stdout, as `/dev/stdout` does. In that case the
 * command must not print anything else to stdout.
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

/**
 * Writes the chunks one at a time and fsyncs by descriptor, because under Yarn Plug'n'Play
 * `writeFile` doesn't accept iterables and file handles don't support `sync`.
 */
async function writeChunks(
  path: string,
  content: Content,
  { flag, mode, like }: { flag: "a" | "w"; mode: number; like?: Stats | undefined },
): Promise<void> {
  const file = await open(path, flag, mode);
  try {
    for await (const chunk of content) await file.appendFile(chunk);
    if (like !== undefined) await copyAccess(like, path);
    // Only fsync regular files, since the call fails on pipes and devices.
    if (fstatSync(file.fd).isFile()) fsyncSync(file.fd);
  } finally {
    await file.close();
  }
}

/** Follows a chain of symlinks and returns the final path, which doesn't have to exist. */
async function followLinks(path: string): Promise<string> {
  let target = path;
  for (let links = 0; links < MAX_LINKS; links += 1) {
    const next = await readlink(target).catch((error: unknown) => {
      // `readlink` fails with EINVAL if the path isn't a symlink.
      if (codeOf(error) === "EINVAL" || codeOf(error) === "ENOENT") return undefined;
      throw error;
    });
    if (next === undefined) break;
    // Don't normalize the path, because `..` after a symlink refers to the parent of the link's
    // target.
    target = isAbsolute(next) ? next : `${dirname(target)}/${next}`;
  }
  return target;
}

async function copyAccess({ mode, uid, gid }: Stats, path: string): Promise<void> {
  // Only root is allowed to change a file's owner.
  if (process.getuid?.() === 0) await chown(path, uid, gid);
  await chmod(path, mode & 0o777);
}
