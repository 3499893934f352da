// One connection of the program, as a session of @quorate/sqlite.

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

/** The node, and the state that the connections of one link share. */
type Parts = RunningNode & {
  readonly hasPeers: boolean;
  readonly connections: ReadonlyMap<number, OpenConnection>;
  readonly callbacks: Callbacks;
  readonly isGuest: boolean;
  /** Undefined for a node without peers. */
  readonly migrationLock: MigrationLock | undefined;
};

export class OpenConnection implements Methods {
  /** True if the running call may already have run on a node that has ended. */
  mayHaveRun = false;
  readonly #parts: Parts;
  readonly #session: Session;
  readonly #beginsImmediate: boolean;
  readonly #consistency: SqlConsistency;
  readonly #functionNames = new Set<string>();
  /** True if the open transaction has written, or has begun with `BEGIN IMMEDIATE`. */
  #holdsWriteLock = false;
  /** True if the open transaction may have changed the schema. */
  #hasOwnSchema = false;
  /** True if a read of the open transaction has called a function of the program. */
  #hasCalledFunction = false;

  constructor(parts: Parts, settings: ConnectionSettings, saved: SavedConnection | undefined) {
    const { router } = parts.database;
    const { consistency = router.consistency } = settings;
    const options = { mayWrite: !settings.isReadonly, consistency };
    this.#consistency = consistency;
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

  get saved(): SavedSession {
    return this.#session.saved;
  }

  /** Undefined if local reads are impossible. A loan lacks the tables of an open transaction. */
  get readPolicy(): ReadPolicy | undefined {
    const { isGuest, functions, migrationLock } = this.#parts;
    if (isGuest || this.#hasOwnSchema || functions.steps === undefined) return undefined;
    const needsMigrationLock = this.#session.mayWrite && migrationLock?.wasAcquired === false;
    return { consistency: this.#consistency, needsMigrationLock };
  }

  async prepare(sql: string): Promise<Prepared> {
    if (isBlank(sql)) {
      throw new RangeError("The supplied SQL string contains no statements");
    }
    const [first = sql, second] = sql.includes(";") ? splitScript(sql) : [];
    // A migrator may learn from the error of `prepare` that its table is missing.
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
      const confirm = () => database.router.confirmRead({ consistency: this.#consistency });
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
    // Local reads may still use an earlier function with this name.
    if (functions.add(name, traits)) lender.view.revoke();
    this.#functionNames.add(name);
  }

  hasExtension(path: string): boolean {
    return this.#parts.functions.hasExtension(path);
  }

  async serialize(): Promise<Uint8Array> {
    await using folder = await mkdtempDisposable(join(temporaryRoot(), "quorate-serialize-"));
    const path = join(folder.path, "copy.db");
    await this.#parts.database.backup(path);
    return await readFile(path);
  }

  async close(): Promise<void> {
    // The caller needs no proof that the reads of an abandoned transaction were committed.
    if (this.#session.isInTransaction) await this.#session.end("rollback").catch(() => {});
    this.#session.close();
  }

  /** On a read-only connection, the session takes no lock even for `BEGIN IMMEDIATE`. */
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
    const wasInTransaction = this.#session.isInTransaction;
    const callCount = callbacks.count;
    try {
      return await (migrationLock?.during(run) ?? run());
    } catch (error) {
      if (wasInTransaction && this.#hasRolledBackAnyway(statements, error)) return undefined;
      if (codeOf(error) !== "SQLITE_BUSY_SNAPSHOT" || Object(error).outcome !== "none") {
        throw explainMissing(explainLimit(error, statements), this.#functionNames);
      }
      takesWriteLock = false;
      // The leader cannot repeat a read that calls a closure, so a retry would fail for ever.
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
    // The lost transaction ends as after any failed commit. A RELEASE may be that of an inner
    // savepoint, and the later statements of its transaction must not commit alone.
    const hasCommit = statements.some((sql) => controlOf(sql) === "commit");
    if (hasCommit) await session.execute({ sql: "commit" }).catch(() => {});
    throw interruptedWrite();
  }

  /**
   * Tools such as TypeORM count their open transactions, and do not expect a rollback to fail.
   * After such a failure they would never send `COMMIT` again. A lost transaction has no effect,
   * and stays lost after a `ROLLBACK TO`.
   */
  #hasRolledBackAnyway([first = "", second]: readonly string[], error: unknown): boolean {
    if (second !== undefined || keywordOf(first) !== "rollback") return false;
    return !this.#session.isInTransaction || codeOf(error) === "QUORATE_TRANSACTION_LOST";
  }

  async #lockForMigration(statements: readonly string[]): Promise<void> {
    const { migrationLock } = this.#parts;
    if (migrationLock === undefined || !this.#session.mayWrite) return;
    // Avoid a deadlock: the holder of the migration lock would wait for this link's write lock.
    if (this.#writeLockHolder() !== undefined) return;
    await migrationLock.acquireFor(statements);
  }

  /** Waiting cannot help: the holder runs in the thread that this call blocks. */
  #checkWriteLockIsFree(): void {
    const holder = this.#writeLockHolder() ?? this;
    if (holder !== this) throw lockedByOwnThread(this.#beginsImmediate);
  }

  /** Returns the connection of this link that has the write lock, if there is one. */
  #writeLockHolder(): OpenConnection | undefined {
    return [...this.#parts.connections.values()].find((each) => each.#holdsWriteLock);
  }

  /** Needs no network if it succeeds. The file of this node may lack the latest tables. */
  async #compileLocally(sql: string): Promise<Result> {
    if (this.#hasOwnSchema) return this.#compile(sql);
    const { router } = this.#parts.database;
    const [result] = await router.readStale([{ sql, isOnlyCompiled: true }]).catch(() => []);
    return result ?? this.#compile(sql);
  }

  async #compile(sql: string): Promise<Result> {
    const statements = [{ sql, isOnlyCompiled: true }];
    // Compiling in the session would fix a deferred transaction's snapshot before its first read.
    const isBeforeWrite = this.#session.isInTransaction && !this.#holdsWriteLock && isReadonly(sql);
    const compiling = isBeforeWrite
      ? this.#parts.database.router.read(statements, { consistency: this.#consistency })
      : this.#session.run(statements);
    const [result] = await compiling.catch((error: unknown) => {
      throw explainLimit(error, [sql]);
    });
    return result ?? noResult;
  }
}
