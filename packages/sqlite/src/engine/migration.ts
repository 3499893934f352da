// Runs a change of the schema in the way that "ALTER TABLE", section 8, prescribes.
//
// Schema tools rebuild a table: they copy it, drop the original, and rename the copy. With foreign
// keys on, the drop would delete the rows of all child tables. Their scripts begin with
// `PRAGMA foreign_keys = OFF`, but that statement does nothing inside a transaction.

import { QuorateError } from "@quorate/contracts";
import type { Catalog } from "../replication/summary.ts";
import type { Connection } from "../sql/connection.ts";
import { refused } from "../sql/errors.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { Work } from "./requests.ts";

type Migrated = { readonly results: readonly Result[]; readonly catalog: Catalog };
type Step = NonNullable<Work["step"]>;

const SQLITE_CONSTRAINT_FOREIGNKEY = 787;
const EXISTS_HINT =
  "if the database began with the file of the option from, leave what that file already has out " +
  'of the steps, or write "if not exists"; otherwise correct the step';

/** Runs and commits the statements. A numbered step that has already run does nothing. */
export function migrate(connection: Connection, work: Work, catalog: Catalog): Migrated {
  const { step, unless } = work;
  if (step !== undefined && hasRun(connection, step, catalog)) return { results: [], catalog };
  if (unless !== undefined && findsRow(connection, unless)) return { results: [], catalog };
  const [[wereOn] = []] = connection.runOwn("pragma foreign_keys");
  connection.runOwn("pragma foreign_keys = off");
  try {
    connection.runOwn("begin immediate");
    const results = connection.runAll(work.statements, "migration");
    if (wereOn === 1n) checkForeignKeys(connection);
    if (step !== undefined) connection.runOwn(`pragma user_version = ${step.number}`);
    connection.runOwn("commit");
    return { results, catalog: step === undefined ? catalog : withStep(catalog, step) };
  } finally {
    if (connection.isInTransaction) connection.runOwn("rollback");
    connection.runOwn(`pragma foreign_keys = ${Number(wereOn)}`);
  }
}

/** Throws if another statement has run under the number of this step. */
export function checkUnchanged({ steps }: Catalog, { number, checksum }: Step): void {
  if ((steps[number - 1] ?? checksum) === checksum) return;
  throw refused(
    `step ${number} of migrate differs from the step that this database has run under that number`,
    "restore the step, and add your change as a new step at the end of the list",
  );
}

/** Adds the number of the failed step to an error of `migrate`. */
export function inStep(error: QuorateError, step: number): QuorateError {
  const { code, retryable, outcome, cause } = error;
  const name = `step ${step} of migrate`;
  const message = error.message.startsWith(name) ? error.message : `${name}: ${error.message}`;
  const isDuplicate = code === "SQLITE_ERROR" && message.endsWith("already exists");
  const hint = isDuplicate ? EXISTS_HINT : error.hint;
  const details = { ...error.details, step };
  return new QuorateError({ code, message, hint, retryable, outcome, details, cause });
}

/** The count of steps is in the file itself, so that it is also in a backup. */
function hasRun(connection: Connection, step: Step, catalog: Catalog): boolean {
  const [[version] = []] = connection.runOwn("pragma user_version");
  const count = Number(version);
  if (count >= step.number) checkUnchanged(catalog, step);
  if (count >= step.number - 1) return count >= step.number;
  throw refused(
    `step ${step.number} of migrate cannot run, because user_version is ${count}`,
    "do not set PRAGMA user_version: migrate counts its steps in it",
  );
}

function findsRow(connection: Connection, query: Statement): boolean {
  return connection.runAll([query], "migration").some(({ rows }) => rows.length > 0);
}

function withStep(catalog: Catalog, { number, checksum }: Step): Catalog {
  const earlier = Array.from({ length: number - 1 }, (_, index) => catalog.steps[index] ?? null);
  return { ...catalog, steps: [...earlier, checksum] };
}

function checkForeignKeys(connection: Connection): void {
  const [violation] = connection.runOwn("select * from pragma_foreign_key_check limit 1");
  if (violation === undefined) return;
  const [table, rowid, parent] = violation.map(String);
  throw new QuorateError({
    code: "SQLITE_CONSTRAINT_FOREIGNKEY",
    message: `after the migration, row ${rowid} of ${table} would have no parent in ${parent}`,
    hint:
      "update or delete such rows in the same step. They may be older than this migration: " +
      "PRAGMA foreign_key_check lists them",
    details: { errcode: SQLITE_CONSTRAINT_FOREIGNKEY },
  });
}
