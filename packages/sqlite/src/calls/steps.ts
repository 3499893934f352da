// The caller's side of `migrate`: finds out which steps have run, and sends the others.
//
// The catalog has the checksums of the steps that have run. An imported file has no catalog, but
// only the two numbers that engine/migration.ts writes to its header. Other programs use those
// numbers too, so they count only if they match the steps.

import { crc32 } from "node:zlib";
import { QuorateError } from "@quorate/contracts";
import { afterPossibleEffect } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { checkUnchanged, inStep } from "../engine/migration.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { tokensOf } from "../sql/tokens.ts";
import { rejected } from "../sql/errors.ts";
import type { Statement } from "../sql/statement.ts";
import type { StatementRouter } from "./statement-router.ts";

/** The options of `migrate`. */
export type MigrateOptions = CallOptions & {
  /**
   * Confirms that an imported file with this `PRAGMA user_version` has run that many of the steps.
   * It applies to no other file, so it can stay.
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
  const checksums = checksumsOf(steps);
  let hasCommitted = false;
  const send = async (number: number, statements: readonly Statement[]): Promise<void> => {
    const work = { place: "migration", statements, steps: checksums.slice(0, number) } as const;
    try {
      await router.run(work, patient);
      hasCommitted = true;
    } catch (error) {
      const failure = error instanceof QuorateError ? inStep(error, number) : error;
      throw hasCommitted ? afterPossibleEffect(failure) : failure;
    }
  };

  // Which steps are written must not depend on a lease, and so on a clock.
  await router.catchUp(patient);
  const [header] = await router.read([{ sql: HEADER }], patient);
  const [userVersion = 0, applicationId] = header?.rows[0]?.map(Number) ?? [];
  const { catalog } = engine.summary;
  checkUnchanged(catalog, checksums);
  let stepsRun = catalog.steps.length;
  if (stepsRun === 0 && userVersion !== 0 && steps.length > 0) {
    const isProven = applicationId === checksums[userVersion - 1];
    if (!isProven && userVersion !== trustUserVersion) throw unknownVersion(userVersion);
    stepsRun = userVersion;
    // The catalog adopts those steps, so that a later change of them is noticed.
    if (stepsRun <= steps.length) await send(stepsRun, []);
  }
  for (const [index, sql] of steps.entries()) {
    if (index >= stepsRun) await send(index + 1, [{ sql, isScript: true }]);
  }
}

/** Each checksum covers the earlier steps too. It is signed, like `PRAGMA application_id`. */
function checksumsOf(steps: readonly string[]): number[] {
  let checksum = 0;
  return steps.map((sql) => {
    // A formatter may change the white space between tokens, but not that inside a string.
    for (const { text, index } of tokensOf(sql)) {
      checksum = crc32(`${sql.slice(index, index + text.length)} `, checksum);
    }
    checksum = crc32("\0", checksum);
    return checksum | 0;
  });
}

function unknownVersion(version: number): QuorateError {
  return rejected(
    `migrate cannot tell which steps have run: the database has user_version ${version}, ` +
      "but that number was set by another program, by other steps or by a later release",
    `if the file has run the first ${version} steps of this or a later release, ` +
      `pass { trustUserVersion: ${version} } to ` +
      'migrate. If it has run none, call db.execute("pragma user_version = 0") once; migrate then ' +
      "keeps its own count there",
  );
}
