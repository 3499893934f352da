// The results and errors of Hrana in JSON.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { primaryCodeOf } from "../sql/errors.ts";
import type { Result, Value } from "../sql/statement.ts";

/** `outcome` and `hint` are additions to the protocol. */
export type HranaError = Pick<QuorateError, "message" | "code" | "outcome" | "hint"> & {
  /** Present if it differs from `code`, as `SQLITE_CONSTRAINT_UNIQUE` does. */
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

/** Both lists have an element for each step. Both elements are null for a skipped step. */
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
    // Some clients of version 3 require these statistics, which `node:sqlite` does not report.
    rows_read: 0,
    rows_written: 0,
    query_duration_ms: 0,
  };
}

export function encodeColumns({ columns, types }: Result): object[] {
  return columns.map((name, at) => ({ name, decltype: types[at] ?? null }));
}

/** Throws an error without a code again, because it is a defect. */
export function encodeError(error: unknown): HranaError {
  if (!(error instanceof QuorateError || isQuorateError(error))) throw error;
  const { outcome, hint } = error;
  // A client of version 2 does not notice the end of its transaction, and passes this code on.
  const code = error.details["wasRolledBack"] === true ? "TRANSACTION_CLOSED" : error.code;
  // Clients pass only the code and the message to their callers.
  let { message } = error;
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

/** Returns the JSON of a response, or of one line of it. */
export function stringify(response: object): string {
  // JSON has no word for the infinities of SQLite. Within a string, these quotes would be escaped.
  const infinity = /"type":"float","value":"(?<sign>-?)Infinity"/g;
  return JSON.stringify(response).replaceAll(infinity, '"type":"float","value":$<sign>1e999');
}

function encodeValue(value: Value): object {
  if (value === null) return { type: "null" };
  if (typeof value === "bigint") return { type: "integer", value: value.toString() };
  if (typeof value === "string") return { type: "text", value };
  if (typeof value === "object") {
    // The decoders of some clients reject padding.
    return { type: "blob", base64: Buffer.from(value).toString("base64").replace(/==?$/, "") };
  }
  return { type: "float", value: Number.isFinite(value) ? value : String(value) };
}
