// Runs schema changes using the procedure in section 8 of SQLite's "ALTER TABLE" documentation.
//
// Migration tools rebuild a table by copying it, dropping the original and renaming the copy. With
// foreign keys enabled, the drop would delete the rows in all of its child tables. The tools'
// scripts start with `PRAGMA foreign_keys = OFF`, but that has no effect inside a transaction, so
// we disable foreign keys before starting one.

import type { QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { Catalog } from "../replication/summary.ts";
import type { Connection } from "../sql/connection.ts";
import { rejected } from "../sql/errors.ts";
import type { Result, Statement } from "../sql/statement.ts";
import { checkingForeignKeys } from "./foreign-keys.ts";
import type { Work } from "./requests.ts";

type Migrated = { readonly results: readonly Result[]; readonly catalog: Catalog };

const EXISTS_HINT =
  "if the database was imported with the `from` option, remove anything that the imported file " +
  "already contains from the steps, or use `if not exists`; otherwise fix the step";

/**
 * Runs a migration's statements and commits them. Does nothing for a numbered step that has already
 * run.
 */
export function migrate(connection: Connection, work: Work, catalog: Catalog): Migrated {
  const { steps, unless } = work;
  if (steps !== undefined && hasRun(catalog, steps)) return { results: [], catalog };
  if (unless !== undefined && findsRow(connection, unless)) return { results: [], catalog };
  const [[wereOn] = []] = connection.runInternal("pragma foreign_keys");
  connection.runInternal("pragma foreign_keys = off");
  try {
    connection.runInternal("begin immediate");
    const run = () => connection.runAll(work.statements, "migration");
    const results = wereOn === 1n ? checkingForeignKeys(connection, run) : run();
    if (steps !== undefined) markFile(connection, steps);
    connection.runInternal("commit");
    return { results, catalog: steps === undefined ? catalog : { ...catalog, steps } };
  } finally {
    if (connection.isInTransaction) connection.runInternal("rollback");
    connection.runInternal(`pragma foreign_keys = ${Number(wereOn)}`);
  }
}

/**
 * Throws if any of these steps differs from the step that has already run under the same number.
 */
export function checkUnchanged(catalog: Catalog, steps: readonly number[]): void {
  const number =
    1 + steps.findIndex((checksum, at) => checksum !== (catalog.steps[at] ?? checksum));
  if (number === 0) return;
  const error = rejected(
    `migration step ${number} has changed since it was applied to this database`,
    "restore the original step, and add your change as a new step at the end of the list",
  );
  throw copyError(error, { details: { step: number } });
}

/** Adds the number of the failed step to a `migrate` error. */
export function inStep(error: QuorateError, step: number): QuorateError {
  if ("step" in error.details) return error;
  const message = `migration step ${step}: ${error.message}`;
  const isDuplicate = error.code === "SQLITE_ERROR" && message.endsWith("already exists");
  const hint = isDuplicate ? EXISTS_HINT : error.hint;
  const details = { ...error.details, step };
  return copyError(error, { message, hint, details });
}

function hasRun(catalog: Catalog, steps: readonly number[]): boolean {
  checkUnchanged(catalog, steps);
  return catalog.steps.length >= steps.length;
}

/**
 * Stores the step count and checksum in the database header, so that they're included in backups.
 */
function markFile(connection: Connection, steps: readonly number[]): void {
  connection.runInternal(`pragma user_version = ${steps.length}`);
  const [[id] = []] = connection.runInternal("pragma application_id");
  const isOfApplication = id !== 0n && !steps.includes(Number(id));
  if (!isOfApplication) connection.runInternal(`pragma application_id = ${steps.at(-1)}`);
}

function findsRow(connection: Connection, query: Statement): boolean {
  return connection.runAll([query], "migration").some(({ rows }) => rows.length > 0);
}
