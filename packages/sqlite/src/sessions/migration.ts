// Runs migrations for third-party tools, and makes Drizzle's migrator safe to run on several nodes
// at once.
//
// Drizzle reads its table of applied migrations outside a transaction. It then sends all the
// missing migrations in one batch, each followed by an insert that records it. Nodes that start at
// the same time would send the same migrations, and all but the first would either fail with "table
// already exists" or change the data a second time. To prevent that, the leader checks for each
// record again while holding the write lock.

import { isAnyQuorateError } from "@quorate/contracts/internal";
import type { Work } from "../engine/requests.ts";
import { inBatch } from "../sql/errors.ts";
import { noResult, type Result, type Statement } from "../sql/statement.ts";

const RECORD = /^INSERT INTO ("[^"]+") \("hash", "created_at"[^)]*\) VALUES ?\(\?, \?/i;

/** Runs the migrations that haven't been applied yet. Skipped statements return empty results. */
export async function runMigration(
  run: (work: Work) => Promise<readonly Result[]>,
  statements: readonly Statement[],
): Promise<readonly Result[]> {
  let skipped = 0;
  for (const [position, statement] of statements.entries()) {
    const unless = queryForRecord(statement);
    if (unless === undefined) continue;
    const results = await runFrom(skipped, unless);
    if (results.length > skipped) return results;
    skipped = position + 1;
  }
  return runFrom(skipped, undefined);

  async function runFrom(start: number, unless: Statement | undefined): Promise<Result[]> {
    const work = { place: "migration", statements: statements.slice(start) } as const;
    const earlier = Array.from({ length: start }, () => noResult);
    if (work.statements.length === 0) return earlier;
    try {
      return [...earlier, ...(await run(unless ? { ...work, unless } : work))];
    } catch (error) {
      throw withOffset(error, start);
    }
  }
}

/**
 * If the statement records a migration as applied, returns a query that checks whether that record
 * already exists.
 */
function queryForRecord({ sql, args }: Statement): Statement | undefined {
  const table = RECORD.exec(sql)?.[1];
  if (table === undefined || !Array.isArray(args)) return undefined;
  return {
    sql: `select 1 from ${table} where hash = ? and created_at = ?`,
    args: args.slice(0, 2),
  };
}

/** Adjusts an error's statement index to account for the statements that were skipped. */
function withOffset(error: unknown, offset: number): unknown {
  if (offset === 0 || !isAnyQuorateError(error)) return error;
  const { statementIndex } = error.details;
  return typeof statementIndex === "number" ? inBatch(error, statementIndex + offset) : error;
}
