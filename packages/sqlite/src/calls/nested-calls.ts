// Cancels a `db.sql` call that's nested inside another tagged template, a pattern that postgres.js
// users are used to.
//
// JavaScript evaluates the inner call first, which starts its statement. This example would delete
// every row:
//
//   db.sql`${db.sql`delete from notes`} where id = ${id}`
//
// To prevent that, each statement is queued immediately but waits for one microtask before running.
// By then, the outer tag has received the inner call's promise and withdrawn the statement.

import { QuorateError } from "@quorate/contracts";
import type { Statement } from "../sql/statement.ts";

/**
 * The tag calls made since `withdrawable` last cleared this map in a microtask. None of their
 * statements have run yet.
 */
const waiting = new Map<Promise<unknown>, Statement>();
const withdrawn = new WeakSet<Statement>();

/**
 * Starts a statement that an outer tag can still cancel. Before running any SQL, `start` must await
 * a promise and then call `checkNotWithdrawn`.
 */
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

/**
 * Cancels the calls whose promises were interpolated into a tagged template, then throws
 * `QUORATE_ARGUMENT_INVALID`.
 */
export function rejectNested(calls: readonly Promise<unknown>[]): never {
  for (const call of calls) {
    // The caller has no reference to this promise, so its rejection would go unhandled and crash
    // the process.
    call.catch(() => {});
    const statement = waiting.get(call);
    if (statement !== undefined) withdrawn.add(statement);
  }
  // If a promise was created earlier, its statement may already have run.
  throw nested(calls.every((call) => waiting.has(call)) ? "none" : "unknown");
}

function nested(outcome: "none" | "unknown"): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      "a statement parameter is a promise; note that `db.sql` runs its statement and returns a " +
      "promise",
    hint:
      'to compose statements, import { sql } from "@quorate/sqlite" and replace the inner ' +
      "db.sql`…` with sql`…`; await any other promise before passing it",
    outcome,
  });
}
