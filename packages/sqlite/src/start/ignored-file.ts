// Rejects a `from` file that isn't the one the database was created from. This can happen if
// another node imported a different file, or if an older archive was restored. Without this check,
// the file's rows would silently be missing.

import { closeSync, openSync, readSync, statSync } from "node:fs";
import { QuorateError } from "@quorate/contracts";
import { SQLITE_MAGIC } from "../pages/page.ts";
import { hashOfFile } from "./read-without-trace.ts";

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
  throw notImported(from, "with another file, or with an earlier version of it");
}

function isSqliteFile(path: string): boolean {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const head = Buffer.alloc(SQLITE_MAGIC.length);
  const descriptor = openSync(path, "r");
  try {
    readSync(descriptor, head);
  } finally {
    closeSync(descriptor);
  }
  return head.toString() === SQLITE_MAGIC;
}

function notImported(from: string, how: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    reason: "notImported",
    message: `${from} was not imported, because the cluster has begun ${how}`,
    hint:
      "remove the option from to keep the cluster's database. To import the file instead, begin " +
      "a new cluster with only that file, in new data directories, and with a new archive if any",
    details: { option: "from" },
  });
}
