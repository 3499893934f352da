// Finds somewhere to put temporary files when running in a container with a read-only root file
// system.
//
// SQLite spills to temporary files when a statement journal or a sort no longer fits in memory. If
// it has nowhere to create them, small transactions work but larger ones fail with "disk I/O
// error".

import { accessSync, constants } from "node:fs";
import { tmpdir } from "node:os";
import { nodeSqlite } from "./node-sqlite.ts";

/** A fallback that stays writable under Docker and Kubernetes, although they limit it to 64 MiB. */
const SHARED_MEMORY = "/dev/shm";

/** Returns the parent directory for temporary directories that aren't tied to a data directory. */
export function temporaryRoot(): string {
  return [tmpdir(), SHARED_MEMORY].find(isWritable) ?? tmpdir();
}

/**
 * Makes every SQLite connection in this process put its temporary files in `directory`, unless
 * SQLite already has somewhere to put them. The system's temporary directory is preferred, because
 * a large sort could fill up the disk that holds the Raft log.
 */
export function offerForTemporaryFiles(directory: string): void {
  // These are the directories that SQLite tries, according to section 5 of "Temporary Files Used By
  // SQLite".
  const { SQLITE_TMPDIR = "", TMPDIR = "" } = process.env;
  if ([SQLITE_TMPDIR, TMPDIR, "/var/tmp", "/usr/tmp", "/tmp", "."].some(isWritable)) return;

  // Use the pragma rather than an environment variable, because SQLite only reads those variables
  // once and may already have done so.
  using connection = new (nodeSqlite().DatabaseSync)(":memory:");
  const setting = connection.prepare("pragma temp_store_directory").get();
  const earlier = String(setting?.["temp_store_directory"] ?? "");
  if (earlier !== SHARED_MEMORY && isWritable(earlier)) return;
  connection.exec(`pragma temp_store_directory = '${directory.replaceAll("'", "''")}'`);
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
