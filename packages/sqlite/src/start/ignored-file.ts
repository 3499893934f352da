// Rejects a file of the option `from` with which the database has not begun. Other nodes may have
// imported another file, or an older archive was restored. Its rows would silently be missing.

import { closeSync, openSync, readSync, statSync } from "node:fs";
import { QuorateError } from "@quorate/contracts";
import { SQLITE_MAGIC } from "../pages/page.ts";
import { hashOfFile } from "./read-without-trace.ts";

/** Call it at every start, because the file's old program may have written to it meanwhile. */
export async function checkWasImported(
  from: string,
  importedHash: string | undefined,
  isEnded: () => boolean,
): Promise<void> {
  if (importedHash === undefined) throw notImported(from, "without it");
  const hashing = hashOfFile(from, isEnded);
  await Promise.allSettled([hashing]);
  // Check after the hash: the driver of another node may have replaced the file with its marker.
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
