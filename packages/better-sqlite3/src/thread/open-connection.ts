// One connection of the application, as a session of @quorate/sqlite.

import { mkdtempDisposable, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { MessagePort } from "node:worker_threads";
import { codeOf } from "@quorate/contracts";
import {
  isBlank,
  keywordOf,
  noResult,
  parametersOf,
  type Result,
  Session,
  splitScript,
  temporaryRoot,
  type Value,
} from "@quorate/sqlite/internal";
import type {
  Column,
  Executed,
  Execution,
  FunctionTraits,
  Methods,
  Prepared,
  Target,
} from "../protocol.ts";
import { failureOf, rejection } from "./failures.ts";
import { explainMissing, functionInTransaction } from "./functions.ts";
import type { SharedNode } from "./nodes.ts";
import {
  changesSchema,
  isReadonly,
  traitsOfControl,
  withLiterals,
  withValues,
} from "./statements.ts";

export class OpenConnection implements Methods {
  readonly #node: SharedNode;
  readonly #session: Session;
  readonly #mayWrite: boolean;
  readonly #functionNames = new Set<string>();
  /** True if the open transaction has written, or has begun with `BEGIN IMMEDIATE`. */
  #holdsLock = false;
  /** True if the open transaction may have changed the schema. */
  #hasOwnSchema = false;
  /** True if a read of the open transaction has called a function of the application. */
  #hasCalledFunction = false;

  constructor(node: SharedNode, target: Target) {
    this.#node = node;
    this.#mayWrite = !target.isReadonly;
    this.#session = new Session(node.database.driver, { mayWrite: this.#mayWrite });
    node.users.add(this);
  }

  get isInTransaction(): boolean {
    return this.#session.isInTransaction;
  }

  get holdsLock(): boolean {
    return this.#holdsLock;
  }

  async prepare(sql: string): Promise<Prepared> {
    if (isBlank(sql)) {
      throw new RangeError("The supplied SQL string contains no statements");
    }
    const [first = sql, second] = sql.includes(";") ? splitScript(sql) : [];
    // A migrator may learn from the error of `prepare` that its table is missing.
    await this.#takeTurn([first]);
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
    const { columns, types, origins } = await this.#compile(sql);
    return columns.map((name, at) => {
      const { column = null, table = null, database = null } = origins?.[at] ?? {};
      return { name, column, table, database, type: types[at] ?? null };
    });
  }

  async execute({ sql, values, maxRows, isReadonly: onlyReads }: Execution): Promise<Executed> {
    const statement = withValues(sql, values);
    const limited =
      onlyReads && maxRows < Infinity ? { ...statement, stopsAtFirstRow: true } : statement;
    const result = await this.#run([sql], onlyReads, () => this.#session.execute(limited));
    const { columns, rows, changes } = result ?? noResult;
    const { lastInsertRowid } = this.#session;
    return { columns, rows: rows.slice(0, maxRows), changes, lastInsertRowid };
  }

  async executeScript(script: string): Promise<void> {
    const statements = splitScript(script);
    const run = () => this.#session.executeScript(script);
    await this.#run(statements, statements.every(isReadonly), run);
  }

  expand(sql: string, values: readonly Value[]): string[] {
    return splitScript(sql).map((statement) => withLiterals(statement.trim(), values));
  }

  addFunction(name: string, traits: FunctionTraits): void {
    this.#node.functions.add(name, traits);
    this.#functionNames.add(name);
  }

  hasExtension(path: string): boolean {
    return this.#node.functions.hasExtension(path);
  }

  startBackup(path: string, done: MessagePort): void {
    const ending = this.#node.database.backup(path).then(() => undefined, failureOf);
    void ending.then((failure) => done.postMessage(failure, []));
  }

  async serialize(): Promise<Uint8Array> {
    await using folder = await mkdtempDisposable(join(temporaryRoot(), "quorate-serialize-"));
    const path = join(folder.path, "copy.db");
    await this.#node.database.backup(path);
    return await readFile(path);
  }

  async close(): Promise<void> {
    // The caller needs no proof that the reads of an abandoned transaction were committed.
    if (this.#session.isInTransaction) await this.#session.end("rollback").catch(() => {});
    this.#session.close();
    this.#node.users.delete(this);
    await this.#node.release();
  }

  async #run<Returned>(
    statements: readonly string[],
    onlyReads: boolean,
    run: () => Promise<Returned>,
  ): Promise<Returned | undefined> {
    const { turn, functions } = this.#node;
    let takesLock = !onlyReads && this.#mayWrite;
    if (takesLock) this.#checkLockIsFree();
    await this.#takeTurn(statements);
    const wasInTransaction = this.#session.isInTransaction;
    const { callCount } = functions;
    try {
      return await (turn?.during(run) ?? run());
    } catch (error) {
      if (wasInTransaction && this.#hasRolledBackAnyway(statements, error)) return undefined;
      const isOutdated = codeOf(error) === "SQLITE_BUSY_SNAPSHOT";
      if (isOutdated) takesLock = false;
      // The leader cannot repeat a read that calls a closure, so a retry would fail for ever.
      throw isOutdated && this.#hasCalledFunction
        ? functionInTransaction()
        : explainMissing(error, this.#functionNames);
    } finally {
      const isOpen = this.#session.isInTransaction;
      this.#holdsLock = isOpen && (this.#holdsLock || takesLock);
      this.#hasOwnSchema = isOpen && (this.#hasOwnSchema || statements.some(changesSchema));
      this.#hasCalledFunction =
        isOpen && (this.#hasCalledFunction || functions.callCount > callCount);
    }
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

  async #takeTurn(statements: readonly string[]): Promise<void> {
    const { turn, users } = this.#node;
    if (turn === undefined || !this.#mayWrite) return;
    // The node that has the turn would wait for that write lock.
    if ([...users].some((user) => user.holdsLock)) return;
    await turn.take(statements);
  }

  /** Waiting cannot help: the holder runs in the thread that this call blocks. */
  #checkLockIsFree(): void {
    if (![...this.#node.users].some((other) => other !== this && other.holdsLock)) return;
    const hint =
      "another connection of this thread has an open transaction: write through that one";
    throw rejection("SQLITE_BUSY", "database is locked", hint);
  }

  /** Needs no network if it succeeds. The file of this node may lack the latest tables. */
  async #compileLocally(sql: string): Promise<Result> {
    if (this.#hasOwnSchema) return this.#compile(sql);
    const { driver } = this.#node.database;
    const [result] = await driver.readStale([{ sql, isOnlyCompiled: true }]).catch(() => []);
    return result ?? this.#compile(sql);
  }

  async #compile(sql: string): Promise<Result> {
    const statements = [{ sql, isOnlyCompiled: true }];
    // In a deferred transaction, the session would choose its version before the first read.
    const isBeforeWrite = this.#session.isInTransaction && !this.#holdsLock && isReadonly(sql);
    const compiling = isBeforeWrite
      ? this.#node.database.driver.read(statements)
      : this.#session.run(statements);
    const [result] = await compiling;
    return result ?? noResult;
  }
}
