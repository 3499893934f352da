// Finds a place for temporary files in a container whose root file system is read-only.
//
// SQLite needs such files once a statement journal or a sort outgrows its memory. Without a place
// for them, small transactions work, and larger ones fail with "disk I/O error".

import { accessSync, constants } from "node:fs";
import { tmpdir } from "node:os";
import { nodeSqlite } from "./node-sqlite.ts";

/** Docker and Kubernetes keep this directory writable, but give it only 64 MiB. */
const SHARED_MEMORY = "/dev/shm";

/** Returns the parent of the temporary directories that belong to no data directory. */
export function temporaryRoot(): string {
  return [tmpdir(), SHARED_MEMORY].find(isWritable) ?? tmpdir();
}

/**
 * Lets all connections of this process keep their temporary files in `directory`, unless they have
 * a place. The system's place comes first, because a large sort could fill the disk of the log.
 */
export function offerForTemporaryFiles(directory: string): void {
  // "Temporary Files Used By SQLite", section 5.
  const { SQLITE_TMPDIR = "", TMPDIR = "" } = process.env;
  if ([SQLITE_TMPDIR, TMPDIR, "/var/tmp", "/usr/tmp", "/tmp", "."].some(isWritable)) return;

  // SQLite reads those variables only once, so it may be too late to set them.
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
