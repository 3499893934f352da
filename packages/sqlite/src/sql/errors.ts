// The errors of statements. An error of SQLite keeps its extended result code, by name.

import { codeOf, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { copyError, descriptorRemedy, lacksDescriptor } from "@quorate/contracts/internal";
import { isShortage } from "../wal/open-file.ts";
import { nameOfResultCode } from "./result-codes.ts";

/** `SQLITE_IOERR_SHMSIZE`: the index of the WAL could not grow. */
const INDEX_CANNOT_GROW = 4874;

const fullHint =
  "free space on the leader's disk, or on this node's disk if a read has failed; " +
  "a restart is not necessary. Sorts and VACUUM also need space in SQLITE_TMPDIR or /var/tmp";
const corruptionHint =
  "try again: the node that ran the statement checks its pages, and repairs corrupted ones. " +
  "If the error stays, run PRAGMA integrity_check";
const misplacedParameterHint =
  "a parameter can stand only for a value. The name of a table or a column must be a part of " +
  "the SQL: in a template, use sql.identifier(name)";
const hints: Readonly<Record<string, string>> = {
  SQLITE_READONLY: "stale and other read-only calls cannot write: use sql, batch or transaction",
  SQLITE_FULL: fullHint,
  SQLITE_IOERR: "check the disk of the node that ran the statement",
  SQLITE_CORRUPT: corruptionHint,
  SQLITE_NOTADB: corruptionHint,
};

/** Returns the error for a statement that cannot be replicated. `option` is named in the hint. */
export function rejected(message: string, hint: string, option?: string): QuorateError {
  const details = option === undefined ? {} : { option };
  return new QuorateError({ code: "QUORATE_SQL_REJECTED", message, hint, details });
}

/** Returns the error for a transaction that has ended without its caller's request. */
export function transactionLost(reason: string, cause?: unknown): QuorateError {
  const message = `the transaction was rolled back, because ${reason}`;
  return new QuorateError({ code: "QUORATE_TRANSACTION_LOST", message, cause });
}

/** Like `transactionLost`, if the transaction itself is the cause. A retry would end alike. */
export function lostByOwnFault(reason: string): QuorateError {
  const hint = "correct the transaction: do slow work before it, and end it after a rollback";
  return copyError(transactionLost(reason), { retryable: false, hint });
}

/** Returns the error for a call that follows a failed statement such as `INSERT OR ROLLBACK`. */
export function alreadyRolledBack(): QuorateError {
  const lost = lostByOwnFault("an earlier statement has failed with a rollback");
  return copyError(lost, { details: { wasRolledBack: true } });
}

/** Returns the error for a `setup` that has thrown `cause`. */
export function setupFailed(cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `the option setup has failed: ${messageOf(cause)}`,
    hint: "setup must be synchronous, must work on an empty database, and must not write",
    details: { option: "setup" },
    cause,
  });
}

/** Returns a coded error for anything that `node:sqlite` or a function of the user has thrown. */
export function sqlErrorOf(cause: unknown): QuorateError {
  if (cause instanceof QuorateError || isQuorateError(cause)) return cause;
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

/** Adds the position of the failed statement in its batch to an error. */
export function inBatch(error: QuorateError, statementIndex: number): QuorateError {
  const details = { ...error.details, statementIndex };
  return copyError(error, { details });
}

/** Returns `SQLITE_CONSTRAINT` for `SQLITE_CONSTRAINT_UNIQUE`. Other codes stay as they are. */
export function primaryCodeOf(code: string): string {
  return /^SQLITE_[A-Z]+/.exec(code)?.[0] ?? code;
}

/** Returns true for the codes with which SQLite reports a malformed file. */
export function isCorruptionReport(code: unknown): boolean {
  const primary = primaryCodeOf(String(code));
  return primary === "SQLITE_CORRUPT" || primary === "SQLITE_NOTADB";
}

/** Returns true for the codes that SQLite may report for a full disk. */
export function mayBeForLackOfSpace(code: string): boolean {
  return ["SQLITE_FULL", "SQLITE_IOERR", "SQLITE_CANTOPEN"].includes(primaryCodeOf(code));
}

function hintOf(code: string, message: string): string {
  if (message === 'near "?": syntax error') return misplacedParameterHint;
  return hints[primaryCodeOf(code)] ?? "correct the statement or its values";
}

/** Gives every shortage the error that SQLite reports for a full WAL. */
function diskFull(cause: unknown): QuorateError {
  const code = "SQLITE_FULL";
  const { message, hint } = lacksDescriptor(cause)
    ? { message: `no file descriptor is free: ${codeOf(cause)}`, hint: descriptorRemedy }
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
