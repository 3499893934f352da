// Makes the database file read-only for other SQLite clients, such as the `sqlite3` shell.
//
// SQLite can only write to a WAL-mode database if it can also write the `-shm` file next to it.
// Creating a directory with that name blocks writes but still allows reads (see "Write-Ahead
// Logging", section 5). Unlike a lock, the directory survives a crash. Unlike file permissions, it
// also stops root, and doesn't carry over to copies of the file. The node isn't affected because it
// opens the file under a different name.

import { mkdirSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { databasePath, type FilesName } from "../pages/file-names.ts";

const sideFileName = /^database-\d+\.sqlite-(?:shm|wal|journal)$/;

/** Write-protects this generation, and removes the protection from the generations it replaces. */
export function protectFromWrites(name: FilesName): void {
  const protection = `${databasePath(name)}-shm`;
  for (const entry of readdirSync(name.directory, { withFileTypes: true })) {
    const path = join(name.directory, entry.name);
    const isProtection = path === protection && entry.isDirectory();
    if (isProtection || !sideFileName.test(entry.name)) continue;
    // Move aside any journal or WAL left by another process. Otherwise the next process to open the
    // database would replay its stale pages over newer ones.
    if (!path.endsWith("-shm") && hasContent(path)) renameSync(path, `${path}.foreign`);
    else rmSync(path, { recursive: true, force: true });
  }
  mkdirSync(protection, { recursive: true });
}

/**
 * Returns an error if another connection has managed to write despite the protection.
 *
 * This is possible for a connection in the node's own process, because SQLite shares the node's WAL
 * index with it. The index then points to the wrong frames, which a leader would replicate with
 * valid checksums.
 */
export function findForeignWriter(databaseFile: string): QuorateError | undefined {
  if (!hasContent(`${databaseFile}-wal`)) return undefined;
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: `another connection wrote to "${databaseFile}" while this node was running`,
    hint:
      "restart this node, which will set that write aside. Only write to the database through " +
      "`openDatabase()`",
    details: { file: databaseFile },
  });
}

function hasContent(path: string): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0;
}
