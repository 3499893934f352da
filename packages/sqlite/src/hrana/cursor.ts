// Converts the results of a batch into cursor entries, with one line of JSON per row.
//
// The batch finishes before the first line is sent, so a slow client can't hold the write lock or
// pin a database version.

import type { EncodedBatch, HranaError } from "./responses.ts";

/** Clients treat a response as truncated unless it contains either this entry or an error. */
const END = { type: "replication_index", replication_index: null };

export function* entriesOfBatch({ step_results, step_errors }: EncodedBatch): Generator<object> {
  for (const [step, result] of step_results.entries()) {
    const error = step_errors[step];
    if (error) yield { type: "step_error", step, error };
    if (result === null) continue;
    const { cols, rows, affected_row_count, last_insert_rowid } = result;
    yield { type: "step_begin", step, cols };
    for (const row of rows) yield { type: "row", row };
    yield { type: "step_end", affected_row_count, last_insert_rowid };
  }
  yield END;
}

/** Returns the cursor entries to send when the entire batch fails. */
export function entriesOfFailure(error: HranaError): object[] {
  // Send a `step_error` first. The Rust client can't decode `error` entries, and would report a
  // decoding failure instead of the real cause.
  return [
    { type: "step_error", step: 0, error },
    { type: "error", error },
  ];
}
