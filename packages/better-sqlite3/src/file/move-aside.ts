// Replaces an ordinary SQLite file with the marker, keeping the old file under a new name.
//
// The file and its WAL are hard-linked to their new names before the old names are removed. This
// ensures that a crash can't separate them or leave the path free for an empty database to be
// created. Several nodes on one server may do this to the same file concurrently.

import { randomUUID } from "node:crypto";
import { constants, existsSync, linkSync, readFileSync, rmSync, statSync } from "node:fs";
import { copyFile, link, open } from "node:fs/promises";
import { dirname } from "node:path";
import { codeOf } from "@quorate/contracts";
import { nodeFileSystem, pathExists } from "@quorate/storage-file/internal";
import { contentOf, writeMarker } from "./marker.ts";

/**
 * These files have to be moved too. Otherwise SQLite would read the first page from them and never
 * notice the marker.
 */
const JOURNALS = ["-wal", "-journal"];

export function hasJournal(file: string): boolean {
  return JOURNALS.some((suffix) => pathExists(file + suffix));
}

/**
 * Replaces `file` with the marker. Returns the old file's new path, or undefined if it had no data.
 */
export async function replaceWithMarker(file: string): Promise<string | undefined> {
  const parts = contentOf(file) === "plain" ? ["", ...JOURNALS] : JOURNALS;
  const aside = freeNameFor(file, parts);
  for (const suffix of parts) await keep(file + suffix, aside + suffix);
  // If another node wrote the marker first, we've linked to the marker rather than to the data.
  if (contentOf(aside) === "marker") rmSync(aside, { force: true });
  if (pathExists(aside)) await nodeFileSystem.syncDirectory(dirname(file));
  writeMarker(file);
  // Fsync before deleting the WAL, or a power failure could bring the old file back without it. If
  // the marker didn't replace any data we can skip this, since the next startup would rewrite it.
  if (pathExists(aside)) await nodeFileSystem.syncDirectory(dirname(file));
  for (const suffix of [...JOURNALS, "-shm"]) rmSync(file + suffix, { force: true });
  return parts.includes("") && pathExists(aside) ? aside : undefined;
}

/**
 * Returns true if a process has the file open in WAL mode, in which case it would carry on writing
 * to the file after the move. In other journal modes, SQLite detects the move itself. This check
 * only works on Linux, and returns false elsewhere.
 */
export function isInUse(file: string): boolean {
  const inode = inodeOf(`${file}-shm`);
  if (inode === undefined || !existsSync("/proc/locks")) return false;
  // Every connection holds a lock on byte 128. See "WAL-mode File Format" in the SQLite docs.
  return new RegExp(`:${inode} \\d+ 128$`, "m").test(readFileSync("/proc/locks", "utf8"));
}

/**
 * Returns true if the file is a mount point or is in a read-only directory. Trying to create a hard
 * link detects both cases.
 */
export function isImmovable(file: string): boolean {
  const trial = `${file}.${randomUUID()}.tmp`;
  try {
    linkSync(file, trial);
    rmSync(trial);
    return false;
  } catch (error) {
    const code = codeOf(error);
    return code === "EXDEV" || code === "EROFS" || code === "EACCES";
  }
}

/** Picks a new name for the old file, reusing one if an earlier attempt already linked it. */
function freeNameFor(file: string, parts: readonly string[]): string {
  for (let number = 1; ; number += 1) {
    const name = `${file}.before-quorate${number === 1 ? "" : `-${number}`}`;
    const isKept = (suffix: string) =>
      pathExists(name + suffix) && inodeOf(name + suffix) === inodeOf(file + suffix);
    // This check must come before `isKept`. Otherwise, if another node created the link between the
    // two checks, we'd make a second copy.
    const isUnused = !pathExists(name) && !hasJournal(name);
    if (isUnused || parts.some(isKept)) return name;
  }
}

async function keep(from: string, to: string): Promise<void> {
  try {
    await link(from, to);
  } catch (error) {
    const inode = inodeOf(from);
    if (inode === undefined || inode === inodeOf(to) || contentOf(from) === "marker") return;
    // Don't fall back to copying a mount point. It can't be replaced, so every startup would leave
    // another copy behind.
    if (codeOf(error) === "EXDEV") throw error;
    // Fall back to copying, because some file systems don't support hard links.
    await copyFile(from, to, constants.COPYFILE_EXCL);
    await using copy = await open(to, "r+");
    await copy.sync();
  }
}

function inodeOf(path: string): bigint | undefined {
  return statSync(path, { bigint: true, throwIfNoEntry: false })?.ino;
}
