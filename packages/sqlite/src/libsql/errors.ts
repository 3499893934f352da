// Gives the errors of the database the fields that tools expect of `@libsql/client`.

import { isDate } from "node:util/types";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import { fieldsOf } from "@quorate/contracts/internal";
import { primaryCodeOf } from "../sql/errors.ts";

/**
 * An error of the libsql client. It has the fields of the `LibsqlError` of `@libsql/client`, and
 * those of a `QuorateError`, such as `outcome`. `code` is a primary code: `SQLITE_CONSTRAINT`.
 */
export class LibsqlError extends QuorateError {
  /** The detailed code of an error of SQLite, such as `SQLITE_CONSTRAINT_UNIQUE`. */
  readonly extendedCode: string | undefined;
  /** The number of the detailed code, such as 2067. */
  readonly rawCode: number | undefined;
  /** The position of the failed statement in its batch, from 0. */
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

/** A handler for the rejection of a statement or a script. */
export function rethrow(error: unknown): never {
  throw isCoded(error) ? new LibsqlError(error) : error;
}

/** A handler for the rejection of a batch. */
export function rethrowOfBatch(error: unknown): never {
  if (!isCoded(error)) throw error;
  const { statementIndex } = error.details;
  throw new LibsqlError(error, typeof statementIndex === "number" ? statementIndex : undefined);
}

/** Returns the error for a value that SQLite cannot store, in the class that libsql uses. */
export function unusableValue(cause: unknown, value: unknown): unknown {
  if (!isCoded(cause)) return cause;
  const isOutOfRange = typeof value === "number" || typeof value === "bigint" || isDate(value);
  const error = new (isOutOfRange ? RangeError : TypeError)(cause.message, { cause });
  return Object.assign(error, fieldsOf(cause));
}

export function clientClosed(): LibsqlError {
  const hint = "call reconnect, or create another client";
  const message = "The client is closed";
  return new LibsqlError(
    new QuorateError({ code: "CLIENT_CLOSED", message, hint, outcome: "none" }),
  );
}

/** Like `rethrow`, but with libsql's error if an earlier statement has ended the transaction. */
export function rethrowOfTransaction(error: unknown, otherwise: typeof rethrow = rethrow): never {
  const { wasRolledBack, isSessionClosed } = isQuorateError(error) ? error.details : {};
  if (wasRolledBack === true || isSessionClosed === true) throw transactionClosed();
  return otherwise(error);
}

export function transactionClosed(): LibsqlError {
  const hint = "await every statement before the transaction ends";
  const message = "The transaction is closed";
  return new LibsqlError(
    new QuorateError({ code: "TRANSACTION_CLOSED", message, hint, outcome: "none" }),
  );
}

function isCoded(error: unknown): error is QuorateError {
  return error instanceof QuorateError || isQuorateError(error);
}
