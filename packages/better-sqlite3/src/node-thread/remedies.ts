// Creates the SQL errors whose hints are specific to this driver.

import { messageOf, QuorateError } from "@quorate/contracts";
import { categoryOf, tokensOf } from "@quorate/sqlite/internal";
import { rejection } from "../failures.ts";

/**
 * Explains the syntax error from `UPDATE` or `DELETE` with a `LIMIT`. better-sqlite3 is compiled
 * with support for that syntax, but `node:sqlite` isn't.
 */
export function explainLimit(error: unknown, statements: readonly string[]): unknown {
  const isNearLimit = /near "(?:order|limit)": syntax error/i.test(messageOf(error));
  if (!isNearLimit || !statements.some(isLimitedChange)) return error;
  return new QuorateError({
    code: "QUORATE_SQL_REJECTED",
    message: "the SQLite built into Node.js doesn't support ORDER BY or LIMIT in UPDATE and DELETE",
    hint:
      "select the rows by key in a subquery instead: `where rowid in (select rowid from … " +
      "where … order by … limit …)`",
    // Keep the original outcome, because earlier statements in the script may have committed.
    outcome: Object(error).outcome,
  });
}

/**
 * Creates a `SQLITE_BUSY_SNAPSHOT` error. In a cluster the message includes the fix, because most
 * tools don't print the hint. A single node uses SQLite's exact message.
 */
export function outdatedRead(hasPeers: boolean): QuorateError {
  const remedy = "set QUORATE_BEGIN_IMMEDIATE=true so that a plain BEGIN waits for other writers";
  return rejection(
    "SQLITE_BUSY_SNAPSHOT",
    hasPeers ? `database is locked: ${remedy}` : "database is locked",
    "another connection changed data that this transaction had read; retry the transaction, " +
      `or ${remedy}`,
  );
}

export function lockedByOwnThread(beginsImmediate: boolean): QuorateError {
  const remedy = beginsImmediate
    ? "limit the pool to one connection, or unset QUORATE_BEGIN_IMMEDIATE"
    : "use that connection for the write";
  const hint = `another connection on this thread has an open transaction; ${remedy}`;
  return rejection("SQLITE_BUSY", "database is locked", hint);
}

export function interruptedWrite(): QuorateError {
  return new QuorateError({
    code: "QUORATE_WORKER_FAILED",
    message: "the process running the node exited during this write",
    hint:
      "check whether the write took effect before retrying it; you " +
      "can keep using this connection",
    outcome: "unknown",
  });
}

function isLimitedChange(sql: string): boolean {
  const words = new Set(Array.from(tokensOf(sql), ({ text }) => text));
  const isChange = words.has("update") || words.has("delete");
  return isChange && words.has("limit") && categoryOf(sql) !== "schema";
}
