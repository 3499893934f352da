// Runs a single read-only statement and formats its result, truncating it if it's too large.

import { constants, type DatabaseSync, type StatementSync } from "node:sqlite";
import type { Inspection } from "@quorate/state";
import { POINTER_FUNCTION } from "../sql/authorizer.ts";
import { rejected } from "../sql/errors.ts";
import { isBlank, type Value } from "../sql/statement.ts";
import type { DatabaseFiles } from "../wal/database-files.ts";

const MAX_ROWS = 200;
const MAX_CELL_LENGTH = 500;
/** Stop adding rows once the result reaches this many characters. */
const MAX_RESULT_LENGTH = 500_000;
/** SQLite will refuse to create a string or blob larger than this. */
const MAX_VALUE_BYTES = 32 * 2 ** 20;

const readingActions = new Set([
  constants.SQLITE_SELECT,
  constants.SQLITE_READ,
  constants.SQLITE_RECURSIVE,
]);
/**
 * Pragmas that describe the schema, plus `data_version` and `page_size`, which full-text search
 * needs.
 */
const readingPragmas =
  /^(table_(list|x?info)|index_(list|x?info)|foreign_key_list|data_version|page_size)$/i;

export function connectForDashboard(files: DatabaseFiles): DatabaseSync {
  const limits = { length: MAX_VALUE_BYTES, attach: 0 };
  return files.connect({ readOnly: true, defensive: true, limits });
}

/** Runs a read-only statement. Throws `QUORATE_SQL_REJECTED` or a `node:sqlite` error. */
export function select(database: DatabaseSync, sql: string): Inspection {
  // Keep temporary data in memory, where the watchdog can limit it. Otherwise a large sort could
  // fill the disk.
  database.exec("pragma temp_store = memory; pragma query_only = on");
  // An R-tree prepares its internal write statements on first use, which the authorizer would deny.
  // This pragma initializes every virtual table before we install the authorizer.
  database.exec("pragma table_list");
  const statement = compile(database, sql);
  statement.setReadBigInts(true);
  statement.setReturnArrays(true);

  const columns = statement.columns().map(({ name }) => formatText(name));
  const rows: (string | null)[][] = [];
  let length = 0;
  for (const values of statement.iterate()) {
    const isFull = rows.length >= MAX_ROWS || length >= MAX_RESULT_LENGTH;
    if (isFull) return { columns, rows, hasMore: true };
    const row = Object.values<Value>(values).map(formatCell);
    rows.push(row);
    length += row.join().length;
  }
  return { columns, rows, hasMore: false };
}

function compile(database: DatabaseSync, sql: string): StatementSync {
  if (isBlank(sql) || sql.includes("\0")) throw notOneStatement();
  let isDenied = false;
  database.setAuthorizer((action, first, second) => {
    if (isReading({ action, first, second })) return constants.SQLITE_OK;
    isDenied = true;
    return constants.SQLITE_DENY;
  });
  let statement: StatementSync;
  try {
    statement = database.prepare(sql);
  } catch (error) {
    throw isDenied ? notReading() : error;
  }
  // Reject extra statements, because `node:sqlite` would silently ignore them.
  if (!isBlank(sql.slice(statement.sourceSQL.length))) throw notOneStatement();
  // SQLite doesn't consult the authorizer when compiling `VACUUM`, so also reject statements that
  // don't return any columns.
  if (statement.columns().length === 0) throw notReading();
  return statement;
}

type Request = {
  readonly action: number;
  readonly first: string | null;
  readonly second: string | null;
};

function isReading({ action, first, second }: Request): boolean {
  if (action === constants.SQLITE_FUNCTION) return second !== POINTER_FUNCTION;
  if (action === constants.SQLITE_PRAGMA) return readingPragmas.test(first ?? "");
  return readingActions.has(action);
}

/**
 * Formats a value as a string. This includes numbers, because 64-bit integers would lose precision
 * in JSON.
 */
function formatCell(value: Value): string | null {
  if (value === null) return null;
  if (!(value instanceof Uint8Array)) return formatText(String(value));
  const hex = value.subarray(0, MAX_CELL_LENGTH).toHex();
  return formatText(`x'${hex}'`);
}

function formatText(text: string): string {
  if (text.length <= MAX_CELL_LENGTH) return text;
  return `${text.slice(0, MAX_CELL_LENGTH).toWellFormed()}…`;
}

function notReading(): Error {
  return rejected(
    "the dashboard can only run read-only statements",
    "use `SELECT`, `EXPLAIN` or a pragma that describes the schema, such as `table_info`",
  );
}

function notOneStatement(): Error {
  return rejected("the query must contain exactly one statement", "send one statement at a time");
}
