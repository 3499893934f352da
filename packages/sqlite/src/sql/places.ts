// The places in which a statement can run, and the statements that each place refuses.

import type { QuorateError } from "@quorate/contracts";
import type { Traits } from "./authorizer.ts";
import { refused } from "./errors.ts";

/**
 * - `read`: on the read-only connection of any member.
 * - `alone`: on the leader, as a transaction of its own.
 * - `transaction`: on the leader, in a batch or an open transaction.
 * - `migration`: like `transaction`, with foreign keys checked only at the end.
 */
export type Place = "read" | "alone" | "transaction" | "migration";

/** Returns `skip` for a statement that has no meaning here. Throws `QUORATE_SQL_REFUSED`. */
export function checkPlace(traits: Traits, place: Place): "run" | "skip" {
  const { controlsTransaction, setsForeignKeys, usesSavepoint, reportsOnWrite } = traits;
  if (place === "migration" && controlsTransaction === "ROLLBACK") {
    throw refused(
      "a migration cannot contain ROLLBACK",
      "remove the statements that it would undo",
    );
  }
  // The scripts of schema tools contain these statements, and a migration does their work itself.
  if (place === "migration" && (controlsTransaction || setsForeignKeys)) return "skip";
  if (controlsTransaction) {
    throw refused(
      "BEGIN, COMMIT and ROLLBACK cannot run as statements, because all callers share a connection",
      "use transaction or batch",
    );
  }
  if (setsForeignKeys === "off") {
    throw refused(
      "PRAGMA foreign_keys = OFF has no effect here, so dropping a table would delete its children",
      "run these statements with migrate, which switches foreign keys off",
    );
  }
  if (usesSavepoint && (place === "read" || place === "alone")) {
    throw refused("a savepoint cannot be used outside of a transaction", "use transaction");
  }
  if (reportsOnWrite !== undefined && place === "alone") throw noPreviousWrite(reportsOnWrite);
  return setsForeignKeys === "on" ? "skip" : "run";
}

/** Returns the error for a function such as `last_insert_rowid` outside of a transaction. */
export function noPreviousWrite(name: string): QuorateError {
  return refused(
    `${name}() reports on the previous write of a connection, and all callers share connections`,
    "use RETURNING or the result of execute, or run both statements in one batch or transaction",
  );
}
