// The mark of a data directory whose cluster has a database of `@quorate/sqlite`. A node without
// that package would find the database only in the log, after it has voted and written.

import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "@quorate/contracts";

/** The folder of the database's files in a data directory. */
export const DATABASE_FOLDER = "sqlite";
const MARK_TEXT =
  "These files belong to a node of a cluster. Start it with openDatabase of @quorate/sqlite.\n" +
  "They lack the latest writes. Do not open, copy or delete them: use db.backup instead.\n";

/**
 * Never rejects, because a node must also start on a full disk. Without the mark, a node without
 * a database stops later, when it reads the snapshot or the log.
 */
export async function markDatabaseIn(data: string): Promise<void> {
  try {
    await mkdir(join(data, DATABASE_FOLDER), { recursive: true, mode: 0o700 });
    await writeFile(markPath(data), MARK_TEXT, { flag: "wx", mode: 0o600 });
  } catch {
    // Usually the mark exists already.
  }
}

export function hasDatabaseMark(data: string): boolean {
  return existsSync(markPath(data));
}

/** Throws `QUORATE_STORAGE_MISMATCH/database` if the data directory has the mark. */
export function checkNoDatabaseIn(data: string): void {
  if (!hasDatabaseMark(data)) return;
  throw new QuorateError({
    code: "QUORATE_STORAGE_MISMATCH",
    reason: "database",
    message: `${data} contains a SQLite database, but this node was started without it`,
  });
}

/** Returns the path at which `quorate restore` leaves a SQLite file, until it is imported. */
export function restoredFileIn(data: string): string {
  return join(data, "restored-backup.db");
}

function markPath(data: string): string {
  return join(data, DATABASE_FOLDER, "created.txt");
}
