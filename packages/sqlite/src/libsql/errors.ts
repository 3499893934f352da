// Converts database errors to the shape that tools expect from `@libsql/client`.

import { isDate } from "node:util/types";
import { QuorateError } from "@quorate/contracts";
import { fieldsOf, isAnyQuorateError } from "@quorate/contracts/internal";
import { primaryCodeOf } from "../sql/errors.ts";

/**
 * An error thrown by the libsql client. It has the same fields as `LibsqlError` in
 * `@libsql/client`, plus `QuorateError` fields such as `outcome`. `code` holds the primary result
 * code, for example `SQLITE_CONSTRAINT`.
 */
export class LibsqlError extends QuorateError {
  /** SQLite's extended result code, such as `SQLITE_CONSTRAINT_UNIQUE`. */
  readonly extendedCode: string | undefined;
  /** The numeric value of the extended result code, such as 2067. */
  readonly rawCode: number | undefined;
  /** The zero-based index of the failed statement within its batch. */
  readonly statementIndex: number | undefined;

  /** @internal */
  constructor(cause: QuorateError, statementIndex?: number) {
    const { details } = cause;
    const code = primaryCodeOf(cause.code);
    const message = `${code}: ${cause.message}`;
    super({ ...fieldsOf(cause), code, message, cause });
    const { errcode } = details;
    this.name = statementIndex === undefined ? "LibsqlError" : "LibsqlBatchError";
    this.rawCode = typeof errcode === "number" ? errcode : undefined;
    this.extendedCode = this.rawCode === undefined ? undefined : cause.code;
    this.statementIndex = statementIndex;
  }
}

/**
 * Rethrows an error from a statement or script, converting it to a `LibsqlError` if it's one of
 * ours.
 */
export function rethrow(error: unknown): never {
  throw isAnyQuorateError(error) ? new LibsqlError(error) : error;
}

/** Like `rethrow`, but also reports which statement in the batch failed. */
export function rethrowOfBatch(error: unknown): never {
  if (!isAnyQuorateError(error)) throw error;
  const { statementIndex } = error.details;
  throw new LibsqlError(error, typeof statementIndex === "number" ? statementIndex : undefined);
}

/**
 * Returns a `RangeError` or `TypeError` for a value that SQLite can't store, matching what libsql
 * throws.
 */
export function unusableValue(cause: unknown, value: unknown): unknown {
  if (!isAnyQuorateError(cause)) return cause;
  const isOutOfRange = typeof value === "number" || typeof value === "bigint" || isDate(value);
  const error = new (isOutOfRange ? RangeError : TypeError)(cause.message, { cause });
  return Object.assign(error, fieldsOf(cause));
}

export function clientClosed(): LibsqlError {
  const hint = "call `reconnect()` or create a new client";
  const message = "The client is closed";
  return new LibsqlError(
    new QuorateError({ code: "CLIENT_CLOSED", message, hint, outcome: "none" }),
  );
}

/**
 * Like `rethrow`, but throws libsql's `TRANSACTION_CLOSED` error if an earlier statement already
 * ended the transaction.
 */
export function rethrowOfTransaction(error: unknown, otherwise: typeof rethrow = rethrow): never {
  const { wasRolledBack, isSessionClosed } = isAnyQuorateError(error) ? error.details : {};
  if (wasRolledBack === true || isSessionClosed === true) throw transactionClosed();
  return otherwise(error);
}

export function transactionClosed(): LibsqlError {
  const hint = "await every statement before committing or rolling back the transaction";
  const message = "The transaction is closed";
  return new LibsqlError(
    new QuorateError({ code: "TRANSACTION_CLOSED", message, hint, outcome: "none" }),
  );
}
