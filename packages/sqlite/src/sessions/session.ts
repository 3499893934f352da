// The state that tools expect of a connection of their own: `BEGIN` opens a transaction, and later
// statements belong to it. A transaction of the libsql client and a stream of Hrana are sessions.

import { codeOf, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import type { Driver } from "../calls/driver.ts";
import { OpenTransaction } from "../calls/open-transaction.ts";
import type { ReadTransaction } from "../calls/read-transaction.ts";
import { LOCAL_CLIENT } from "../calls/stray-writes.ts";
import type { Work } from "../engine/requests.ts";
import { keywordOf, noResult, type Result, type Statement } from "../sql/statement.ts";
import { controlOf, isMigrationScript } from "./control.ts";
import { runMigration } from "./migration.ts";
import { splitScript } from "./script.ts";

export type AtomicMode = "read" | "write" | "migration";

type SessionOptions = Pick<CallOptions, "signal"> & {
  readonly mayWrite?: boolean;
  readonly client?: string;
};

export class Session {
  readonly #driver: Driver;
  /** If false, all statements run on read-only connections, and the write lock is never taken. */
  readonly #mayWrite: boolean;
  /** For every call that may wait for the write lock. */
  readonly #bounds: CallOptions;
  readonly #client: string;
  /**
   * A lost transaction stays here until its caller ends it. Otherwise the caller's next statement
   * would commit by itself.
   */
  #transaction: OpenTransaction | ReadTransaction | undefined;
  /** The latest transaction whose loss the caller has seen. */
  #lost: OpenTransaction | ReadTransaction | undefined;
  /** The latest statements of the transaction. They end after all earlier ones. */
  #latest: Promise<unknown> | undefined;
  #isClosed = false;

  constructor(
    driver: Driver,
    { mayWrite = true, client = LOCAL_CLIENT, ...bounds }: SessionOptions = {},
  ) {
    this.#client = client;
    this.#driver = driver;
    this.#mayWrite = mayWrite;
    this.#bounds = bounds;
  }

  get isInTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Runs any statement, including `BEGIN`, `COMMIT` and `ROLLBACK`. */
  async execute(statement: Statement): Promise<Result> {
    // The rest of a script or batch would otherwise commit without its transaction.
    if (this.#isClosed) throw closed();
    const control = controlOf(statement.sql);
    if (control === "begin") this.begin("deferred");
    else if (control === "beginRead") this.begin("read");
    else if (control === "commit" || control === "rollback") await this.end(control);
    else if (this.isInTransaction || !this.#mayWrite) return only(await this.run([statement]));
    else return only(await this.#runAlone({ place: "alone", statements: [statement] }));
    return noResult;
  }

  /**
   * Runs the statements of a script until one fails, and discards their rows. The error has the
   * outcome `unknown` if earlier statements may have committed, because a retry would repeat them.
   */
  async executeScript(script: string): Promise<void> {
    const statements = splitScript(script).map((sql) => ({ sql, isScript: true }));
    if (!this.isInTransaction && isMigrationScript(statements)) {
      await this.runAtomically(statements, "migration");
      return;
    }
    let hasCommitted = false;
    try {
      // The statements within a transaction share one round trip.
      const collected: Statement[] = [];
      for (const statement of statements) {
        if (this.isInTransaction && controlOf(statement.sql) === undefined) {
          collected.push(statement);
          continue;
        }
        if (collected.length > 0) await this.#runWhileOpen(collected.splice(0));
        await this.execute(statement);
        hasCommitted ||= this.#mayWrite && mayCommit(statement);
      }
      if (collected.length > 0) await this.run(collected);
    } catch (error) {
      throw hasCommitted ? afterCommit(error) : error;
    }
  }

  /** Runs statements in the open transaction. Without a transaction, they can only read. */
  async run(statements: readonly Statement[]): Promise<readonly Result[]> {
    const transaction = this.#transaction;
    if (transaction === undefined) return this.#driver.read(statements);
    const { strayWrites } = this.#driver;
    if (transaction instanceof OpenTransaction) strayWrites.onActive(transaction, this.#client);
    const executing = transaction.execute(statements);
    this.#latest = executing;
    try {
      return await executing;
    } catch (error) {
      if (codeOf(error) === "QUORATE_TRANSACTION_LOST") this.#lost = transaction;
      throw error;
    } finally {
      if (this.#latest === executing) strayWrites.onIdle(transaction);
    }
  }

  /** Runs statements as a transaction of their own, in one round trip. */
  runAtomically(statements: readonly Statement[], mode: AtomicMode): Promise<readonly Result[]> {
    if (mode === "read" || !this.#mayWrite) return this.#driver.read(statements);
    if (mode === "migration") return runMigration((work) => this.#runAlone(work), statements);
    return this.#runAlone({ place: "transaction", statements });
  }

  begin(mode: "read" | "write" | "deferred"): void {
    if (this.isInTransaction) throw misplaced("cannot start a transaction within a transaction");
    const takesLock = mode !== "read" && this.#mayWrite;
    this.#transaction = takesLock
      ? this.#driver.begin(this.#bounds, this.#client)
      : this.#driver.beginRead();
    if (!takesLock || mode === "deferred") return;
    // A stray write may come before the first statement, which takes the lock.
    this.#driver.strayWrites.onActive(this.#transaction, this.#client);
    this.#driver.strayWrites.onIdle(this.#transaction);
  }

  async end(type: "commit" | "rollback"): Promise<void> {
    const transaction = this.#transaction;
    if (transaction === undefined) throw misplaced(`cannot ${type} - no transaction is active`);
    this.#transaction = undefined;
    this.#driver.strayWrites.onEnd(transaction);
    try {
      await transaction[type]();
    } catch (error) {
      // Tools roll back after an error. A second report of the loss would replace the first.
      if (type === "commit" || transaction !== this.#lost) throw error;
    }
  }

  /** Rolls an open transaction back, without waiting. `execute` rejects later statements. */
  close(): void {
    this.#isClosed = true;
    if (this.isInTransaction) this.end("rollback").catch(() => {});
  }

  #runAlone(work: Work): Promise<readonly Result[]> {
    const timeoutMs = this.#driver.link.migrationTimeoutMs;
    const bounds = work.place === "migration" ? { ...this.#bounds, timeoutMs } : this.#bounds;
    return this.#driver.run(work, bounds, this.#client);
  }

  /** Keeps the rest of a script from running after other code has ended its transaction. */
  async #runWhileOpen(statements: readonly Statement[]): Promise<void> {
    await this.run(statements);
    if (!this.isInTransaction) throw misplaced("the transaction has ended during the script");
  }
}

/** For a statement that controls a transaction, or that runs outside of one. */
function mayCommit({ sql }: Statement): boolean {
  const control = controlOf(sql);
  return control === undefined ? keywordOf(sql) !== "select" : control === "commit";
}

function afterCommit(cause: unknown): unknown {
  if (!(cause instanceof QuorateError)) return cause;
  return copyError(cause, { outcome: "unknown", retryable: false, cause });
}

function only(results: readonly Result[]): Result {
  return results[0] ?? noResult;
}

function closed(): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: "the session was closed",
    outcome: "none",
  });
}

function misplaced(message: string): QuorateError {
  const hint = "pair each BEGIN with one COMMIT or ROLLBACK";
  return new QuorateError({
    code: "SQLITE_ERROR",
    message,
    hint,
    details: { errcode: 1 },
    outcome: "none",
  });
}
