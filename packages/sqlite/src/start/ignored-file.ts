// Rejects a `from` file that isn't the one the database was created from. This can happen if
// another node imported a different file, or if an older archive was restored. Without this check,
// the file's rows would silently be missing.

import { statSync } from "node:fs";
import { QuorateError } from "@quorate/contracts";
import { SQLITE_MAGIC } from "../pages/page.ts";
import { hashOfFile, readStart } from "./read-without-trace.ts";

/**
 * Throws if `from` isn't the file that was imported. Run this on every startup, because the
 * application that originally used the file may have written to it since.
 */
export async function checkWasImported(
  from: string,
  importedHash: string | undefined,
  isEnded: () => boolean,
): Promise<void> {
  if (importedHash === undefined) throw notImported(from, "without it");
  const hashing = hashOfFile(from, isEnded);
  await Promise.allSettled([hashing]);
  // Check the file type after hashing, because another node's driver may have replaced the file
  // with its marker in the meantime.
  if (isEnded() || !isSqliteFile(from)) return;
  if ((await hashing) === importedHash) return;
  throw notImported(from, "from a different file, or from an earlier version of this one");
}

function isSqliteFile(path: string): boolean {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false;
  return readStart(path, SQLITE_MAGIC.length).toString() === SQLITE_MAGIC;
}

function notImported(from: string, how: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    reason: "notImported",
    message: `"${from}" wasn't imported because the cluster was created ${how}`,
    hint:
      "remove the `from` option to keep the cluster's current database. To import the file " +
      "instead, start a new cluster from that file alone, using new data directories and a new " +
      "archive (if you use one)",
    details: { option: "from" },
  });
}
