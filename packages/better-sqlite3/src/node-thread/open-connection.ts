// Implements one application connection on top of an @quorate/sqlite session.

import { mkdtempDisposable, readFile } from "node:fs/promises";
import { join } from "node:path";
import { codeOf } from "@quorate/contracts";
import {
  controlOf,
  isBlank,
  keywordOf,
  type LentVersion,
  type Loan,
  noResult,
  parametersOf,
  type Result,
  type SavedSession,
  Session,
  type SharedConfirmation,
  splitScript,
  type SqlConsistency,
  temporaryRoot,
  type Value,
} from "@quorate/sqlite/internal";
import type {
  Column,
  ConnectionSettings,
  Executed,
  Execution,
  FunctionTraits,
  Methods,
  Prepared,
  ReadPolicy,
  SavedConnection,
} from "../protocol.ts";
import {
  binderOf,
  changesSchema,
  columnsOf,
  isReadonly,
  mayCommit,
  traitsOfControl,
  withImmediateBegin,
  withLiterals,
} from "../sql-text.ts";
import type { Callbacks } from "./callbacks.ts";
import { explainMissing, functionInTransaction } from "./function-proxies.ts";
import type { MigrationLock } from "./migration-lock.ts";
import { explainLimit, interruptedWrite, lockedByOwnThread, outdatedRead } from "./remedies.ts";
import type { RunningNode } from "./shared-node.ts";

/** The running node, plus the state shared by all connections on a link. */
type Parts = RunningNode & {
  readonly hasPeers: boolean;
  readonly connections: ReadonlyMap<number, OpenConnection>;
  readonly callbacks: Callbacks;
  readonly isGuest: boolean;
  /** Covers the rest of the event loop callback that the application is running. */
  readonly sharedConfirmation: SharedConfirmation;
  /** Undefined if the node has no peers. */
  readonly migrationLock: MigrationLock | undefined;
};

/** Only one of these is set, depending on whether the user has chosen a consistency level. */
type Freshness = {
  readonly consistency?: SqlConsistency;
  readonly sharedConfirmation?: SharedConfirmation;
};

export class OpenConnection implements Methods {
  /** True if the current call is a retry that may already have run on a previous node. */
  mayHaveRun = false;
  readonly #parts: Parts;
  readonly #session: Session;
  readonly #beginsImmediate: boolean;
  readonly #freshness: Freshness;
  readonly #functionNames = new Set<string>();
  /** True if the open transaction has written anything or was started with `BEGIN IMMEDIATE`. */
  #holdsWriteLock = false;
  /** True if the open transaction may have changed the schema. */
  #hasOwnSchema = false;
  /** True if a read in the open transaction has called a user-defined function. */
  #hasCalledFunction = false;

  constructor(parts: Parts, settings: ConnectionSettings, saved: SavedConnection | undefined) {
    const { router } = parts.database;
    const { sharedConfirmation } = parts;
    const { consistency = router.chosenConsistency } = settings;
    this.#freshness = consistency === undefined ? { sharedConfirmation } : { consistency };
    const options = { mayWrite: !settings.isReadonly, ...this.#freshness };
    this.#parts = parts;
    this.#beginsImmediate = settings.beginsImmediate;
    this.#session = saved
      ? Session.resume(router, saved.session, options)
      : new Session(router, options);
    for (const [name, traits] of saved?.functions ?? []) this.addFunction(name, traits);
  }

  get isInTransaction(): boolean {
    return this.#session.isInTransaction;
  }

  get holdsWriteLock(): boolean {
    return this.#holdsWriteLock;
  }

  get saved(): SavedSession {
    return this.#session.saved;
  }

  /**
   * Undefined if this connection can't use local reads, for example because its open transaction
   * has changed the schema and a loan wouldn't include the new tables.
   */
  get readPolicy(): ReadPolicy | undefined {
    const { isGuest, functions, migrationLock } = this.#parts;
    if (isGuest || this.#hasOwnSchema || functions.steps === undefined) return undefined;
    const needsMigrationLock = this.#session.mayWrite && migrationLock?.wasAcquired === false;
    return { consistency: this.#freshness.consistency, needsMigrationLock };
  }

  async prepare(sql: string): Promise<Prepared> {
    if (isBlank(sql)) {
      throw new RangeError("The supplied SQL string contains no statements");
    }
    const [first = sql, second] = sql.includes(";") ? splitScript(sql) : [];
    // Take the lock for `prepare` too, because a migration tool may use its error to detect that a
    // table is missing.
    await this.#lockForMigration([first]);
    const traits = traitsOfControl(first) ?? {
      returnsRows: (await this.#compileLocally(first)).columns.length > 0,
      isReadonly: isReadonly(first),
    };
    if (second !== undefined) {
      throw new RangeError("The supplied SQL string contains more than one statement");
    }
    return { ...traits, parameters: parametersOf(sql).all };
  }

  async columns(sql: string): Promise<Column[]> {
    return columnsOf(await this.#compile(sql));
  }

  async execute(execution: Execution): Promise<Executed> {
    const { values, maxRows } = execution;
    const sql = this.#rewrite(execution.sql);
    const onlyReads = sql === execution.sql && execution.isReadonly;
    const statement = binderOf(sql)(values);
    const limited =
      onlyReads && maxRows < Infinity ? { ...statement, stopsAtFirstRow: true } : statement;
    const result = await this.#run([sql], onlyReads, () => this.#session.execute(limited));
    const { columns, rows, changes } = result ?? noResult;
    const { lastInsertRowid } = this.#session;
    return { columns, rows: rows.slice(0, maxRows), changes, lastInsertRowid };
  }

  async borrow(need: "schema" | "rows", held: LentVersion | undefined): Promise<Loan | undefined> {
    const { database, lender, functions, migrationLock, isGuest } = this.#parts;
    if (isGuest) return undefined;
    if (need === "rows") {
      const confirm = () => database.router.confirmRead(this.#freshness);
      await (migrationLock?.during(confirm) ?? confirm());
    }
    return functions.steps && lender.lend(held, functions.steps);
  }

  async executeScript(script: string): Promise<void> {
    const statements = splitScript(script).map((sql) => this.#rewrite(sql));
    const run = () => this.#session.executeScript(statements.join(""));
    await this.#run(statements, statements.every(isReadonly), run);
  }

  expand(sql: string, values: readonly Value[]): string[] {
    return splitScript(sql).map((statement) => withLiterals(statement.trim(), values));
  }

  addFunction(name: string, traits: FunctionTraits): void {
    const { functions, lender } = this.#parts;
    // Revoke the loan, since local reads may still be using an older function with the same name.
    if (functions.add(name, traits)) lender.view.revoke();
    this.#functionNames.add(name);
  }

  hasExtension(path: string): boolean {
    return this.#parts.functions.hasExtension(path);
  }

  async serialize(): Promise<Uint8Array> {
    await using folder = await mkdtempDisposable(join(temporaryRoot(), "quorate-serialize-"));
    const path = join(folder.path, "copy.db");
    await this.#parts.database.backup(path, { sqlOnly: true });
    return await readFile(path);
  }

  async close(): Promise<void> {
    // Ignore rollback errors. The caller has abandoned the transaction, so it doesn't need
    // confirmation that the data it read was committed.
    if (this.#session.isInTransaction) await this.#session.end("rollback").catch(() => {});
    this.#session.close();
  }

  /**
   * Applies `QUORATE_BEGIN_IMMEDIATE`. This is harmless on read-only connections, where the session
   * doesn't take a lock even for `BEGIN IMMEDIATE`.
   */
  #rewrite(sql: string): string {
    return this.#beginsImmediate ? withImmediateBegin(sql) : sql;
  }

  async #run<Returned>(
    statements: readonly string[],
    onlyReads: boolean,
    run: () => Promise<Returned>,
  ): Promise<Returned | undefined> {
    const { migrationLock, callbacks } = this.#parts;
    if (this.mayHaveRun) await this.#checkMayRetry(statements);
    for (const sql of statements) this.#parts.functions.checkTrigger(sql);
    let takesWriteLock = !onlyReads && this.#session.mayWrite;
    if (takesWriteLock) this.#checkWriteLockIsFree();
    await this.#lockForMigration(statements);
    if (takesWriteLock) await migrationLock?.checkTurn();
    const wasInTransaction = this.#session.isInTransaction;
    const callCount = callbacks.count;
    try {
      return await (migrationLock?.during(run, statements) ?? run());
    } catch (error) {
      if (wasInTransaction && this.#hasRolledBackAnyway(statements, error)) return undefined;
      if (codeOf(error) !== "SQLITE_BUSY_SNAPSHOT" || Object(error).outcome !== "none") {
        throw explainMissing(explainLimit(error, statements), this.#functionNames);
      }
      takesWriteLock = false;
      // The leader can't replay a read that called an application function, so don't suggest a
      // retry that would always fail.
      throw this.#hasCalledFunction ? functionInTransaction() : outdatedRead(this.#parts.hasPeers);
    } finally {
      const isOpen = this.#session.isInTransaction;
      this.#holdsWriteLock = isOpen && (this.#holdsWriteLock || takesWriteLock);
      this.#hasOwnSchema = isOpen && (this.#hasOwnSchema || statements.some(changesSchema));
      this.#hasCalledFunction = isOpen && (this.#hasCalledFunction || callbacks.count > callCount);
    }
  }

  async #checkMayRetry(statements: readonly string[]): Promise<void> {
    const session = this.#session;
    if (!session.mayWrite || !mayCommit(statements, session.isInTransaction)) return;
    // End the lost transaction the same way as any failed commit. Don't do this for RELEASE, which
    // may only refer to an inner savepoint: the rest of the transaction must not commit on its own.
    const hasCommit = statements.some((sql) => controlOf(sql) === "commit");
    if (hasCommit) await session.execute({ sql: "commit" }).catch(() => {});
    throw interruptedWrite();
  }

  /**
   * Returns true if a failed rollback can be reported as a success. Tools such as TypeORM count
   * open transactions and don't expect a rollback to fail, so after an error they'd never send
   * `COMMIT` again. Hiding the error is safe because a lost transaction has no effect, and it
   * remains lost after a `ROLLBACK TO`.
   */
  #hasRolledBackAnyway([first = "", second]: readonly string[], error: unknown): boolean {
    if (second !== undefined || keywordOf(first) !== "rollback") return false;
    return !this.#session.isInTransaction || codeOf(error) === "QUORATE_TRANSACTION_LOST";
  }

  async #lockForMigration(statements: readonly string[]): Promise<void> {
    const { migrationLock } = this.#parts;
    if (migrationLock === undefined || !this.#session.mayWrite) return;
    // If this link holds the write lock, waiting could deadlock, because whoever holds the
    // migration lock may be waiting for the write lock.
    if (this.#writeLockHolder() !== undefined) return;
    await migrationLock.acquireFor(statements);
  }

  /**
   * Fails immediately if another connection on this link holds the write lock. Waiting would
   * deadlock, because that connection belongs to the thread that this call is blocking.
   */
  #checkWriteLockIsFree(): void {
    const holder = this.#writeLockHolder() ?? this;
    if (holder !== this) throw lockedByOwnThread(this.#beginsImmediate);
  }

  /** Returns the connection on this link that holds the write lock, if any. */
  #writeLockHolder(): OpenConnection | undefined {
    return [...this.#parts.connections.values()].find((each) => each.#holdsWriteLock);
  }

  /**
   * Tries to compile against the local replica to avoid a network round trip. If that fails, it
   * falls back to the cluster, since the replica may not have the latest tables yet.
   */
  async #compileLocally(sql: string): Promise<Result> {
    if (this.#hasOwnSchema) return this.#compile(sql);
    const { router } = this.#parts.database;
    const [result] = await router.readStale([{ sql, isOnlyCompiled: true }]).catch(() => []);
    return result ?? this.#compile(sql);
  }

  async #compile(sql: string): Promise<Result> {
    const statements = [{ sql, isOnlyCompiled: true }];
    // Compile reads outside the session, or a deferred transaction would pin its snapshot before
    // its first real read.
    const isBeforeWrite = this.#session.isInTransaction && !this.#holdsWriteLock && isReadonly(sql);
    const compiling = isBeforeWrite
      ? this.#parts.database.router.read(statements, this.#freshness)
      : this.#session.run(statements);
    const [result] = await compiling.catch((error: unknown) => {
      throw explainLimit(error, [sql]);
    });
    return result ?? noResult;
  }
}
