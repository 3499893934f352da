// The open transaction of a session, in any mode.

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

/** Stands for a transaction that was open when the node of its session ended. */
const lost = { execute: rejectAsLost, commit: rejectAsLost, rollback: async () => {} };

export class SessionTransaction {
  /** True if foreign keys are off in this transaction, but on outside of it. */
  suspendsForeignKeys = false;
  /**
   * True after a commit that has violated a foreign key. SQLite keeps such a transaction open, so
   * its program may correct the rows. The leader has rolled it back, so they would commit alone.
   */
  needsRollback = false;
  #hasFailedCommit = false;
  /** True after a failed commit and a `ROLLBACK TO` the outermost savepoint. */
  #awaitsRelease = false;
  readonly #inner: ReadTransaction | WriteTransaction | DeferredTransaction | typeof lost;
  /** The open savepoints, if the first of them has begun this transaction. */
  readonly savepoints: string[] | undefined;

  constructor({ router, bounds, client }: Parts, mode: Mode | "lost", savepoints?: string[]) {
    const read = () => router.beginRead(bounds);
    const write = () => new WriteTransaction(router, bounds, client);
    const begin = { read, write, deferred: () => new DeferredTransaction({ read, write }) };
    this.#inner = mode === "lost" ? lost : begin[mode]();
    this.savepoints = savepoints;
  }

  /** True once the leader's connection is in this transaction, and so keeps its foreign keys. */
  get hasBegun(): boolean {
    return "hasBegun" in this.#inner && this.#inner.hasBegun;
  }

  /** True while other writes wait for this transaction. */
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

  /** True if the statement releases, or rolls back to, the savepoint that has begun this. */
  isOutermost({ verb, name }: Savepoint): boolean {
    return verb !== "savepoint" && this.savepoints?.lastIndexOf(name) === 0;
  }

  /** True if the command rolls the whole transaction back. */
  isUndoneBy(command: Command | undefined): boolean {
    if (command?.type !== "savepoint") return command?.type === "rollback";
    return command.verb === "rollback" && this.isOutermost(command);
  }

  /**
   * Returns true for the `ROLLBACK TO` and the `RELEASE` that follow a failed commit. They must not
   * run, because they would fail without a leader, and their error would hide that of the commit.
   */
  absorb(savepoint: Savepoint): boolean {
    if (!this.#hasFailedCommit || !this.isOutermost(savepoint)) return false;
    this.#awaitsRelease ||= savepoint.verb === "rollback";
    return this.#awaitsRelease;
  }

  /** Call it after such a statement has run, unless it ends the transaction. */
  onSavepoint({ verb, name }: Savepoint): void {
    const open = this.savepoints;
    if (open === undefined) return;
    if (verb === "savepoint") open.push(name);
    const at = open.lastIndexOf(name);
    // `ROLLBACK TO` keeps its savepoint.
    if (at >= 0) open.length = verb === "release" ? at : at + 1;
  }

  /** After an error, only `rollback` succeeds. */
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

  /** SQLite would have ignored the pragma, so the program may rely on the keys after all. */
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
  return Promise.reject(transactionLost("the node of this connection has ended"));
}

function lostByCommit(): QuorateError {
  const hint = "run ROLLBACK, then the whole transaction";
  return copyError(lostByOwnFault("its commit has failed"), { hint });
}
