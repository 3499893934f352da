// Turns errors into the data from which the application's thread creates them again.

import { messageOf, QuorateError } from "@quorate/contracts";
import type { Failure } from "../protocol.ts";

/** The extended codes that a statement can cause, and that @quorate/sqlite does not name. */
const extendedCodes = new Map<unknown, string>([
  [257, "SQLITE_ERROR_MISSING_COLLSEQ"],
  [267, "SQLITE_CORRUPT_VTAB"],
  [516, "SQLITE_ABORT_ROLLBACK"],
  [517, "SQLITE_BUSY_SNAPSHOT"],
  [523, "SQLITE_CORRUPT_SEQUENCE"],
  [779, "SQLITE_CORRUPT_INDEX"],
]);

/** Hints name what a caller of `openDatabase` can change. Here, those are variables. */
const rewordings = [
  [" of openDatabase", " in the module that QUORATE_OPTIONS_FILE names"],
  [", or as a statement of its own on libsql(db)", ", or with db.pragma"],
  ["set listen ", "set QUORATE_LISTEN "],
] as const;

export function failureOf(error: unknown): Failure {
  const message = messageOf(error);
  if (error instanceof RangeError) return { code: undefined, message, hint: "", outcome: "none" };
  if (!(error instanceof QuorateError)) {
    return { code: "QUORATE_INTERNAL", message, hint: "", outcome: "unknown" };
  }
  const code = extendedCodes.get(error.details["errcode"]) ?? error.code;
  const hint = rewordings.reduce((text, [from, to]) => text.replace(from, to), error.hint);
  return { code, message, hint, outcome: error.outcome, retryable: error.retryable };
}

/** Returns the error for a call that had no effect. */
export function rejection(code: string, message: string, hint: string): QuorateError {
  return new QuorateError<string>({ code, message, hint, outcome: "none" });
}
