// Encodes Hrana results and errors as JSON.

import type { QuorateError } from "@quorate/contracts";
import { isAnyQuorateError, shortenText } from "@quorate/contracts/internal";
import { primaryCodeOf } from "../sql/errors.ts";
import type { Result, Value } from "../sql/statement.ts";

/** `outcome` and `hint` are our own extensions to the protocol. */
export type HranaError = Pick<QuorateError, "message" | "code" | "outcome" | "hint"> & {
  /**
   * The extended result code, such as `SQLITE_CONSTRAINT_UNIQUE`. Omitted if it's the same as
   * `code`.
   */
  readonly extended_code?: string;
};

type EncodedResult = {
  readonly cols: readonly object[];
  readonly rows: readonly object[];
  readonly affected_row_count: number;
  readonly last_insert_rowid: string | null;
  readonly rows_read: number;
  readonly rows_written: number;
  readonly query_duration_ms: number;
};

/** Both arrays have one element per step. A skipped step is null in both. */
export type EncodedBatch = {
  readonly step_results: readonly (EncodedResult | null)[];
  readonly step_errors: readonly (HranaError | null)[];
};

export function encodeResult(result: Result, wantsRows: boolean): EncodedResult {
  return {
    cols: encodeColumns(result),
    rows: wantsRows ? result.rows.map((row) => row.map(encodeValue)) : [],
    affected_row_count: result.changes,
    last_insert_rowid: result.lastInsertRowid?.toString() ?? null,
    // Some Hrana 3 clients require these statistics, but `node:sqlite` doesn't provide them.
    rows_read: 0,
    rows_written: 0,
    query_duration_ms: 0,
  };
}

export function encodeColumns({ columns, types }: Result): object[] {
  return columns.map((name, at) => ({ name, decltype: types[at] ?? null }));
}

/** Encodes an error for the client. Errors without a code indicate a bug, so they're rethrown. */
export function encodeError(error: unknown): HranaError {
  if (!isAnyQuorateError(error)) throw error;
  const { outcome, hint } = error;
  // Hrana 2 clients can't tell that their transaction has ended, so report it with a code that
  // they'll pass on to the application.
  const code = error.details["wasRolledBack"] === true ? "TRANSACTION_CLOSED" : error.code;
  // Clients only expose the code and message, so append the hint and outcome to the message.
  let message = shortenText(error.message);
  if (!code.startsWith("SQLITE_") && hint) message += ` (${hint})`;
  if (outcome === "unknown") message += " [outcome unknown: the write may have taken effect]";
  const primary = primaryCodeOf(code);
  return {
    message,
    code: primary,
    ...(code !== primary && { extended_code: code }),
    outcome,
    hint,
  };
}

/** Serializes a response, or a single line of one, as JSON. */
export function stringify(response: object): string {
  // JSON can't represent infinity, so send 1e999 instead. The pattern can't match inside a string
  // value, because the quotes there would be escaped.
  const infinity = /"type":"float","value":"(?<sign>-?)Infinity"/g;
  return JSON.stringify(response).replaceAll(infinity, '"type":"float","value":$<sign>1e999');
}

function encodeValue(value: Value): object {
  if (value === null) return { type: "null" };
  if (typeof value === "bigint") return { type: "integer", value: value.toString() };
  if (typeof value === "string") return { type: "text", value };
  if (typeof value === "object") {
    // Strip the Base64 padding, which some clients reject.
    return { type: "blob", base64: value.toBase64({ omitPadding: true }) };
  }
  return { type: "float", value: Number.isFinite(value) ? value : String(value) };
}
