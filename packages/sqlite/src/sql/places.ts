// The places in which a statement can run, and the statements that each place rejects.

import type { QuorateError } from "@quorate/contracts";
import type { Traits } from "./authorizer.ts";
import { rejected } from "./errors.ts";

/**
 * - `read`: on the read-only connection of any node.
 * - `alone`: on the leader, as a transaction of its own.
 * - `transaction`: on the leader, in a batch or an open transaction.
 * - `migration`: like `transaction`, with foreign keys checked only at the end.
 */
export type Place = "read" | "alone" | "transaction" | "migration";

/** The place of a statement, and the state of its connection. */
export type Situation = {
  readonly place: Place;
  readonly isInTransaction: boolean;
  /** True after an insert of the open transaction. */
  readonly hasInserted: boolean;
  /** True if the connection has adopted the last rowid and the changes of its caller. */
  readonly knowsPreviousWrite: boolean;
  readonly flags: { isOn(name: string): boolean };
  /** The number of steps of `migrate`, including a running step. */
  readonly stepCount: number;
};

type Inspected = { readonly statement: { readonly sourceSQL: string }; readonly traits: Traits };

/** Returns `skip` for a statement that has no meaning here. Throws `QUORATE_SQL_REJECTED`. */
export function checkPlace({ statement, traits }: Inspected, situation: Situation): "run" | "skip" {
  const { place, isInTransaction, flags } = situation;
  const { controlsTransaction, setsFlag, usesSavepoint, reportsOnWrite } = traits;
  if (place === "migration" && controlsTransaction === "ROLLBACK") {
    throw rejected(
      "a migration cannot contain ROLLBACK",
      "remove the statements that it would undo",
    );
  }
  // The scripts of schema tools contain these statements, and a migration does their work itself.
  const setsForeignKeys = setsFlag?.name === "foreign_keys";
  if (place === "migration" && (controlsTransaction || setsForeignKeys)) return "skip";
  if (controlsTransaction) {
    throw rejected(
      "BEGIN, COMMIT and ROLLBACK cannot run as statements, because all callers share a connection",
      "use transaction or batch",
    );
  }
  if (setsFlag && setsFlag.isOn !== flags.isOn(setsFlag.name)) throw flagRejected(setsFlag);
  if (usesSavepoint && !isInTransaction) {
    throw rejected("a savepoint cannot be used outside of a transaction", "use transaction");
  }
  checkUserVersion(traits, situation);
  for (const name of reportsOnWrite ?? []) checkPreviousWrite(name, statement.sourceSQL, situation);
  return setsFlag ? "skip" : "run";
}

/** The pragma would not reach the statements for which it is meant. */
function flagRejected({ name, isOn }: NonNullable<Traits["setsFlag"]>): QuorateError {
  if (name === "foreign_keys" && !isOn) {
    return rejected(
      "PRAGMA foreign_keys = OFF has no effect here, so dropping a table would delete its children",
      "run it before the transaction, on a connection that stays open or in one script with " +
        "its statements. For Knex, set disableTransactions. db.migrate needs neither",
    );
  }
  return rejected(
    `PRAGMA ${name} would change only one connection of one node, unless setup sets it`,
    "set it in the option setup, or as a statement of its own on libsql(db) or better-sqlite3",
    "setup",
  );
}

/** With another number, a cluster that begins with a backup would repeat or skip steps. */
function checkUserVersion({ setsUserVersion }: Traits, { stepCount }: Situation): void {
  if (setsUserVersion === undefined || stepCount === 0) return;
  if (Number(setsUserVersion) === stepCount) return;
  throw rejected(
    "PRAGMA user_version cannot be set, because migrate counts its steps in it",
    "keep your own version in a table",
  );
}

/**
 * Rejects a function such as `last_insert_rowid` if it asks about an earlier call. Each call begins
 * with the value 0, which the statement would store in place of the id that it expects.
 */
function checkPreviousWrite(name: string, sql: string, situation: Situation): void {
  const { place, hasInserted, knowsPreviousWrite } = situation;
  // Where it is possible, total-changes.ts has replaced this function.
  if (name === "total_changes") {
    throw rejected(
      "total_changes() would count the writes of all callers, because they share connections",
      "use changes(), or call it outside of views and triggers on a new connection of libsql(db)",
    );
  }
  if (knowsPreviousWrite) return;
  const mayHaveWritten = place === "transaction" || place === "migration";
  if (name === "last_insert_rowid" ? hasInserted : mayHaveWritten) return;
  // In a trigger, the function reports on the statement that has fired it. The authorizer cannot
  // tell a trigger from a common table expression, but only the latter is a part of the statement.
  if (!new RegExp(`\\b${name}\\W*\\(`, "i").test(sql)) return;
  throw rejected(
    `${name}() reports on the previous write of a connection, and all callers share connections`,
    "use RETURNING or the result of execute, or run both statements in one batch or transaction",
  );
}
