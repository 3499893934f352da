// Replaces a plain SQLite file with the marker, and keeps that file under another name.
//
// The file and its WAL get hard links before their old names are removed. So a crash never
// separates them, and never leaves the name free for an empty database. The nodes of one machine
// may do this to the same file at once.

import { randomUUID } from "node:crypto";
import { constants, existsSync, linkSync, readFileSync, rmSync, statSync } from "node:fs";
import { copyFile, link, open } from "node:fs/promises";
import { dirname } from "node:path";
import { codeOf } from "@quorate/contracts";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { contentOf, writeMarker } from "./marker.ts";

/** SQLite would read its first page from these, and so would not notice the marker. */
const JOURNALS = ["-wal", "-journal"];

export function hasJournal(file: string): boolean {
  return JOURNALS.some((suffix) => existsSync(file + suffix));
}

/** Returns the new name of the file, or undefined if it had no content. */
export async function replaceWithMarker(file: string): Promise<string | undefined> {
  const parts = contentOf(file) === "plain" ? ["", ...JOURNALS] : JOURNALS;
  const aside = freeNameFor(file, parts);
  for (const suffix of parts) await keep(file + suffix, aside + suffix);
  // Another node has written the marker meanwhile, so the new link has no data.
  if (contentOf(aside) === "marker") rmSync(aside, { force: true });
  if (existsSync(aside)) await nodeFileSystem.syncDirectory(dirname(file));
  writeMarker(file);
  // Otherwise a loss of power could bring the plain file back, without its WAL. A marker that has
  // replaced no data needs no sync, because the next start writes it again.
  if (existsSync(aside)) await nodeFileSystem.syncDirectory(dirname(file));
  for (const suffix of [...JOURNALS, "-shm"]) rmSync(file + suffix, { force: true });
  return parts.includes("") && existsSync(aside) ? aside : undefined;
}

/**
 * True if a program has the file open in WAL mode. It would go on writing to the file under its new
 * name. In the other modes, SQLite notices the move itself. Always false except on Linux.
 */
export function isInUse(file: string): boolean {
  const inode = inodeOf(`${file}-shm`);
  if (inode === undefined || !existsSync("/proc/locks")) return false;
  // Every connection locks byte 128: "WAL-mode File Format".
  return new RegExp(`:${inode} \\d+ 128$`, "m").test(readFileSync("/proc/locks", "utf8"));
}

/** True if the file is a mount point, or in a read-only folder. A trial link reveals both. */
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

/** A name is also free if an earlier attempt has given it to the same file. */
function freeNameFor(file: string, parts: readonly string[]): string {
  for (let number = 1; ; number += 1) {
    const name = `${file}.before-quorate${number === 1 ? "" : `-${number}`}`;
    const isKept = (suffix: string) =>
      existsSync(name + suffix) && inodeOf(name + suffix) === inodeOf(file + suffix);
    // Check before `isKept`, or a link that another node makes in between would cause a second
    // copy.
    const isUnused = !existsSync(name) && !hasJournal(name);
    if (isUnused || parts.some(isKept)) return name;
  }
}

async function keep(from: string, to: string): Promise<void> {
  try {
    await link(from, to);
  } catch (error) {
    const inode = inodeOf(from);
    if (inode === undefined || inode === inodeOf(to) || contentOf(from) === "marker") return;
    // A file that is a mount point cannot be replaced, so each start would leave a further copy.
    if (codeOf(error) === "EXDEV") throw error;
    // Some file systems have no hard links.
    await copyFile(from, to, constants.COPYFILE_EXCL);
    await using copy = await open(to, "r+");
    await copy.sync();
  }
}

function inodeOf(path: string): bigint | undefined {
  return statSync(path, { bigint: true, throwIfNoEntry: false })?.ino;
}
