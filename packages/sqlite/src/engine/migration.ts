// Runs a change of the schema in the way that "ALTER TABLE", section 8, prescribes.
//
// Schema tools rebuild a table: they copy it, drop the original, and rename the copy. With foreign
// keys on, the drop would delete the rows of all child tables. Their scripts begin with
// `PRAGMA foreign_keys = OFF`, but that statement does nothing inside a transaction.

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
  "if the database began with the file of the option from, leave what that file already has out " +
  'of the steps, or write "if not exists"; otherwise correct the step';

/** Runs and commits the statements. A numbered step that has already run does nothing. */
export function migrate(connection: Connection, work: Work, catalog: Catalog): Migrated {
  const { steps, unless } = work;
  if (steps !== undefined && hasRun(catalog, steps)) return { results: [], catalog };
  if (unless !== undefined && findsRow(connection, unless)) return { results: [], catalog };
  const [[wereOn] = []] = connection.runOwn("pragma foreign_keys");
  connection.runOwn("pragma foreign_keys = off");
  try {
    connection.runOwn("begin immediate");
    const run = () => connection.runAll(work.statements, "migration");
    const results = wereOn === 1n ? checkingForeignKeys(connection, run) : run();
    if (steps !== undefined) markFile(connection, steps);
    connection.runOwn("commit");
    return { results, catalog: steps === undefined ? catalog : { ...catalog, steps } };
  } finally {
    if (connection.isInTransaction) connection.runOwn("rollback");
    connection.runOwn(`pragma foreign_keys = ${Number(wereOn)}`);
  }
}

/** Throws if other statements have run under the number of one of these steps. */
export function checkUnchanged(catalog: Catalog, steps: readonly number[]): void {
  const number =
    1 + steps.findIndex((checksum, at) => checksum !== (catalog.steps[at] ?? checksum));
  if (number === 0) return;
  const error = rejected(
    `step ${number} of migrate differs from the step that this database has run under that number`,
    "restore the step, and add your change as a new step at the end of the list",
  );
  throw copyError(error, { details: { step: number } });
}

/** Adds the number of the failed step to an error of `migrate`. */
export function inStep(error: QuorateError, step: number): QuorateError {
  if ("step" in error.details) return error;
  const message = `step ${step} of migrate: ${error.message}`;
  const isDuplicate = error.code === "SQLITE_ERROR" && message.endsWith("already exists");
  const hint = isDuplicate ? EXISTS_HINT : error.hint;
  const details = { ...error.details, step };
  return copyError(error, { message, hint, details });
}

function hasRun(catalog: Catalog, steps: readonly number[]): boolean {
  checkUnchanged(catalog, steps);
  return catalog.steps.length >= steps.length;
}

/** Writes the count and the checksum of the steps to the file, so that a backup has them too. */
function markFile(connection: Connection, steps: readonly number[]): void {
  connection.runOwn(`pragma user_version = ${steps.length}`);
  const [[id] = []] = connection.runOwn("pragma application_id");
  const isOfApplication = id !== 0n && !steps.includes(Number(id));
  if (!isOfApplication) connection.runOwn(`pragma application_id = ${steps.at(-1)}`);
}

function findsRow(connection: Connection, query: Statement): boolean {
  return connection.runAll([query], "migration").some(({ rows }) => rows.length > 0);
}
