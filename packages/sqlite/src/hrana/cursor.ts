// The entries of a cursor: the results of a batch, with a line of JSON for each row.
//
// The batch has ended before the first line is sent. So a client that reads slowly holds neither
// the write lock nor a version of the file.

import type { EncodedBatch, HranaError } from "./responses.ts";

/** Clients treat a response without this entry or an error as incomplete. */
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

/** Returns the entries for a batch that has failed as a whole. */
export function entriesOfFailure(error: HranaError): object[] {
  // The client in Rust cannot decode the entry `error`, and would report that instead of the cause.
  return [
    { type: "step_error", step: 0, error },
    { type: "error", error },
  ];
}
