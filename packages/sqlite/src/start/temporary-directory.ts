// Manages the temporary directory for a database opened with `data: ":memory:"`. Only the Raft log
// can actually live in memory, because the engine and SQLite have to share real files.

import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { asStorageFailure } from "@quorate/contracts/adapter-kit";
import { temporaryRoot } from "../sql/temporary-files.ts";

/**
 * Directories that haven't been removed yet. Tests often exit without calling `close()`, so a
 * single exit listener cleans these up.
 */
const remaining = new Set<string>();

/**
 * Creates a directory that only the current user can read. Throws `QUORATE_STORAGE_FAILED` on
 * failure.
 */
export function createTemporaryDirectory(): string {
  try {
    const path = mkdtempSync(join(temporaryRoot(), "quorate-memory-"));
    if (remaining.size === 0) process.on("exit", removeAll);
    remaining.add(path);
    return path;
  } catch (error) {
    throw asStorageFailure(error, { action: "open", path: temporaryRoot() });
  }
}

export function removeTemporaryDirectory(path: string): void {
  rmSync(path, { recursive: true, force: true, maxRetries: 3 });
  remaining.delete(path);
  if (remaining.size === 0) process.off("exit", removeAll);
}

function removeAll(): void {
  for (const path of remaining) removeTemporaryDirectory(path);
}
