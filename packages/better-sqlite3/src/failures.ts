// Converts errors to plain data so that they can be sent to the application thread and rebuilt
// there.

import { messageOf, QuorateError, reasonOf } from "@quorate/contracts";
import { isAnyQuorateError } from "@quorate/contracts/internal";
import { SqliteError } from "./errors.ts";
import type { Failure } from "./protocol.ts";

/** Extended result codes that a statement can produce but that @quorate/sqlite has no name for. */
const extendedCodes = new Map<unknown, string>([
  [257, "SQLITE_ERROR_MISSING_COLLSEQ"],
  [267, "SQLITE_CORRUPT_VTAB"],
  [516, "SQLITE_ABORT_ROLLBACK"],
  [517, "SQLITE_BUSY_SNAPSHOT"],
  [523, "SQLITE_CORRUPT_SEQUENCE"],
  [779, "SQLITE_CORRUPT_INDEX"],
]);

export const IGNORED_FILE_HINT: string =
  "stop any application that writes to the file. To keep the replicated database, move the " +
  "file away. To import the file instead, start again from that file alone, with new data " +
  "directories and, if you use one, a new QUORATE_ARCHIVE";

export function failureOf(error: unknown): Failure {
  const message = messageOf(error);
  if (error instanceof RangeError) return { code: undefined, message, hint: "", outcome: "none" };
  // A `SqliteError` already has its hint in the message, so don't add it twice.
  if (error instanceof SqliteError) return { code: error.code, message, hint: "", outcome: "none" };
  if (!isAnyQuorateError(error)) {
    return { code: "QUORATE_INTERNAL", message, hint: "", outcome: "unknown" };
  }
  const code = extendedCodes.get(error.details["errcode"]) ?? error.code;
  const { outcome, retryable } = error;
  return { code, message, hint: hintOf(error), outcome, retryable };
}

/**
 * Adapts an error's hint for users of the driver. Hints are written in terms of `openDatabase`
 * options, whereas the driver is configured through environment variables.
 */
function hintOf(error: QuorateError): string {
  const { code, hint, details } = error;
  if (reasonOf(error) === "notImported") return IGNORED_FILE_HINT;
  if (code === "QUORATE_ADDRESS_IN_USE") {
    return (
      "If this is a one-off command, give it the same QUORATE_DATA as its server. If it's an " +
      `additional node: ${hint}`
    );
  }
  const { option } = details;
  // Users don't set `from`, because the driver points it at the application's database file.
  if (option === undefined || option === "from" || "variable" in details) return hint;
  if (option === "listen") return `${hint} (use QUORATE_LISTEN to set \`listen\`)`;
  return (
    `${hint} (options that have no environment variable go in ` +
    "your QUORATE_OPTIONS_FILE module)"
  );
}

/** Creates the error for a call that's known to have had no effect. */
export function rejection(code: string, message: string, hint: string): QuorateError {
  return new QuorateError<string>({ code, message, hint, outcome: "none" });
}
