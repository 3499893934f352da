// The client side of `migrate`, which works out which steps have already run and sends the rest to
// the leader.
//
// The catalog stores a checksum for each completed step. An imported file has no catalog, only the
// two header fields that engine/migration.ts sets. Other applications use those fields too, so we
// only trust them if they match the steps.

import type { QuorateError } from "@quorate/contracts";
import { afterPossibleEffect, isAnyQuorateError } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { checkUnchanged, inStep } from "../engine/migration.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { rejected } from "../sql/errors.ts";
import type { Statement } from "../sql/statement.ts";
import type { StatementRouter } from "./statement-router.ts";
import { checksumsOf, importedChecksums } from "./step-checksums.ts";

/** Options for `migrate`. */
export type MigrateOptions = CallOptions & {
  /**
   * Confirms that an imported file with this `PRAGMA user_version` has already run that many steps.
   * The option has no effect on any other file, so it's safe to leave in place.
   */
  readonly trustUserVersion?: number | undefined;
};

const HEADER = "select * from pragma_user_version, pragma_application_id";

/** See `Database.migrate`. */
export async function runSteps(
  { router, engine }: { readonly router: StatementRouter; readonly engine: SqlEngine },
  steps: readonly string[],
  { trustUserVersion, ...options }: MigrateOptions,
): Promise<void> {
  const patient = { ...options, timeoutMs: options.timeoutMs ?? Infinity };
  // Catch up without using the lease, so that clock drift can't affect which steps we run.
  await router.catchUp(patient);
  const [header] = await router.read([{ sql: HEADER }], patient);
  const [userVersion = 0, applicationId] = header?.rows[0]?.map(Number) ?? [];
  const { catalog } = engine.summary;
  const isImported = catalog.steps.length === 0;
  const stored = isImported
    ? importedChecksums(steps, { userVersion, applicationId })
    : catalog.steps;
  const checksums = checksumsOf(steps, stored);
  checkUnchanged(catalog, checksums);

  let hasCommitted = false;
  const send = async (number: number, statements: readonly Statement[]): Promise<void> => {
    const work = { place: "migration", statements, steps: checksums.slice(0, number) } as const;
    try {
      await router.run(work, patient);
      hasCommitted = true;
    } catch (error) {
      const failure = isAnyQuorateError(error) ? inStep(error, number) : error;
      throw hasCommitted ? afterPossibleEffect(failure) : failure;
    }
  };

  let stepsRun = catalog.steps.length;
  if (isImported && userVersion !== 0 && steps.length > 0) {
    const isProven = applicationId === checksums[userVersion - 1];
    if (!isProven && userVersion !== trustUserVersion) throw unknownVersion(userVersion);
    stepsRun = userVersion;
    // Record the imported file's steps in the catalog, so that later edits to them are detected.
    if (stepsRun <= steps.length) await send(stepsRun, []);
  }
  for (const [index, sql] of steps.entries()) {
    if (index >= stepsRun) await send(index + 1, [{ sql, isScript: true }]);
  }
}

function unknownVersion(version: number): QuorateError {
  return rejected(
    "`migrate` can't tell which steps have already run: the database's `user_version` is " +
      `${version}, but it was set by another application, by different steps or by a later ` +
      "release",
    `if the file has already run the first ${version} steps of this release or a later one, ` +
      `pass \`{ trustUserVersion: ${version} }\` to \`migrate\`. If it hasn't run any, call ` +
      '`db.execute("pragma user_version = 0")` once, and `migrate` will track its steps there ' +
      "from then on",
  );
}
