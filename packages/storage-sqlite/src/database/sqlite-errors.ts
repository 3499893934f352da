// Translates SQLite errors into Quorate error codes.

import { accessSync, constants, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf, isQuorateError, type QuorateError } from "@quorate/contracts";
import { dataLocked, storageFailed } from "@quorate/contracts/adapter-kit";

/**
 * SQLite's primary result codes (https://sqlite.org/rescode.html), grouped by how we handle them.
 */
const resultCodes = {
  /** BUSY, LOCKED, PROTOCOL */
  locked: [5, 6, 15],
  /** PERM, READONLY, CANTOPEN, AUTH */
  inaccessible: [3, 8, 14, 23],
  /** CORRUPT, NOTADB */
  corrupted: [11, 26],
  /** ERROR, READONLY */
  maybeCorruptedHeader: [1, 8],
  diskIo: 10,
  full: 13,
};

/**
 * Converts an error from SQLite, the OS or this package into a `QuorateError`.
 *
 * We only report corruption when there's clear evidence of it, because the suggested fix is to move
 * the files aside. Other errors, such as a full disk, fail the store but leave its data usable.
 */
export function translateError(
  error: unknown,
  context: {
    readonly action: string;
    readonly file: string;
    readonly corrupted: (found: string) => QuorateError;
  },
): QuorateError {
  if (isQuorateError(error)) return error;
  const { action, file } = context;
  // Node.js throws this when a row contains an integer above 2^53, which we never write.
  if (codeOf(error) === "ERR_OUT_OF_RANGE") return context.corrupted("an integer larger than 2^53");
  const code = resultCodeOf(error);
  const failed = (reason: string) => storageFailed({ action, path: file, reason, cause: error });
  if (code === undefined) return storageFailed({ action, path: file, cause: error });
  if (resultCodes.locked.includes(code)) {
    return dataLocked({ directory: dirname(file), holder: describeHolder(file) });
  }
  if (resultCodes.corrupted.includes(code)) {
    return context.corrupted(`a SQLite error: ${String(error)}`);
  }
  if (resultCodes.inaccessible.includes(code)) return failed(whyInaccessible(file) ?? "EACCES");
  if (code === resultCodes.full) return failed("ENOSPC");
  return failed(code === resultCodes.diskIo ? "EIO" : `SQLite reported ${String(error)}`);
}

/**
 * Returns true if the error could have been caused by a corrupt header, which SQLite reports as a
 * read-only database or an invalid statement.
 */
export function mayMeanCorruptedHeader(error: unknown): boolean {
  return resultCodes.maybeCorruptedHeader.includes(resultCodeOf(error) ?? 0);
}

function resultCodeOf(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("errcode" in error) || typeof error.errcode !== "number") {
    return undefined;
  }
  // Mask off the extended result code, leaving only the primary one.
  return error.errcode & 0xff;
}

/**
 * Works out the underlying OS error code, which SQLite doesn't expose. Avoids opening the database
 * file, because closing it again would release SQLite's lock.
 */
function whyInaccessible(file: string): string | undefined {
  try {
    if (statSync(file, { throwIfNoEntry: false })?.isDirectory() === true) return "EISDIR";
    accessSync(dirname(file), constants.R_OK | constants.W_OK | constants.X_OK);
    accessSync(file, constants.R_OK | constants.W_OK);
  } catch (error) {
    if (codeOf(error) !== "ENOENT") return codeOf(error);
  }
  return undefined;
}

/** Describes who holds the database lock. The process ID is only available on Linux. */
function describeHolder(file: string): string {
  try {
    const { ino } = statSync(file);
    const lock = readFileSync("/proc/locks", "utf8")
      .split("\n")
      .map((line) => line.trim().split(/\s+/))
      .find((fields) => fields[5]?.endsWith(`:${ino}`) === true);
    const processId = lock?.[4];
    if (processId !== undefined) return `process ${processId}`;
  } catch {
    // Either this isn't Linux or we aren't allowed to read /proc/locks.
  }
  return "another process";
}
