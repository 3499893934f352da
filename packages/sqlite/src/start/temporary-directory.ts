// The directory of a database with `data: ":memory:"`. The engine shares real files with SQLite, so
// only the log can stay in memory.

import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { asStorageFailure } from "@quorate/contracts/adapter-kit";
import { temporaryRoot } from "../sql/temporary-files.ts";

/** A test may end its process without `close()`. One listener then removes these directories. */
const remaining = new Set<string>();

/** Creates a directory that only this user can read. Throws `QUORATE_STORAGE_FAILED`. */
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
