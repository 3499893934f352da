// Notices that another program has written the database file of a stopped member, as `sqlite3` does
// for an operator who corrects a row. The scrub would find those pages only after reads have
// returned them, and after writes have replicated their values.

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** A checkpoint writes the pages and their checksums at the same time, within about this limit. */
const TOLERANCE_MS = 1000;

/**
 * Returns true if a database file is newer than its checksums. A slow copy of the directory has the
 * same effect, so this is only a reason to check the pages.
 */
export function mayHaveOutsideWrites(directory: string): boolean {
  const names = readdirSync(directory).filter((name) => name.endsWith(".checksums"));
  // The directory is not locked yet, so another process may remove a file.
  const changedAtMs = (name: string): number =>
    statSync(join(directory, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return names.some((name) => {
    const databaseName = name.replace(/checksums$/, "sqlite");
    return changedAtMs(databaseName) > changedAtMs(name) + TOLERANCE_MS;
  });
}
