// Checks a user-supplied SQLite file before it's imported by the `from` option or `quorate
// restore`.

import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";

/**
 * Throws if the WAL file is missing but the WAL index (`-shm`) shows commits that were never
 * checkpointed into the database. Call this before SQLite opens the database, because opening it
 * resets the index. See section 2.1 of SQLite's "WAL-mode File Format".
 */
export function checkNoWalIsMissing(path: string): void {
  const realPath = realpathSync(path);
  const hasIndex = statSync(`${realPath}-shm`, { throwIfNoEntry: false })?.isFile() === true;
  if (!hasIndex || existsSync(`${realPath}-wal`)) return;
  const index = readFileSync(`${realPath}-shm`);
  const committedFrames = index.subarray(16, 20);
  const storedFrames = index.subarray(96, 100);
  if (committedFrames.equals(storedFrames)) return;
  throw new Error(
    `"${realPath}-wal" is missing, but the -shm file shows that it contained commits`,
  );
}
