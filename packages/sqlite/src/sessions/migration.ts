// Runs the statements of a tool's migration, and makes Drizzle's migrator safe on several nodes.
//
// That migrator reads its table of applied migrations outside of any transaction. It then sends all
// missing migrations at once, each followed by the insert of its record. Nodes that start
// together would send the same migrations. The later nodes would fail with "table already
// exists", or would change the data a second time. So the leader checks the record again, under the
// write lock.

import { QuorateError } from "@quorate/contracts";
import type { Work } from "../engine/requests.ts";
import { inBatch } from "../sql/errors.ts";
import { noResult, type Result, type Statement } from "../sql/statement.ts";

const RECORD = /^INSERT INTO ("[^"]+") \("hash", "created_at"[^)]*\) VALUES ?\(\?, \?/i;

/** A statement of a migration that was already applied has an empty result. */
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

/** If the statement inserts the record of a migration, returns the query that finds that record. */
function queryForRecord({ sql, args }: Statement): Statement | undefined {
  const table = RECORD.exec(sql)?.[1];
  if (table === undefined || !Array.isArray(args)) return undefined;
  return {
    sql: `select 1 from ${table} where hash = ? and created_at = ?`,
    args: args.slice(0, 2),
  };
}

/** Makes the position in an error count the skipped statements too. */
function withOffset(error: unknown, offset: number): unknown {
  if (offset === 0 || !(error instanceof QuorateError)) return error;
  const { statementIndex } = error.details;
  return typeof statementIndex === "number" ? inBatch(error, statementIndex + offset) : error;
}
