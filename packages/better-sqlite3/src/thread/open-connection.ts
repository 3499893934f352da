// One connection of the application, as a session of @quorate/sqlite.

import { mkdtempDisposable, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { MessagePort } from "node:worker_threads";
import {
  keywordOf,
  parametersOf,
  type Result,
  Session,
  splitScript,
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
  /** True if the open transaction has written, or has begun with `BEGIN IMMEDIATE`. */
  #holdsLock = false;
  /** True if the open transaction may have changed the schema. */
  #hasOwnSchema = false;
  #lastInsertRowid = 0n;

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
    if (keywordOf(sql) === "" && splitScript(sql).length === 0) {
      throw new RangeError("The supplied SQL string contains no statements");
    }
    const [first = sql, second] = sql.includes(";") ? splitScript(sql) : [];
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

  async execute({ sql, values, maxRows, ...traits }: Execution): Promise<Executed> {
    const run = () => this.#session.execute(withValues(sql, values));
    const { columns, rows, changes, lastInsertRowid } = await this.#run(
      sql,
      traits.isReadonly,
      run,
    );
    this.#lastInsertRowid = lastInsertRowid ?? this.#lastInsertRowid;
    return {
      columns,
      rows: rows.slice(0, maxRows),
      changes,
      lastInsertRowid: this.#lastInsertRowid,
    };
  }

  async executeScript(script: string): Promise<void> {
    const statements = splitScript(script);
    const run = () => this.#session.executeScript(script);
    await this.#run(statements.find(changesSchema) ?? "", statements.every(isReadonly), run);
  }

  expand(sql: string, values: readonly Value[]): string[] {
    return splitScript(sql).map((statement) => withLiterals(statement.trim(), values));
  }

  addFunction(name: string, traits: FunctionTraits): void {
    this.#node.functions.add(name, traits);
  }

  hasExtension(path: string): boolean {
    return this.#node.functions.hasExtension(path);
  }

  startBackup(path: string, done: MessagePort): void {
    const ending = this.#node.database.backup(path).then(() => undefined, failureOf);
    void ending.then((failure) => done.postMessage(failure, []));
  }

  async serialize(): Promise<Uint8Array> {
    await using folder = await mkdtempDisposable(join(tmpdir(), "quorate-serialize-"));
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

  async #run<Value>(sql: string, onlyReads: boolean, run: () => Promise<Value>): Promise<Value> {
    const writes = !onlyReads && this.#mayWrite;
    if (writes) this.#checkLockIsFree();
    try {
      return await run();
    } catch (error) {
      throw this.#node.functions.explain(error);
    } finally {
      const { isInTransaction } = this.#session;
      this.#holdsLock = isInTransaction && (this.#holdsLock || writes);
      this.#hasOwnSchema = isInTransaction && (this.#hasOwnSchema || changesSchema(sql));
    }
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
    const compiling = this.#hasOwnSchema
      ? this.#session.run(statements)
      : this.#node.database.driver.read(statements);
    const [result] = await compiling;
    if (result === undefined) throw new Error("a statement has no result");
    return result;
  }
}
