// Directories for tests, removed when the test file is done.

import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";

const made: string[] = [];

afterAll(() => {
  for (const directory of made.splice(0)) rmSync(directory, { recursive: true, force: true });
});

/** Returns a new, empty directory. */
export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "quorate-storage-sqlite-"));
  made.push(directory);
  return directory;
}

/** Returns a directory in which this user cannot create a file. */
export function readOnlyDirectory(): string {
  // Permissions do not stop root.
  if (process.getuid?.() === 0) return "/sys";
  const directory = temporaryDirectory();
  chmodSync(directory, 0o500);
  return directory;
}
