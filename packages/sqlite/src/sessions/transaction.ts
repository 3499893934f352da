// Wraps a session's open transaction, whether it's a read, write or deferred one.

import { codeOf, type QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import type { StatementRouter } from "../calls/statement-router.ts";
import type { ReadTransaction } from "../calls/read-transaction.ts";
import { missingParent } from "../engine/foreign-keys.ts";
import { lostByOwnFault, transactionLost } from "../sql/errors.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { Command, Savepoint } from "./control.ts";
import { DeferredTransaction } from "./deferred-transaction.ts";
import { WriteTransaction } from "./write-transaction.ts";

export type Mode = "read" | "write" | "deferred";

type Parts = {
  readonly router: StatementRouter;
  readonly bounds: CallOptions;
  readonly client: string;
};

const VIOLATION = { sql: "select * from pragma_foreign_key_check limit 1" };

/** A placeholder for a transaction that was open when the session's node stopped. */
const lost = { execute: rejectAsLost, commit: rejectAsLost, rollback: async () => {} };

export class SessionTransaction {
  /** True if foreign keys are enabled for the session but disabled for this transaction. */
  suspendsForeignKeys = false;
  /**
   * True after a commit fails with a foreign key violation. SQLite would leave the transaction
   * open, so the application may try to fix the rows. However, the leader has already rolled it
   * back, so we require a rollback to stop those fixes from being committed on their own.
   */
  needsRollback = false;
  #hasFailedCommit = false;
  /** True once a failed commit has been followed by a `ROLLBACK TO` the outermost savepoint. */
  #awaitsRelease = false;
  readonly #inner: ReadTransaction | WriteTransaction | DeferredTransaction | typeof lost;
  /** The stack of open savepoints. Only tracked if the transaction was started by a savepoint. */
  readonly savepoints: string[] | undefined;

  constructor({ router, bounds, client }: Parts, mode: Mode | "lost", savepoints?: string[]) {
    const read = () => router.beginRead(bounds);
    const write = () => new WriteTransaction(router, bounds, client);
    const begin = { read, write, deferred: () => new DeferredTransaction({ read, write }) };
    this.#inner = mode === "lost" ? lost : begin[mode]();
    this.savepoints = savepoints;
  }

  /**
   * True once the transaction has started on the leader's connection, after which its
   * `foreign_keys` setting can't change.
   */
  get hasBegun(): boolean {
    return "hasBegun" in this.#inner && this.#inner.hasBegun;
  }

  /** True while this transaction is blocking other writes. */
  get blocksWrites(): boolean {
    return "blocksWrites" in this.#inner && this.#inner.blocksWrites;
  }

  execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    if (this.#hasFailedCommit) return Promise.reject(lostByCommit());
    const [first, ...others] = statements;
    if (!this.suspendsForeignKeys || first?.session === undefined) {
      return this.#inner.execute(statements);
    }
    const flags = { ...first.session.flags, foreign_keys: false };
    return this.#inner.execute([{ ...first, session: { ...first.session, flags } }, ...others]);
  }

  /**
   * Returns true if the statement releases or rolls back to the savepoint that started this
   * transaction.
   */
  isOutermost({ verb, name }: Savepoint): boolean {
    return verb !== "savepoint" && this.savepoints?.lastIndexOf(name) === 0;
  }

  /** Returns true if the command rolls back the entire transaction. */
  isUndoneBy(command: Command | undefined): boolean {
    if (command?.type !== "savepoint") return command?.type === "rollback";
    return command.verb === "rollback" && this.isOutermost(command);
  }

  /**
   * Returns true if this is the `ROLLBACK TO` or `RELEASE` that follows a failed commit. The caller
   * must skip those statements, because they'd fail if there's no leader, and their error would
   * mask the commit's.
   */
  absorb(savepoint: Savepoint): boolean {
    if (!this.#hasFailedCommit || !this.isOutermost(savepoint)) return false;
    this.#awaitsRelease ||= savepoint.verb === "rollback";
    return this.#awaitsRelease;
  }

  /**
   * Updates the savepoint stack. Call this after running a savepoint statement, unless it ended the
   * transaction.
   */
  onSavepoint({ verb, name }: Savepoint): void {
    const open = this.savepoints;
    if (open === undefined) return;
    if (verb === "savepoint") open.push(name);
    const at = open.lastIndexOf(name);
    // Unlike `RELEASE`, `ROLLBACK TO` leaves its savepoint on the stack.
    if (at >= 0) open.length = verb === "release" ? at : at + 1;
  }

  /** Commits the transaction. If the commit fails, every later call except `rollback` fails too. */
  async commit(): Promise<void> {
    if (this.#hasFailedCommit) throw lostByCommit();
    try {
      if (this.suspendsForeignKeys && this.hasBegun) await this.#checkForeignKeys();
      await this.#inner.commit();
    } catch (error) {
      this.#hasFailedCommit = true;
      this.needsRollback = codeOf(error) === "SQLITE_CONSTRAINT_FOREIGNKEY";
      throw error;
    }
  }

  async rollback(): Promise<void> {
    if (!this.#hasFailedCommit) await this.#inner.rollback();
  }

  /**
   * Checks for foreign key violations before committing. Plain SQLite would have ignored the pragma
   * that disabled the constraints, so the application may still be relying on them.
   */
  async #checkForeignKeys(): Promise<void> {
    try {
      const [result] = await this.#inner.execute([VIOLATION]);
      const [violation] = result?.rows ?? [];
      if (violation !== undefined) throw missingParent(violation);
    } catch (error) {
      await this.#inner.rollback().catch(() => {});
      throw error;
    }
  }
}

function rejectAsLost(): Promise<never> {
  return Promise.reject(transactionLost("this connection's node stopped"));
}

function lostByCommit(): QuorateError {
  const hint = "run `ROLLBACK`, then retry the whole transaction";
  return copyError(lostByOwnFault("its commit failed"), { hint });
}
