// A failed `COMMIT` ends a session's transaction. But SQLite keeps a transaction open if it
// violates a deferred foreign key, and programs send `ROLLBACK` after any failed `COMMIT`.

import { codeOf } from "@quorate/contracts";
import { controlOf } from "@quorate/sqlite/internal";
import { rejection } from "./failures.ts";

export class FailedCommit {
  /**
   * - `mayRollBack`: the error of a `ROLLBACK` would replace that of the commit.
   * - `mustRollBack`: the program may correct its rows and commit again. Those corrections would
   *   commit alone, without the rest of the transaction.
   */
  #state: "none" | "mayRollBack" | "mustRollBack" = "none";

  get seemsOpen(): boolean {
    return this.#state === "mustRollBack";
  }

  /** Call it if `error` has ended a transaction. */
  note(error: unknown): void {
    const isKeptBySqlite = codeOf(error) === "SQLITE_CONSTRAINT_FOREIGNKEY";
    this.#state = isKeptBySqlite ? "mustRollBack" : "mayRollBack";
  }

  /** Returns true if the statements are the `ROLLBACK` of the failed transaction. */
  absorb([first = "", second]: readonly string[]): boolean {
    if (this.#state === "none") return false;
    const isRollback = second === undefined && controlOf(first) === "rollback";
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
