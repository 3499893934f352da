// Makes the database file read-only for other programs that use SQLite, such as `sqlite3`.
//
// SQLite writes to a database in WAL mode only if it can write the file `-shm` beside it. A
// directory with that name prevents this, and still allows reads: see "Write-Ahead Logging",
// section 5. Unlike a lock, it outlives a crash. Unlike permissions, it also applies to root, and
// does not apply to a copy of the file. The node itself opens the file under another name.

import { mkdirSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { databasePath, type FilesName } from "../pages/file-names.ts";

const sideFileName = /^database-\d+\.sqlite-(?:shm|wal|journal)$/;

/** Protects this generation, and removes the protection of the generations that it replaces. */
export function protectFromWrites(name: FilesName): void {
  const protection = `${databasePath(name)}-shm`;
  for (const entry of readdirSync(name.directory, { withFileTypes: true })) {
    const path = join(name.directory, entry.name);
    const isProtection = path === protection && entry.isDirectory();
    if (isProtection || !sideFileName.test(entry.name)) continue;
    // The next program that opens the file would put the old pages of a journal over newer pages.
    if (!path.endsWith("-shm") && hasContent(path)) renameSync(path, `${path}.foreign`);
    else rmSync(path, { recursive: true, force: true });
  }
  mkdirSync(protection, { recursive: true });
}

/**
 * Returns an error if another connection has written despite the protection.
 *
 * A connection in the node's own process can do so, because SQLite gives it the node's WAL
 * index. That index then names wrong frames, which a leader would replicate with valid checksums.
 */
export function findForeignWriter(databaseFile: string): QuorateError | undefined {
  if (!hasContent(`${databaseFile}-wal`)) return undefined;
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: `another connection has written to ${databaseFile} while this node was running`,
    hint: "start this node again, which sets that write aside. Write only through openDatabase",
    details: { file: databaseFile },
  });
}

function hasContent(path: string): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0;
}
