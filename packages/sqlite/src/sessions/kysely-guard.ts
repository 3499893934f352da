// Refuses Kysely's migrator unless it runs in a transaction. Kysely assumes that SQLite only has
// one connection and takes no lock, so nodes that start together would each run the same migration.
//
// The migrator looks up its lock row, and then reads the list of migrations that have already run.
// We need both statements to recognize it, because `getMigrations` harmlessly reads the same list.
// The patterns accept any table name, since both names are configurable.

import { QuorateError } from "@quorate/contracts";
import type { Statement } from "../sql/statement.ts";

const LOCK_QUERY = /^select "id" from \S+ where "id" = \?$/;
const LOCK_ID = "migration_lock";
/** Older versions of Kysely sort the list in SQL. */
const HISTORY_QUERY =
  /^select "name"(?:, "timestamp" from \S+|(?:, "timestamp")? from \S+ order by "timestamp".*)$/;

export class KyselyGuard {
  /**
   * How many migrators have looked up the lock row but haven't read the list yet. Several can share
   * a guard, and each is only refused once, so that later reads of the list work again.
   */
  #startingMigrators = 0;

  /** Throws if a migrator is about to decide what to run without being in a transaction. */
  checkOutsideTransaction({ sql, args }: Statement): void {
    if (Array.isArray(args) && args[0] === LOCK_ID && LOCK_QUERY.test(sql)) {
      this.#startingMigrators += 1;
    }
    if (this.#startingMigrators === 0 || !HISTORY_QUERY.test(sql)) return;
    this.#startingMigrators -= 1;
    throw unsafeMigrator();
  }

  noteInTransaction({ sql }: Statement): void {
    // Reset the count, because a migrator that loses the race to insert the lock row looks it up
    // twice.
    if (this.#startingMigrators > 0 && HISTORY_QUERY.test(sql)) this.#startingMigrators = 0;
  }
}

function unsafeMigrator(): QuorateError {
  const message =
    "Kysely's migrator isn't using a transaction, so several nodes could run the same migration";
  const hint =
    "use the `ClusterDialect` from docs/sqlite/tools.md, whose adapter sets " +
    "`supportsTransactionalDdl`, and don't set `disableTransactions`. If you were only listing " +
    "migrations while another migrator was starting, try again";
  return new QuorateError({ code: "QUORATE_ARGUMENT_INVALID", message, hint, outcome: "none" });
}
