// A session gives a tool the behaviour it expects from a dedicated SQLite connection. Sessions back
// the libsql client, Hrana streams and better-sqlite3 connections. This is the entry point for the
// directory.
//
//   call-order.ts    runs calls in order (see also classify.ts)
//   settings.ts      tracks pragmas, the last rowid and change counts
//   transaction.ts   handles BEGIN through COMMIT (see also deferred-transaction.ts)
//   control.ts, script.ts, parameters.ts   recognize, split and bind statements
//   migration.ts     runs migrations for third-party tools

import { codeOf, QuorateError } from "@quorate/contracts";
import { copyError, isAnyQuorateError } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import type { StatementRouter, ReadOptions } from "../calls/statement-router.ts";
import { LOCAL_CLIENT, type Position } from "../calls/stray-writes.ts";
import type { WriteSequence } from "../calls/write-sequence.ts";
import type { SequenceMark, Work } from "../engine/requests.ts";
import { isOn, type Pragma } from "../sql/pragmas.ts";
import { keywordOf, noResult, type Result, type Statement } from "../sql/statement.ts";
import { CallOrder, type Kind } from "./call-order.ts";
import { type Classified, classify, kindOfBatch } from "./classify.ts";
import {
  type Command,
  commandOf,
  foreignKeysIn,
  isMigrationScript,
  type Savepoint,
} from "./control.ts";
import { runMigration } from "./migration.ts";
import { splitScript } from "./script.ts";
import { type SavedSettings, Settings } from "./settings.ts";
import { type Mode, SessionTransaction } from "./transaction.ts";

export type AtomicMode = "read" | "write" | "migration";

type SessionOptions = Omit<ReadOptions, "timeoutMs"> & {
  readonly mayWrite?: boolean;
  readonly client?: string;
  /** Settings to carry over from another session, as returned by its `save` method. */
  readonly saved?: SavedSettings | undefined;
};

/** The state that another node needs in order to resume a session. */
export type SavedSession = {
  readonly settings: SavedSettings;
  /** Only set while a transaction is open. */
  readonly transaction: { readonly savepoints: string[] | undefined } | undefined;
};

const modes = { begin: "deferred", beginWrite: "write", beginRead: "read" } as const;

export class Session {
  readonly #router: StatementRouter;
  /**
   * If false, every statement runs on a read-only connection and the session never takes the write
   * lock.
   */
  readonly #hasWriteAccess: boolean;
  readonly #bounds: CallOptions;
  readonly #client: string;
  readonly #order: CallOrder;
  readonly #writes: WriteSequence;
  readonly #settings: Settings;
  /**
   * The open transaction. A lost transaction stays here until the caller ends it, because the
   * caller's next statement would otherwise be autocommitted.
   */
  #transaction: SessionTransaction | undefined;
  /**
   * Set if the previous statement was a failed commit, so that a following rollback can still find
   * the transaction.
   */
  #failedTransaction: SessionTransaction | undefined;
  /** The session that this one was forked from, if any. */
  #parent: Session | undefined;
  /** Sessions forked from this one whose transactions are still open. */
  readonly #forks = new Set<Session>();
  #writesInFlight = 0;
  #isClosed = false;

  constructor(
    router: StatementRouter,
    { mayWrite = true, client = LOCAL_CLIENT, saved, ...bounds }: SessionOptions = {},
  ) {
    this.#client = client;
    this.#router = router;
    this.#hasWriteAccess = mayWrite;
    this.#bounds = bounds;
    this.#settings = saved ? Settings.restore(saved) : new Settings(client !== LOCAL_CLIENT);
    const { timeoutMs = Infinity } = router.link.boundsOf(bounds);
    this.#order = new CallOrder(router.clock, timeoutMs, () => this.isInTransaction);
    this.#writes = router.newWriteSequence();
  }

  /**
   * Resumes a session whose node has stopped. Any transaction it had is lost, but stays open until
   * the caller ends it.
   */
  static resume(router: StatementRouter, saved: SavedSession, options: SessionOptions): Session {
    const session = new Session(router, { ...options, saved: saved.settings });
    if (saved.transaction !== undefined) session.#begin("lost", saved.transaction.savepoints);
    return session;
  }

  get saved(): SavedSession {
    const transaction = this.#transaction && { savepoints: this.#transaction.savepoints };
    return { settings: this.save(), transaction };
  }

  get isInTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Equivalent to `sqlite3_last_insert_rowid`. */
  get lastInsertRowid(): bigint {
    return this.#settings.lastInsertRowid;
  }

  get hasForeignKeysOff(): boolean {
    return this.#settings.hasForeignKeysOff;
  }

  get mayWrite(): boolean {
    return this.#hasWriteAccess && !this.#settings.isQueryOnly;
  }

  /** Runs any statement, including `BEGIN`, `COMMIT`, `ROLLBACK` and pragmas. */
  execute(statement: Statement): Promise<Result> {
    const classified = classify(statement);
    return this.#inOrder(classified.kind, (position) => this.#execute(classified, position));
  }

  /**
   * Runs a script, discarding any rows and stopping at the first error. If earlier statements may
   * have committed, the error's outcome is `unknown`, because a retry would repeat them. `end`
   * controls what happens if the script starts a transaction and leaves it open.
   */
  executeScript(script: string, end: "keepOpen" | "rollBackOpen" = "keepOpen"): Promise<void> {
    const statements = splitScript(script).map((sql) => ({ sql, isScript: true }));
    const kind = statements.some(({ sql }) => commandOf(sql)) ? "command" : "alone";
    return this.#inOrder(kind, async (position) => {
      const before = this.#transaction;
      try {
        if (before !== undefined || !isMigrationScript(statements, !this.hasForeignKeysOff)) {
          await this.#runScript(statements, position);
        } else await this.#runMigrationScript(statements, position);
      } finally {
        const hasLeftOpen = this.isInTransaction && this.#transaction !== before;
        if (hasLeftOpen && end === "rollBackOpen") this.#end("rollback").catch(() => {});
      }
    });
  }

  /** Runs statements in the open transaction. If there isn't one, they're only allowed to read. */
  run(statements: readonly Statement[]): Promise<readonly Result[]> {
    return this.#inOrder("read", () => this.#run(statements));
  }

  /** Runs statements in their own transaction, using a single round trip. */
  runAtomically(statements: readonly Statement[], mode: AtomicMode): Promise<readonly Result[]> {
    const kinds = { read: "read", migration: "alone" } as const;
    const kind = mode === "write" ? kindOfBatch(statements) : kinds[mode];
    return this.#inOrder(kind, (position) => {
      this.#checkNoTransaction();
      if (mode !== "migration") checkNoRollback(statements);
      if (mode === "read" || !this.mayWrite) return this.#run(statements);
      if (mode === "migration") return this.#runMigration(statements, position);
      return this.#runAlone({ place: "transaction", statements }, kind, position);
    });
  }

  /**
   * Returns a new session with the same settings, which runs a single transaction and then ends.
   */
  fork(mode: Mode): Promise<Session> {
    return this.#inOrder(mode === "read" ? "read" : "alone", () => {
      this.#checkNoTransaction();
      const options = { ...this.#bounds, mayWrite: this.#hasWriteAccess, client: this.#client };
      const fork = new Session(this.#router, { ...options, saved: this.save() });
      fork.#parent = this;
      fork.#begin(mode);
      this.#forks.add(fork);
      if (this.#isClosed) fork.close();
      return fork;
    });
  }

  /** Returns the session's pragmas, last rowid and change counts. */
  save(): SavedSettings {
    return this.#settings.save();
  }

  end(type: "commit" | "rollback"): Promise<void> {
    return this.#inOrder("command", () => this.#end(type));
  }

  /**
   * Closes the session and its forks. New calls are rejected, and any open transaction is rolled
   * back once the queued calls have finished.
   */
  close(): void {
    if (this.#isClosed) return;
    // Ignore errors, since the rollback fails if no transaction is open.
    this.end("rollback").catch(() => {});
    this.#isClosed = true;
    for (const fork of this.#forks) fork.close();
  }

  #inOrder<Value>(kind: Kind, call: (position: Position) => Value | Promise<Value>) {
    if (this.#isClosed) return Promise.reject(closed());
    // Record the position before queueing, because a write that waits here may still belong to a
    // transaction that's open now.
    const position = this.#router.strayWrites.positionOf(this.#client);
    const start = () => {
      if (this.#parent !== undefined && !this.isInTransaction) throw closed();
      return call(position);
    };
    const mayOvertake = kind === "read" && this.#mayBeCalledByLockHolder();
    return mayOvertake ? this.#order.overtake(start) : this.#order.run(kind, start);
  }

  /**
   * Returns true if the caller might be holding the write lock. A transaction callback can read
   * through a client that it shares with other requests. If that read queued behind their writes it
   * would deadlock, because those writes are waiting for the transaction.
   */
  #mayBeCalledByLockHolder(): boolean {
    if (this.#router.isInCallback) return true;
    return [...this.#forks].some((fork) => fork.#transaction?.blocksWrites);
  }

  async #execute({ statement, command, kind }: Classified, position: Position): Promise<Result> {
    // Tools roll back after any failed commit. Let that rollback succeed, because an error would
    // mask the commit's outcome.
    if (this.#failedTransaction?.isUndoneBy(command)) this.#transaction = this.#failedTransaction;
    this.#failedTransaction = undefined;
    const ofCommand = command && (await this.#runCommand(command, statement));
    if (ofCommand !== undefined) return ofCommand;
    const statements = [statement];
    if (this.isInTransaction || !this.mayWrite) return only(await this.#run(statements));
    return only(await this.#runAlone({ place: "alone", statements }, kind, position));
  }

  /**
   * Handles a command within the session, or returns undefined if it should be passed to SQLite to
   * run or reject.
   */
  async #runCommand(command: Command, statement: Statement): Promise<Result | undefined> {
    switch (command.type) {
      case "pragma":
        return this.#runPragma(command);
      case "savepoint":
        await this.#runSavepoint(command, statement);
        return noResult;
      case "commit":
        await this.#runCommit();
        return noResult;
      case "rollback":
        await this.#end("rollback");
        return noResult;
      case "begin":
      case "beginWrite":
      case "beginRead":
        this.#begin(modes[command.type]);
        return noResult;
    }
  }

  #runPragma(pragma: Pragma): Result | undefined {
    const { name, argument } = pragma;
    const transaction = this.#transaction;
    const isInTransaction = transaction !== undefined && argument !== undefined;
    if (isInTransaction && name === "query_only") return undefined;
    if (!isInTransaction || name !== "foreign_keys") return this.#settings.runPragma(pragma);
    // SQLite ignores `PRAGMA foreign_keys` inside a transaction, so rebuilding a table would delete
    // rows from its child tables. We can still honour the pragma before the first write, but after
    // that we reject `OFF`.
    if (transaction.hasBegun) return isOn(argument) ? noResult : undefined;
    transaction.suspendsForeignKeys = !isOn(argument) && !this.#settings.hasForeignKeysOff;
    return noResult;
  }

  /**
   * Runs a savepoint command. Outside a transaction, `SAVEPOINT` starts one and the matching
   * `RELEASE` commits it.
   */
  async #runSavepoint(savepoint: Savepoint, statement: Statement): Promise<void> {
    const begins = !this.isInTransaction && savepoint.verb === "savepoint";
    if (begins) this.#begin("deferred", []);
    const transaction = this.#transaction;
    if (transaction === undefined) throw misplaced(`no such savepoint: ${savepoint.name}`);
    const isOutermost = transaction.isOutermost(savepoint);
    const ends = isOutermost && savepoint.verb === "release";
    if (transaction.absorb(savepoint)) return ends ? this.#end("rollback") : undefined;
    try {
      await this.#run([statement]);
    } catch (error) {
      const isLost = codeOf(error) === "QUORATE_TRANSACTION_LOST";
      // An application that started the transaction with a savepoint will never send a plain
      // ROLLBACK, so in that case we have to end the transaction ourselves.
      if (!begins && !(isLost && isOutermost)) throw error;
      await this.#end("rollback");
      if (savepoint.verb !== "rollback") throw error;
      const sql = `savepoint "${savepoint.name.replaceAll('"', '""')}"`;
      return this.#runSavepoint({ ...savepoint, verb: "savepoint" }, { sql });
    }
    if (ends) await this.#runCommit();
    else transaction.onSavepoint(savepoint);
  }

  async #runCommit(): Promise<void> {
    const transaction = this.#transaction;
    try {
      await this.#end("commit");
    } catch (error) {
      if (transaction?.needsRollback) this.#transaction = transaction;
      else this.#failedTransaction = transaction;
      throw error;
    }
  }

  async #runScript(statements: readonly Statement[], position: Position): Promise<void> {
    let hasCommitted = false;
    try {
      // Batch the statements inside a transaction so that they only take one round trip.
      const collected: Statement[] = [];
      for (const statement of statements) {
        const classified = classify(statement);
        if (this.isInTransaction && classified.command === undefined) {
          collected.push(statement);
          continue;
        }
        if (collected.length > 0) await this.#run(collected.splice(0));
        await this.#execute(classified, position);
        hasCommitted ||= this.mayWrite && !this.isInTransaction && mayCommit(classified);
      }
      if (collected.length > 0) await this.#run(collected);
    } catch (error) {
      throw hasCommitted ? afterCommit(error) : error;
    }
  }

  async #runMigrationScript(statements: readonly Statement[], position: Position): Promise<void> {
    let reached = statements;
    try {
      await (this.mayWrite ? this.#runMigration(statements, position) : this.#run(statements));
    } catch (error) {
      reached = statements.slice(0, Object(error).details?.statementIndex);
      throw error;
    } finally {
      // Apply the last `foreign_keys` pragma that the script reached, even on failure. The
      // application may catch the error and continue its rebuild one statement at a time.
      const last = reached.findLast(({ sql }) => foreignKeysIn(sql) !== undefined);
      if (last !== undefined) await this.#execute(classify(last), position);
    }
  }

  async #run(statements: readonly Statement[]): Promise<readonly Result[]> {
    const sent = this.#settings.attachTo(statements, this.#writesInFlight > 0);
    try {
      const results = await (this.#transaction?.execute(sent) ??
        this.#router.read(sent, this.#bounds));
      this.#settings.record(sent, results);
      return results;
    } catch (error) {
      if (this.isInTransaction) this.#settings.recordFailure(sent);
      throw error;
    }
  }

  #runMigration(statements: readonly Statement[], position: Position) {
    // Run this outside the write sequence. A migration that was already applied returns no results,
    // so it would be mistaken for a skipped write.
    return runMigration((work) => this.#runAlone(work, "alone", position), statements);
  }

  async #runAlone(work: Work, kind: Kind, position: Position): Promise<readonly Result[]> {
    const statements = this.#settings.attachTo(work.statements, this.#writesInFlight > 0);
    const timeoutMs = this.#router.link.migrationTimeoutMs;
    const bounds = work.place === "migration" ? { timeoutMs } : {};
    const send = (mark?: SequenceMark) =>
      this.#router.run({ ...work, statements }, { ...this.#bounds, ...bounds, mark }, position);
    const writeCount = kind === "read" ? 0 : 1;
    this.#writesInFlight += writeCount;
    try {
      const results = await (kind === "write" ? this.#writes.run(send) : send());
      this.#settings.record(statements, results);
      return results;
    } finally {
      this.#writesInFlight -= writeCount;
    }
  }

  #begin(mode: Mode | "lost", savepoints?: string[]): void {
    this.#checkNoTransaction();
    const parts = { router: this.#router, bounds: this.#bounds, client: this.#client };
    const allowed = this.mayWrite || mode === "lost" ? mode : "read";
    this.#transaction = new SessionTransaction(parts, allowed, savepoints);
  }

  async #end(type: "commit" | "rollback"): Promise<void> {
    const transaction = this.#transaction;
    if (transaction === undefined) throw misplaced(`cannot ${type} - no transaction is active`);
    this.#transaction = undefined;
    if (this.#parent !== undefined) {
      this.#parent.#forks.delete(this);
      this.#parent.#settings.onEndOfFork(this.#settings);
    }
    await transaction[type]();
  }

  #checkNoTransaction(): void {
    if (this.isInTransaction) throw misplaced("cannot start a transaction within a transaction");
  }
}

/**
 * Rejects a batch that contains `ROLLBACK`. To match libsql, the error is reported for the
 * following statement and the batch has no effect.
 */
function checkNoRollback(statements: readonly Statement[]): void {
  const rollback = statements.findIndex(({ sql }) => commandOf(sql)?.type === "rollback");
  if (rollback < 0) return;
  throw new QuorateError({
    code: "TRANSACTION_CLOSED",
    message: "the batch's transaction was ended by a `ROLLBACK` statement",
    hint: "remove the `ROLLBACK` and the statements that it would undo",
    details: { statementIndex: Math.min(rollback + 1, statements.length - 1) },
    outcome: "none",
  });
}

/**
 * Returns true if the statement may have committed something, given that no transaction is open
 * after it.
 */
function mayCommit({ statement: { sql }, command }: Classified): boolean {
  if (command?.type === "pragma") return foreignKeysIn(sql) !== false;
  return command?.type !== "rollback" && keywordOf(sql) !== "select";
}

function afterCommit(cause: unknown): unknown {
  if (!isAnyQuorateError(cause)) return cause;
  return copyError(cause, { outcome: "unknown", retryable: false, cause });
}

function only(results: readonly Result[]): Result {
  return results[0] ?? noResult;
}

function closed(): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: "the session is closed",
    details: { isSessionClosed: true },
    outcome: "none",
  });
}

function misplaced(message: string): QuorateError {
  const hint = "match each `BEGIN` with exactly one `COMMIT` or `ROLLBACK`";
  return new QuorateError({
    code: "SQLITE_ERROR",
    message,
    hint,
    details: { errcode: 1 },
    outcome: "none",
  });
}
