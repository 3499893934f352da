// The open transaction of a session, in any mode.

import type { CallOptions } from "@quorate/raft";
import type { Driver } from "../calls/driver.ts";
import type { ReadTransaction } from "../calls/read-transaction.ts";
import { missingParent } from "../engine/foreign-keys.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { Savepoint } from "./control.ts";
import { DeferredTransaction } from "./deferred-transaction.ts";
import { WriteTransaction } from "./write-transaction.ts";

export type Mode = "read" | "write" | "deferred";

type Parts = { readonly driver: Driver; readonly bounds: CallOptions; readonly client: string };

const VIOLATION = { sql: "select * from pragma_foreign_key_check limit 1" };

export class SessionTransaction {
  /** True if foreign keys are off in this transaction, but on outside of it. */
  suspendsForeignKeys = false;
  readonly #inner: ReadTransaction | WriteTransaction | DeferredTransaction;
  /** The open savepoints, if the first of them has begun this transaction. */
  readonly #savepoints: string[] | undefined;

  constructor({ driver, bounds, client }: Parts, mode: Mode, isOfSavepoint = false) {
    const read = () => driver.beginRead(bounds);
    const write = () => new WriteTransaction(driver, bounds, client);
    const begin = { read, write, deferred: () => new DeferredTransaction({ read, write }) };
    this.#inner = begin[mode]();
    this.#savepoints = isOfSavepoint ? [] : undefined;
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
    const [first, ...others] = statements;
    if (!this.suspendsForeignKeys || first?.session === undefined) {
      return this.#inner.execute(statements);
    }
    const flags = { ...first.session.flags, foreign_keys: false };
    return this.#inner.execute([{ ...first, session: { ...first.session, flags } }, ...others]);
  }

  /** True if the statement releases, or rolls back to, the savepoint that has begun this. */
  isOutermost({ verb, name }: Savepoint): boolean {
    return verb !== "savepoint" && this.#savepoints?.lastIndexOf(name) === 0;
  }

  /** Call it after such a statement has run. Returns true if it ends the transaction. */
  onSavepoint({ verb, name }: Savepoint): boolean {
    const open = this.#savepoints;
    if (open === undefined) return false;
    if (verb === "savepoint") open.push(name);
    const at = open.lastIndexOf(name);
    // `ROLLBACK TO` keeps its savepoint.
    if (at >= 0) open.length = verb === "release" ? at : at + 1;
    return open.length === 0;
  }

  /** After an error, the transaction is over too. */
  async commit(): Promise<void> {
    if (this.suspendsForeignKeys && this.hasBegun) await this.#checkForeignKeys();
    await this.#inner.commit();
  }

  rollback(): Promise<void> {
    return this.#inner.rollback();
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
