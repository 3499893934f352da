// Translates SQLite's errors into Quorate's error codes.

import { accessSync, constants, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf, isQuorateError, type QuorateError } from "@quorate/contracts";
import { dataLocked, storageFailed } from "@quorate/contracts/adapter-kit";

/**
 * SQLite's primary result codes (https://sqlite.org/rescode.html), by their meaning for a store.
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
 * Translates an error that SQLite, the system or this package has thrown.
 *
 * Only a clear sign of corruption is reported as corruption, because its remedy moves the files
 * aside. Any other error, such as a full disk, fails the store but leaves its data in use.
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
  // Node throws this for a row with an integer beyond 2^53, which this package never writes.
  if (codeOf(error) === "ERR_OUT_OF_RANGE") return context.corrupted("an integer beyond 2^53");
  const code = resultCodeOf(error);
  const failed = (reason: string) => storageFailed({ action, path: file, reason, cause: error });
  if (code === undefined) return storageFailed({ action, path: file, cause: error });
  if (resultCodes.locked.includes(code)) {
    return dataLocked({ directory: dirname(file), holder: describeHolder(file) });
  }
  if (resultCodes.corrupted.includes(code)) {
    return context.corrupted(`an error of SQLite: ${String(error)}`);
  }
  if (resultCodes.inaccessible.includes(code)) return failed(whyInaccessible(file) ?? "EACCES");
  if (code === resultCodes.full) return failed("ENOSPC");
  return failed(code === resultCodes.diskIo ? "EIO" : `SQLite reports ${String(error)}`);
}

/**
 * Returns whether a corrupted header may have caused the error. SQLite reports such corruption as a
 * read-only database or an invalid statement.
 */
export function mayMeanCorruptedHeader(error: unknown): boolean {
  return resultCodes.maybeCorruptedHeader.includes(resultCodeOf(error) ?? 0);
}

function resultCodeOf(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("errcode" in error) || typeof error.errcode !== "number") {
    return undefined;
  }
  // The upper bytes are an extended code.
  return error.errcode & 0xff;
}

/**
 * Returns the system's error code, which SQLite does not report. Does not open the database file,
 * because closing it would release SQLite's lock.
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

/** Describes the holder of the lock. Only Linux lists the process. */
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
    // Not Linux, or no permission.
  }
  return "another process";
}
