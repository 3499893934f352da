// What tools expect of a connection of their own. The libsql client, a stream of Hrana and a
// connection of the better-sqlite3 driver are sessions. Start reading here.
//
//   call-order.ts    runs the calls in their order; see also classify.ts
//   settings.ts      pragmas, last rowid and changes
//   transaction.ts   the statements from BEGIN to COMMIT; see also deferred-transaction.ts
//   control.ts, script.ts, parameters.ts   recognize, split and bind statements
//   migration.ts     the migrations of tools

import { codeOf, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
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

type SessionOptions = Pick<ReadOptions, "signal" | "isKillable" | "consistency"> & {
  readonly mayWrite?: boolean;
  readonly client?: string;
  /** Continues another session, of which this is the result of `save`. */
  readonly saved?: SavedSettings | undefined;
};

/** The state from which another node can continue a session. */
export type SavedSession = {
  readonly settings: SavedSettings;
  /** Present while a transaction is open. */
  readonly transaction: { readonly savepoints: string[] | undefined } | undefined;
};

const modes = { begin: "deferred", beginWrite: "write", beginRead: "read" } as const;

export class Session {
  readonly #router: StatementRouter;
  /** If false, all statements run on read-only connections, and the write lock is never taken. */
  readonly #hasWriteAccess: boolean;
  readonly #bounds: CallOptions;
  readonly #client: string;
  readonly #order: CallOrder;
  readonly #writes: WriteSequence;
  readonly #settings: Settings;
  /**
   * A lost transaction stays here until its caller ends it. Otherwise the caller's next statement
   * would commit by itself.
   */
  #transaction: SessionTransaction | undefined;
  /** The transaction that the previous statement has ended with a failed commit. */
  #failedTransaction: SessionTransaction | undefined;
  /** For the result of `fork`: the session that has returned it. */
  #parent: Session | undefined;
  /** The results of `fork` whose transactions are open. */
  readonly #forks = new Set<Session>();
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

  /** Continues a session whose node has ended. Its transaction is lost, but stays open. */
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

  /** As `sqlite3_last_insert_rowid` reports it. */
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
   * Runs the statements of a script until one fails, and discards their rows. The error has the
   * outcome `unknown` if earlier statements may have committed, because a retry would repeat them.
   * `end` decides about a transaction that the script has begun and not ended.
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

  /** Runs statements in the open transaction. Without a transaction, they can only read. */
  run(statements: readonly Statement[]): Promise<readonly Result[]> {
    return this.#inOrder("read", () => this.#run(statements));
  }

  /** Runs statements as a transaction of their own, in one round trip. */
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

  /** Returns another session with these settings, which ends with its one transaction. */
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

  /** Returns the pragmas, the last rowid and the changes. */
  save(): SavedSettings {
    return this.#settings.save();
  }

  end(type: "commit" | "rollback"): Promise<void> {
    return this.#inOrder("command", () => this.#end(type));
  }

  /** Rejects later calls. After the earlier ones, it rolls back. It closes the forks too. */
  close(): void {
    if (this.#isClosed) return;
    // Without an open transaction, the rollback fails.
    this.end("rollback").catch(() => {});
    this.#isClosed = true;
    for (const fork of this.#forks) fork.close();
  }

  #inOrder<Value>(kind: Kind, call: (position: Position) => Value | Promise<Value>) {
    if (this.#isClosed) return Promise.reject(closed());
    // A write that waits here may still belong to a transaction that is open now.
    const position = this.#router.strayWrites.positionOf(this.#client);
    const start = () => {
      if (this.#parent !== undefined && !this.isInTransaction) throw closed();
      return call(position);
    };
    const mayOvertake = kind === "read" && this.#mayBeCalledByLockHolder();
    return mayOvertake ? this.#order.overtake(start) : this.#order.run(kind, start);
  }

  /**
   * The function of a transaction may read through the client that it shares with other requests.
   * That read must not wait for their writes, because they wait for the transaction.
   */
  #mayBeCalledByLockHolder(): boolean {
    if (this.#router.isInCallback) return true;
    return [...this.#forks].some((fork) => fork.#transaction?.blocksWrites);
  }

  async #execute({ statement, command, kind }: Classified, position: Position): Promise<Result> {
    // Tools roll back after any failed commit. An error would hide the outcome of that commit.
    if (this.#failedTransaction?.isUndoneBy(command)) this.#transaction = this.#failedTransaction;
    this.#failedTransaction = undefined;
    const ofCommand = command && (await this.#runCommand(command, statement));
    if (ofCommand !== undefined) return ofCommand;
    const statements = [statement];
    if (this.isInTransaction || !this.mayWrite) return only(await this.#run(statements));
    return only(await this.#runAlone({ place: "alone", statements }, kind, position));
  }

  /** Returns undefined if SQLite must run the statement, or reject it. */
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
    // SQLite ignores this pragma in a transaction, so a rebuild would delete the rows of child
    // tables. Before the first write it can still take effect. Later, `OFF` is rejected.
    if (transaction.hasBegun) return isOn(argument) ? noResult : undefined;
    transaction.suspendsForeignKeys = !isOn(argument) && !this.#settings.hasForeignKeysOff;
    return noResult;
  }

  /** Outside of a transaction, `SAVEPOINT` begins one, and its `RELEASE` commits. */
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
      // A program that has begun with a savepoint never sends a plain ROLLBACK.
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
      // The statements within a transaction share one round trip.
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
      // The program may catch the error, and continue its rebuild with single statements.
      const last = reached.findLast(({ sql }) => foreignKeysIn(sql) !== undefined);
      if (last !== undefined) await this.#execute(classify(last), position);
    }
  }

  async #run(statements: readonly Statement[]): Promise<readonly Result[]> {
    const sent = this.#settings.attachTo(statements);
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
    // A migration that has already run has no results, so it would look like a skipped write.
    return runMigration((work) => this.#runAlone(work, "alone", position), statements);
  }

  async #runAlone(work: Work, kind: Kind, position: Position): Promise<readonly Result[]> {
    const statements = this.#settings.attachTo(work.statements);
    const timeoutMs = this.#router.link.migrationTimeoutMs;
    const bounds = work.place === "migration" ? { timeoutMs } : {};
    const send = (mark?: SequenceMark) =>
      this.#router.run({ ...work, statements }, { ...this.#bounds, ...bounds, mark }, position);
    const results = await (kind === "write" ? this.#writes.run(send) : send());
    this.#settings.record(statements, results);
    return results;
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

/** As with libsql, the statement after a `ROLLBACK` fails, and the batch has no effect. */
function checkNoRollback(statements: readonly Statement[]): void {
  const rollback = statements.findIndex(({ sql }) => commandOf(sql)?.type === "rollback");
  if (rollback < 0) return;
  throw new QuorateError({
    code: "TRANSACTION_CLOSED",
    message: "a ROLLBACK has ended the transaction of the batch",
    hint: "remove it, and the statements that it would undo",
    details: { statementIndex: Math.min(rollback + 1, statements.length - 1) },
    outcome: "none",
  });
}

/** For a statement after which no transaction is open. */
function mayCommit({ statement: { sql }, command }: Classified): boolean {
  if (command?.type === "pragma") return foreignKeysIn(sql) !== false;
  return command?.type !== "rollback" && keywordOf(sql) !== "select";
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
    details: { isSessionClosed: true },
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
