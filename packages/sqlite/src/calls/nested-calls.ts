// Withdraws a `db.sql` that is written inside another tag, as users of postgres.js do.
//
// The inner call comes first, and starts its statement. In
//
//   db.sql`${db.sql`delete from notes`} where id = ${id}`
//
// it would delete every row. So each statement takes its place in the order at once, but waits for
// a microtask before it runs. By then, the outer tag has received its promise, and withdrawn it.

import { QuorateError } from "@quorate/contracts";
import type { Statement } from "../sql/statement.ts";

/** The calls of tags since the last microtask of `withdrawable`. None of them has run yet. */
const waiting = new Map<Promise<unknown>, Statement>();
const withdrawn = new WeakSet<Statement>();

/** Calls `start`, which must await a promise and call `checkNotWithdrawn` before it runs SQL. */
export function withdrawable<Value>(
  statement: Statement,
  start: () => Promise<Value>,
): Promise<Value> {
  if (waiting.size === 0) void Promise.resolve().then(() => waiting.clear());
  const call = start();
  waiting.set(call, statement);
  return call;
}

export function checkNotWithdrawn(statements: readonly Statement[]): void {
  if (statements.some((statement) => withdrawn.has(statement))) throw nested("none");
}

/** Withdraws the calls that a tag has received as values. Throws `QUORATE_ARGUMENT_INVALID`. */
export function rejectNested(calls: readonly Promise<unknown>[]): never {
  for (const call of calls) {
    // The caller has no reference to it, so a rejection would end the process.
    call.catch(() => {});
    const statement = waiting.get(call);
    if (statement !== undefined) withdrawn.add(statement);
  }
  // An older promise may stand for a statement that has already run.
  throw nested(calls.every((call) => waiting.has(call)) ? "none" : "unknown");
}

function nested(outcome: "none" | "unknown"): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      "a value of the statement is a promise, such as that of db.sql, which runs a statement",
    hint:
      'for a piece of a statement, import { sql } from "@quorate/sqlite", and write sql`…` in ' +
      "place of the inner db.sql`…`. Await any other promise",
    outcome,
  });
}
