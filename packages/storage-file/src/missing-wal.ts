// A check of a user's SQLite file, for the option `from` and for `quorate restore`.

import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";

/**
 * Throws if the WAL is gone, and its index counts commits that the file lacks. Call it before
 * SQLite opens the file, which resets that index. See "WAL-mode File Format", section 2.1.
 */
export function checkNoWalIsMissing(path: string): void {
  const realPath = realpathSync(path);
  const hasIndex = statSync(`${realPath}-shm`, { throwIfNoEntry: false })?.isFile() === true;
  if (!hasIndex || existsSync(`${realPath}-wal`)) return;
  const index = readFileSync(`${realPath}-shm`);
  const committedFrames = index.subarray(16, 20);
  const storedFrames = index.subarray(96, 100);
  if (committedFrames.equals(storedFrames)) return;
  throw new Error(`${realPath}-wal is missing, and the -shm file shows that it had commits`);
}
