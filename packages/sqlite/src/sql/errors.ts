// Builds the errors that SQL statements fail with. Errors from SQLite use the name of their
// extended result code as the error code.

import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import {
  copyError,
  descriptorRemedy,
  isAnyQuorateError,
  lacksDescriptor,
} from "@quorate/contracts/internal";
import { isShortage } from "../wal/open-file.ts";
import { nameOfResultCode } from "./result-codes.ts";

/** `SQLITE_IOERR_SHMSIZE`, which SQLite returns when it can't grow the WAL index. */
const INDEX_CANNOT_GROW = 4874;

const fullHint =
  "free up space on the leader's disk, or on this node's disk if a read failed; you don't need " +
  "to restart. Sorts and `VACUUM` also need space in `SQLITE_TMPDIR` or /var/tmp";
const corruptionHint =
  "try again, since the node that ran the statement checks its pages and repairs any that are " +
  "corrupted. If the error persists, run `PRAGMA integrity_check`";
const misplacedParameterHint =
  "parameters can only be used for values. Table and column names must be part of the SQL " +
  "itself; in a template, use `sql.identifier(name)`";
const hints: Readonly<Record<string, string>> = {
  SQLITE_READONLY:
    "`stale` and other read-only calls can't write; use `sql`, `batch()` or `transaction()` " +
    "instead",
  SQLITE_FULL: fullHint,
  SQLITE_IOERR: "check the disk of the node that ran the statement",
  SQLITE_CORRUPT: corruptionHint,
  SQLITE_NOTADB: corruptionHint,
};

/**
 * Returns the error for a statement that can't be replicated. If the hint refers to an option, pass
 * its name as `option`.
 */
export function rejected(message: string, hint: string, option?: string): QuorateError {
  const details = option === undefined ? {} : { option };
  return new QuorateError({ code: "QUORATE_SQL_REJECTED", message, hint, details });
}

/** Returns the error for a transaction that was rolled back without the caller asking for it. */
export function transactionLost(reason: string, cause?: unknown): QuorateError {
  const message = `the transaction was rolled back because ${reason}`;
  return new QuorateError({ code: "QUORATE_TRANSACTION_LOST", message, cause });
}

/**
 * Like `transactionLost`, but for a rollback that the transaction brought on itself. The error
 * isn't retryable, because a retry would fail the same way.
 */
export function lostByOwnFault(reason: string): QuorateError {
  const hint =
    "do any slow work before starting the transaction, and stop using it after a rollback";
  return copyError(transactionLost(reason), { retryable: false, hint });
}

/**
 * Returns the error for a call made after a failed statement, such as `INSERT OR ROLLBACK`, has
 * already rolled back the transaction.
 */
export function alreadyRolledBack(): QuorateError {
  const lost = lostByOwnFault("an earlier statement failed and triggered a rollback");
  return copyError(lost, { details: { wasRolledBack: true } });
}

/** Wraps an error thrown by the user's `setup` function. */
export function setupFailed(cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `the \`setup\` function failed: ${messageOf(cause)}`,
    hint: "`setup` must be synchronous, must work on an empty database, and must not write",
    details: { option: "setup" },
    cause,
  });
}

/**
 * Converts anything thrown by `node:sqlite` or by a user-defined function into a `QuorateError`.
 */
export function sqlErrorOf(cause: unknown): QuorateError {
  if (isAnyQuorateError(cause)) return cause;
  const { errcode = 1 }: { readonly errcode?: number } = Object(cause);
  const isOfSqlite = codeOf(cause) === "ERR_SQLITE_ERROR";
  if (isShortage(cause) || errcode === INDEX_CANNOT_GROW) return diskFull(cause);
  const code = nameOfResultCode(isOfSqlite ? errcode : 1);
  const message = messageOf(cause);
  return new QuorateError({
    code,
    message,
    hint: hintOf(code, message),
    details: { errcode },
    cause,
    outcome: "none",
  });
}

/** Returns a copy of the error that records which statement in the batch failed. */
export function inBatch(error: QuorateError, statementIndex: number): QuorateError {
  const details = { ...error.details, statementIndex };
  return copyError(error, { details });
}

/**
 * Reduces an extended result code such as `SQLITE_CONSTRAINT_UNIQUE` to its primary code,
 * `SQLITE_CONSTRAINT`. Any other code is returned unchanged.
 */
export function primaryCodeOf(code: string): string {
  return /^SQLITE_[A-Z]+/.exec(code)?.[0] ?? code;
}

/** Returns true if `code` is one that SQLite uses to report a malformed database file. */
export function isCorruptionReport(code: unknown): boolean {
  const primary = primaryCodeOf(String(code));
  return primary === "SQLITE_CORRUPT" || primary === "SQLITE_NOTADB";
}

/** Returns true if `code` is one that SQLite might report when the disk is full. */
export function mayBeForLackOfSpace(code: string): boolean {
  return ["SQLITE_FULL", "SQLITE_IOERR", "SQLITE_CANTOPEN"].includes(primaryCodeOf(code));
}

function hintOf(code: string, message: string): string {
  if (message === 'near "?": syntax error') return misplacedParameterHint;
  return hints[primaryCodeOf(code)] ?? "check the statement and its parameter values";
}

/**
 * Reports running out of disk space or file descriptors as `SQLITE_FULL`, the same error that
 * SQLite returns when it can't grow the WAL.
 */
function diskFull(cause: unknown): QuorateError {
  const code = "SQLITE_FULL";
  const { message, hint } = lacksDescriptor(cause)
    ? { message: `out of file descriptors: ${codeOf(cause)}`, hint: descriptorRemedy }
    : { message: "database or disk is full", hint: fullHint };
  return new QuorateError({
    code,
    message,
    hint,
    details: { errcode: 13 },
    cause,
    outcome: "none",
  });
}
