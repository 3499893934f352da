// Rejects `BEGIN` and `PRAGMA foreign_keys = OFF` if their stream closes before the statements that
// they are meant for. `@libsql/client` closes its stream after each call, and the client in Rust
// after each write. Their next call would commit by itself. Or it would drop a table with foreign
// keys on, and so delete the rows of its children.

import type { StatementRouter } from "../calls/statement-router.ts";
import { controlOf, foreignKeysIn, pragmaOf } from "../sessions/control.ts";
import { rejected } from "../sql/errors.ts";
import { flagPragmas } from "../sql/pragmas.ts";
import { keywordOf } from "../sql/statement.ts";
import type { StreamRequest } from "./requests.ts";

const typesWithSql = new Set(["execute", "batch", "sequence"]);

/** Returns the last request that runs SQL before a `close`, if the pipeline has both. */
export function lastBeforeClose(requests: readonly StreamRequest[]): StreamRequest | undefined {
  const close = requests.findIndex(({ type }) => type === "close");
  return requests.slice(0, Math.max(close, 0)).findLast(({ type }) => typesWithSql.has(type));
}

/**
 * Rejects with `QUORATE_SQL_REJECTED`. `statements` are those of the result of `lastBeforeClose`.
 * `staysOff` is true if an earlier HTTP request has switched foreign keys off, and they still are.
 */
export async function checkReach(
  router: StatementRouter,
  statements: readonly string[],
  staysOff: boolean,
): Promise<void> {
  if (endsWithOpening(statements)) {
    throw rejected(
      "the transaction would end with this call, so later statements would commit by themselves",
      "use transaction() or batch() of the client, or keep the stream open",
    );
  }
  const lastValue = statements.map(foreignKeysIn).findLast((isOn) => isOn !== undefined);
  if (staysOff && lastValue !== true) {
    throw rejected(
      "the stream would close with foreign keys off, so a later call could delete child rows",
      "send PRAGMA foreign_keys = OFF and the whole rebuild as one script, or switch them on first",
    );
  }
  if (!statements.every((sql) => keywordOf(sql) === "pragma")) return;
  const flags = statements.filter((sql) => flagPragmas.has(pragmaOf(sql)?.name ?? ""));
  // Without a session, SQLite's connection rejects each flag that would change.
  if (flags.length > 0) await router.read(flags.map((sql) => ({ sql })));
}

function endsWithOpening(statements: readonly string[]): boolean {
  const keyword = keywordOf(statements.at(-1) ?? "");
  if (keyword !== "begin") return keyword === "savepoint";
  // Within a transaction, `BEGIN` fails by itself, with the error that clients expect.
  const previous = statements.slice(0, -1).findLast((sql) => controlOf(sql) !== undefined);
  return keywordOf(previous ?? "") !== "begin";
}
