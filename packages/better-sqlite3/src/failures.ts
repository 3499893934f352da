// Turns errors into the data from which the application's thread creates them again.

import { messageOf, QuorateError } from "@quorate/contracts";
import { SqliteError } from "./errors.ts";
import type { Failure } from "./protocol.ts";

/** The extended codes that a statement can cause, and that @quorate/sqlite does not name. */
const extendedCodes = new Map<unknown, string>([
  [257, "SQLITE_ERROR_MISSING_COLLSEQ"],
  [267, "SQLITE_CORRUPT_VTAB"],
  [516, "SQLITE_ABORT_ROLLBACK"],
  [517, "SQLITE_BUSY_SNAPSHOT"],
  [523, "SQLITE_CORRUPT_SEQUENCE"],
  [779, "SQLITE_CORRUPT_INDEX"],
]);

/** Errors name what a caller of `openDatabase` can change. Here, those are variables. */
const rewordings = [
  [" of openDatabase", " in the module that QUORATE_OPTIONS_FILE names"],
  [", or as a statement of its own on libsql(db)", ", or with db.pragma"],
  ["set listen ", "set QUORATE_LISTEN "],
  [" of the option from", ""],
  ["without the option from", "without that file"],
  ["remove the option, or begin", "move the file away, or begin"],
  [", and name it in the option from", ""],
  ["pass that as the option from", "begin a new cluster with that file"],
  [" with openDatabase. With from, one node needs that file", ", and read the log of that one"],
  [
    ", and await db.ready() before the first statement",
    " and that QUORATE_PEERS names them, or raise timeoutMs in QUORATE_OPTIONS_FILE",
  ],
] as const;

const SAME_NODE_HINT = "Give a command the QUORATE_DATA of its server. For a further node:";

export function failureOf(error: unknown): Failure {
  const message = messageOf(error);
  if (error instanceof RangeError) return { code: undefined, message, hint: "", outcome: "none" };
  // Its message already has the hint.
  if (error instanceof SqliteError) return { code: error.code, message, hint: "", outcome: "none" };
  if (!(error instanceof QuorateError)) {
    return { code: "QUORATE_INTERNAL", message, hint: "", outcome: "unknown" };
  }
  const code = extendedCodes.get(error.details["errcode"]) ?? error.code;
  const { outcome, retryable } = error;
  const hint = code === "QUORATE_ADDRESS_IN_USE" ? `${SAME_NODE_HINT} ${error.hint}` : error.hint;
  return { code, message: reword(message), hint: reword(hint), outcome, retryable };
}

function reword(text: string): string {
  return rewordings.reduce((reworded, [from, to]) => reworded.replace(from, to), text);
}

/** Returns the error for a call that had no effect. */
export function rejection(code: string, message: string, hint: string): QuorateError {
  return new QuorateError<string>({ code, message, hint, outcome: "none" });
}
