// Rejects `BEGIN` and `PRAGMA foreign_keys = OFF` if the stream would close before the statements
// they're meant to affect. `@libsql/client` closes its stream after every call, and the Rust client
// does so after every write. The client's next call would then autocommit, or drop a table with
// foreign keys enabled and delete the rows in its child tables.

import type { StatementRouter } from "../calls/statement-router.ts";
import { controlOf, foreignKeysIn, pragmaOf } from "../sessions/control.ts";
import { rejected } from "../sql/errors.ts";
import { flagPragmas } from "../sql/pragmas.ts";
import { keywordOf } from "../sql/statement.ts";
import type { StreamRequest } from "./requests.ts";

const typesWithSql = new Set(["execute", "batch", "sequence"]);

/** If the pipeline contains a `close`, returns the last request before it that runs SQL. */
export function lastBeforeClose(requests: readonly StreamRequest[]): StreamRequest | undefined {
  const close = requests.findIndex(({ type }) => type === "close");
  return requests.slice(0, Math.max(close, 0)).findLast(({ type }) => typesWithSql.has(type));
}

/**
 * Rejects with `QUORATE_SQL_REJECTED` if closing the stream would silently undo these statements.
 * `statements` come from the request returned by `lastBeforeClose`. `staysOff` is true if an
 * earlier HTTP request disabled foreign keys and they're still disabled.
 */
export async function checkReach(
  router: StatementRouter,
  statements: readonly string[],
  staysOff: boolean,
): Promise<void> {
  if (endsWithOpening(statements)) {
    throw rejected(
      "the transaction would end as soon as this call returns, so later statements would " +
        "autocommit",
      "use the client's `transaction()` or `batch()` method, or keep the stream open",
    );
  }
  const lastValue = statements.map(foreignKeysIn).findLast((isOn) => isOn !== undefined);
  if (staysOff && lastValue !== true) {
    throw rejected(
      "closing the stream would re-enable foreign keys, so a later call could delete child rows",
      "send `PRAGMA foreign_keys = OFF` and the entire table rebuild as one script, or " +
        "re-enable foreign keys before closing the stream",
    );
  }
  if (!statements.every((sql) => keywordOf(sql) === "pragma")) return;
  const flags = statements.filter((sql) => flagPragmas.has(pragmaOf(sql)?.name ?? ""));
  // Run the pragmas without a session, so that the connection rejects any that would change a flag.
  if (flags.length > 0) await router.read(flags.map((sql) => ({ sql })));
}

function endsWithOpening(statements: readonly string[]): boolean {
  const keyword = keywordOf(statements.at(-1) ?? "");
  if (keyword !== "begin") return keyword === "savepoint";
  // Let a nested `BEGIN` through, because it will fail anyway with the error that clients expect.
  const previous = statements.slice(0, -1).findLast((sql) => controlOf(sql) !== undefined);
  return keywordOf(previous ?? "") !== "begin";
}
