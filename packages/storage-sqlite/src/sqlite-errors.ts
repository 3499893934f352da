// Translates the errors of SQLite into those of a store.

import { accessSync, constants, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf, isQuorateError, type QuorateError } from "@quorate/contracts";
import { asStorageFailure, dataLocked, storageFailed } from "@quorate/contracts/adapter-kit";

/** SQLite's primary result codes for failures of the file. */
const resultCodes = {
  error: 1,
  permission: 3,
  busy: 5,
  locked: 6,
  readOnly: 8,
  diskIo: 10,
  corrupt: 11,
  full: 13,
  cannotOpen: 14,
  protocol: 15,
  authorisation: 23,
  notADatabase: 26,
};

/**
 * Translates an error that SQLite, the system or this package threw. Only SQLite's codes for damage and the checks
 * of this package count as damage, because the files of a damaged database are set aside. All other errors fail the store.
 */
export function translateError(
  error: unknown,
  context: {
    readonly action: string;
    readonly file: string;
    readonly damaged: (found: string) => QuorateError;
  },
): QuorateError {
  if (isQuorateError(error)) return error;
  const { action, file } = context;
  // Thrown for a row with an integer beyond 2^53, which this package never writes.
  if (codeOf(error) === "ERR_OUT_OF_RANGE") return context.damaged("an integer beyond 2^53");
  const code = resultCodeOf(error);
  switch (code) {
    case resultCodes.busy:
    case resultCodes.locked:
    case resultCodes.protocol:
      return dataLocked({ directory: dirname(file), holder: describeHolder(file) });
    case resultCodes.full:
      return storageFailed({ action, path: file, reason: "ENOSPC", cause: error });
    case resultCodes.diskIo:
      return storageFailed({ action, path: file, reason: "EIO", cause: error });
    case resultCodes.permission:
    case resultCodes.readOnly:
    case resultCodes.cannotOpen:
    case resultCodes.authorisation:
      return storageFailed({ action, path: file, reason: whyInaccessible(file) ?? "EACCES", cause: error });
    case resultCodes.corrupt:
    case resultCodes.notADatabase:
      return context.damaged(`an error of SQLite: ${String(error)}`);
    case undefined:
      return asStorageFailure(error, { action, path: file });
    default:
      return storageFailed({ action, path: file, reason: `SQLite reports ${String(error)}`, cause: error });
  }
}

/** Returns whether a damaged header may be the cause. SQLite then reports a read-only database or a wrong statement. */
export function mayMeanDamagedHeader(error: unknown): boolean {
  const code = resultCodeOf(error);
  return code === resultCodes.error || code === resultCodes.readOnly;
}

function resultCodeOf(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("errcode" in error) || typeof error.errcode !== "number") return undefined;
  // The upper bytes are an extended code.
  return error.errcode & 0xff;
}

/** Returns the system error code, which SQLite does not report. Does not open the database itself: see `openDatabase`. */
function whyInaccessible(file: string): string | undefined {
  try {
    if (statSync(file, { throwIfNoEntry: false })?.isDirectory() === true) return "EISDIR";
    accessSync(dirname(file), constants.R_OK | constants.W_OK | constants.X_OK);
    accessSync(file, constants.R_OK | constants.W_OK);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code !== "ENOENT") return String(error.code);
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
    if (processId !== undefined) return Number(processId) === process.pid ? "this process" : `process ${processId}`;
  } catch {
    // Not Linux, or no permission.
  }
  return "another process";
}
