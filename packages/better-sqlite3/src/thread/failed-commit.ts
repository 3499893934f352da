// A failed `COMMIT` ends a session's transaction. But SQLite keeps a transaction open if it
// violates a deferred foreign key, and programs send `ROLLBACK` after any failed `COMMIT`.

import { codeOf } from "@quorate/contracts";
import { controlOf, keywordOf } from "@quorate/sqlite/internal";
import { rejection } from "./failures.ts";

export class FailedCommit {
  /**
   * - `mayRollBack`: the error of a `ROLLBACK` would replace that of the commit.
   * - `mustRollBack`: the program may correct its rows and commit again. Those corrections would
   *   commit alone, without the rest of the transaction.
   * - `mustRelease`: the program has sent `ROLLBACK TO`, because a savepoint was its transaction.
   */
  #state: "none" | "mayRollBack" | "mustRollBack" | "mustRelease" = "none";

  get seemsOpen(): boolean {
    return this.#state === "mustRollBack" || this.#state === "mustRelease";
  }

  /** Call it with the error of a commit. */
  note(error: unknown): void {
    const isKeptBySqlite = codeOf(error) === "SQLITE_CONSTRAINT_FOREIGNKEY";
    this.#state = isKeptBySqlite ? "mustRollBack" : "mayRollBack";
  }

  /** Returns true if the statements belong to the rollback of the failed transaction. */
  absorb(statements: readonly string[]): boolean {
    if (this.#state === "none") return false;
    const words = statements.map(wordOf).join(" ");
    const hasRolledBack = this.#state === "mustRelease" && words === "release";
    const isRollback = hasRolledBack || words === "rollback" || words === "rollbackTo release";
    if (words === "rollbackTo") {
      this.#state = "mustRelease";
      return true;
    }
    if (this.seemsOpen && !isRollback) {
      const message = "the transaction was rolled back, because its commit has failed";
      throw rejection(
        "QUORATE_TRANSACTION_LOST",
        message,
        "run ROLLBACK, then the whole transaction",
      );
    }
    this.#state = "none";
    return isRollback;
  }
}

function wordOf(sql: string): string {
  const keyword = keywordOf(sql);
  return keyword === "rollback" && controlOf(sql) === undefined ? "rollbackTo" : keyword;
}
