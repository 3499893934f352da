// One connection to the database. It compiles, caches and runs the user's statements.

import { constants } from "node:buffer";
import type { DatabaseSync, SQLInputValue, StatementSync } from "node:sqlite";
import { isPromise } from "node:util/types";
import { inEmptyContext } from "@quorate/contracts/internal";
import { noValue, parameterNamesOf } from "../parameter-check.ts";
import type { DatabaseFiles } from "../wal/database-files.ts";
import { Authorizer, RESET_TABLE, type Traits } from "./authorizer.ts";
import { type Category, categoryOf, mayBeChange } from "./categories.ts";
import { inBatch, rejected, setupFailed, sqlErrorOf } from "./errors.ts";
import { Flags } from "./flags.ts";
import { checkPlace, type Place, type Situation } from "./places.ts";
import { resultOfIgnored } from "./pragmas.ts";
import { RowBudget } from "./row-budget.ts";
import {
  isBlank,
  keywordOf,
  noResult,
  type Origin,
  type Result,
  type SessionState,
  type Statement,
  type Value,
} from "./statement.ts";
import { TotalChanges } from "./total-changes.ts";
import { withoutValues } from "./without-values.ts";

/** Registers functions and extensions, and sets pragmas. It is called for every new connection. */
export type Setup = (connection: DatabaseSync, role?: "reader" | "writer") => void;

export type Hooks = {
  readonly setup: Setup | undefined;
  /** If true, the functions of a read see the `AsyncLocalStorage` of that read's caller. */
  readonly keepsContext?: boolean | undefined;
  /** Called before each of the user's statements runs, with its text without values. */
  readonly onStatement?: (name: string) => void;
  /** The most bytes for the rows of one call. Default: a share of the memory of this process. */
  readonly rowLimitBytes?: number;
};

type Compiled = {
  readonly name: string;
  readonly statement: StatementSync;
  readonly traits: Traits;
  readonly category: Category | undefined;
  /** The result without rows and changes. */
  readonly empty: Result;
};

const MAX_CACHED_STATEMENTS = 500;
const MAX_CACHED_SQL_LENGTH = 20_000;
/** A statement keeps a copy of its last values. The cache could so hold gigabytes. */
const MAX_KEPT_VALUE_BYTES = 16 * 1024;
const SCRIPT_WINDOW_LENGTH = 4096;
const CACHE_KIB = 16 * 1024;

export class Connection {
  /** True if a statement has used a temporary object since this was last set to false. */
  hasUsedTemporaryObject = false;
  readonly #database: DatabaseSync;
  readonly #authorizer = new Authorizer();
  readonly #budget: RowBudget;
  readonly #cache = new Map<string, Compiled>();
  readonly #own = new Map<string, StatementSync>();
  /** True if a rollback could still change the columns of a statement. */
  #hasUncommittedSchema = false;
  /** True after an insert of the open transaction. */
  #hasInserted = false;
  #stepCount = 0;
  readonly #flags = new Flags((sql) => this.runOwn(sql));
  readonly #totalChanges: TotalChanges;
  /** The state of the present caller, if it has a session. */
  #session: SessionState | undefined;
  readonly #onStatement: Hooks["onStatement"];
  readonly #keepsContext: boolean;
  #onChange: ((table: string) => void) | undefined;

  constructor(files: Pick<DatabaseFiles, "connect">, role: "reader" | "writer", hooks: Hooks) {
    const { setup, onStatement } = hooks;
    this.#budget = new RowBudget(hooks.rowLimitBytes);
    const readOnly = role === "reader";
    const database = files.connect({
      readOnly,
      defensive: true,
      allowExtension: setup !== undefined,
      // For a longer string, `node:sqlite` returns no rows and no error, or ends the process.
      limits: { length: constants.MAX_STRING_LENGTH },
    });
    this.#database = database;
    this.#onStatement = onStatement;
    this.#keepsContext = readOnly && hooks.keepsContext === true;
    this.#totalChanges = new TotalChanges(() => (readOnly ? 0 : this.#countAllChanges()));
    try {
      // The log of Raft is the only synced write, and the engine makes the checkpoints.
      database.exec("pragma synchronous = off; pragma wal_autocheckpoint = 0");
      database.exec(`pragma cache_size = -${CACHE_KIB}; pragma query_only = on`);
      database.setAuthorizer(this.#authorizer.callback);
      if (readOnly) this.#reportWritesOfSession();
      if (setup !== undefined) this.#inCall(() => this.#runSetup((own) => setup(own, role)));
      if (!readOnly) {
        this.runOwn("pragma query_only = off");
        this.runOwn(
          `create temp table ${RESET_TABLE} (id integer primary key, one unique default 1)`,
        );
      }
      // Later, a migration may have switched them off.
      this.#flags.isOn("foreign_keys");
    } catch (error) {
      if (database.isOpen) database.close();
      throw error;
    }
  }

  get isInTransaction(): boolean {
    return this.#database.isTransaction;
  }

  /**
   * Prepares the writer for its next caller. Sets `last_insert_rowid` and `changes` to those of its
   * session, or to 0. An insert that is ignored, or an upsert that updates, would otherwise report
   * the row of the previous caller. Only a write can set these values.
   */
  reset(stepCount: number, session: SessionState | undefined): void {
    const { lastInsertRowid = 0n, changes = 0 } = session ?? {};
    this.#stepCount = stepCount;
    this.#adopt(session);
    if (changes > 0) {
      this.runOwn(REPLACE_REPEATEDLY, [changes, lastInsertRowid]);
      return;
    }
    this.runOwn(`replace into temp.${RESET_TABLE} (id) values (?)`, [lastInsertRowid]);
    this.runOwn(`delete from temp.${RESET_TABLE} where false`);
  }

  /** Runs the user's statements in order. Throws a `QuorateError` for the first that fails. */
  runAll(statements: readonly Statement[], place: Place): Result[] {
    this.#budget.reset();
    return statements.map((statement, position) => {
      try {
        const { session } = statement;
        if (position === 0 || session !== undefined) {
          this.#adopt(session);
          if (place === "transaction") this.#restoreChanges(session);
          this.#totalChanges.adopt(session);
        }
        const result = this.#inCall(() =>
          statement.isScript ? this.#runScript(statement, place) : this.#run(statement, place),
        );
        return this.#totalChanges.count(result);
      } catch (error) {
        throw inBatch(this.#authorizer.takeRejection() ?? sqlErrorOf(error), position);
      }
    });
  }

  /** Runs a statement of this package, which the authorizer does not check. Returns its rows. */
  runOwn(sql: string, args: readonly Value[] = []): Value[][] {
    this.#noteEndOfTransaction();
    const cached = this.#own.get(sql);
    const statement = cached ?? this.#inCall(() => this.#prepare(sql));
    // SQLite runs a pragma while it compiles it.
    if (cached === undefined && !sql.startsWith("pragma")) this.#own.set(sql, statement);
    const rows: unknown = this.#inCall(() => statement.all(...args));
    // The statement returns arrays, which the types of Node do not express.
    return rows as Value[][];
  }

  /** Calls `run`, and reports each table whose rows or keys its statements may change. */
  observeChanges<Returned>(run: () => Returned, onChange: (table: string) => void): Returned {
    this.#onChange = onChange;
    try {
      return run();
    } finally {
      this.#onChange = undefined;
    }
  }

  /** Rolls an open transaction back. */
  close(): void {
    this.#inCall(() => this.#database.close());
  }

  /** Every use of the database passes here, because any statement may call the user's functions. */
  #inCall<Returned>(use: () => Returned): Returned {
    if (this.#authorizer.isInCall) return use();
    this.#authorizer.isInCall = true;
    try {
      return this.#keepsContext ? use() : inEmptyContext(use);
    } finally {
      this.#authorizer.isInCall = false;
    }
  }

  #adopt(session: SessionState | undefined): void {
    this.#session = session;
    // The traits of a statement depend on the flags, which switch cascades on and off.
    if (this.#flags.adopt(session?.flags, this.isInTransaction)) this.#cache.clear();
  }

  /** A session sends its changes only on demand, which may be after the begin of a transaction. */
  #restoreChanges(session: SessionState | undefined): void {
    if (session === undefined || session.isBlank || session.changes === 0) return;
    const [, changes, rowid = 0n] = this.runOwn(COUNTS)[0] ?? [];
    if (Number(changes) === session.changes) return;
    this.runOwn(REPLACE_REPEATEDLY, [session.changes, rowid]);
  }

  #countAllChanges(): number {
    return Number(this.runOwn("select total_changes()")[0]?.[0]);
  }

  /** A call in a view or a trigger is not replaced, so `checkPlace` rejects it. */
  #withTotalOfCaller(compiled: Compiled): Compiled {
    const { statement, traits, category, name, empty } = compiled;
    if (traits.reportsOnWrite?.includes("total_changes") !== true) return compiled;
    const isKnown = this.#session?.isBlank === false && this.#totalChanges.ofCaller !== null;
    // `create table … as` would store the replacement as the name of a column.
    if (!isKnown || category === "schema") return compiled;
    const sql = this.#totalChanges.replaceCallsIn(statement.sourceSQL);
    return { ...this.#compile(sql), name, empty };
  }

  /** A reader has made no write, so SQLite's own functions would always return 0. */
  #reportWritesOfSession(): void {
    this.#database.function("last_insert_rowid", () => this.#session?.lastInsertRowid ?? 0n);
    this.#database.function("changes", () => BigInt(this.#session?.changes ?? 0));
  }

  #runSetup(setup: Setup): void {
    try {
      this.#authorizer.duringSetup(() => callSetup(setup, this.#database));
      if (this.isInTransaction) throw new Error("it has left a savepoint open");
    } catch (cause) {
      throw setupFailed(cause);
    }
    this.#database.setAuthorizer(this.#authorizer.callback);
    // Otherwise the function `load_extension` would let any statement run native code.
    this.#database.enableLoadExtension(false);
  }

  #run({ sql, args = [], isOnlyCompiled, stopsAtFirstRow }: Statement, place: Place): Result {
    this.#noteEndOfTransaction();
    const compiled = this.#cache.get(sql) ?? this.#compileSingle(sql);
    if (compiled === undefined) return noResult;
    if (isOnlyCompiled) return { ...compiled.empty, origins: originsOf(compiled.statement) };
    try {
      return this.#execute(compiled, args, place, stopsAtFirstRow ? 1 : Infinity);
    } finally {
      if (sizeOf(args) > MAX_KEPT_VALUE_BYTES) clearValues(compiled.statement);
    }
  }

  #noteEndOfTransaction(): void {
    this.#hasUncommittedSchema &&= this.#database.isTransaction;
    this.#hasInserted &&= this.#database.isTransaction;
  }

  #situationAt(place: Place): Situation {
    const { isInTransaction } = this;
    const hasInserted = isInTransaction && this.#hasInserted;
    const knowsPreviousWrite = this.#session?.isBlank === false;
    const ofCaller = { knowsPreviousWrite, flags: this.#flags, stepCount: this.#stepCount };
    return { place, isInTransaction, hasInserted, ...ofCaller };
  }

  #runScript({ sql }: Statement, place: Place): Result {
    let last = noResult;
    for (let rest = sql; !isBlank(rest); ) {
      const compiled = this.#compileFirst(rest);
      checkNoParameters(compiled.statement);
      last = this.#execute(compiled, [], place);
      rest = rest.slice(compiled.statement.sourceSQL.length);
    }
    return { ...noResult, changes: last.changes, lastInsertRowid: last.lastInsertRowid };
  }

  /**
   * Compiles the first statement of a script. `node:sqlite` copies the whole string, so the time of
   * a dump would grow with the square of its length if each statement got all the rest.
   */
  #compileFirst(script: string): Compiled {
    // A cut directly after a semicolon splits no name, so a pragma cannot run with half a value.
    const start = script.slice(0, script.indexOf(";", SCRIPT_WINDOW_LENGTH) + 1);
    if (isBlank(start)) return this.#compile(script);
    try {
      const compiled = this.#compile(start);
      if (compiled.statement.sourceSQL.length < start.length) return compiled;
    } catch {
      // The cut may be inside the first statement. Otherwise the error is thrown again below.
    }
    return this.#compile(script);
  }

  /** Returns undefined if `sql` has no statement. */
  #compileSingle(sql: string): Compiled | undefined {
    if (isBlank(sql)) return undefined;
    const compiled = this.#compile(sql);
    // `node:sqlite` would silently ignore the later statements.
    if (!isBlank(sql.slice(compiled.statement.sourceSQL.length))) {
      throw rejected(
        "the string has more than one statement",
        "use batch, or migrate for a script",
      );
    }
    const mayChange = this.#hasUncommittedSchema || compiled.traits.isPragma === true;
    if (mayChange || sql.length > MAX_CACHED_SQL_LENGTH) return compiled;
    if (this.#cache.size >= MAX_CACHED_STATEMENTS) this.#cache.clear();
    this.#cache.set(sql, compiled);
    return compiled;
  }

  #compile(sql: string): Compiled {
    // SQLite would end the statement at this character, and could so lose its `where`.
    if (sql.includes("\0")) {
      throw rejected("the statement contains a NUL character", "pass such a string as a value");
    }
    const { compiled: statement, traits } = this.#authorizer.inspect(() => this.#prepare(sql));
    // SQLite sets this flag while it compiles, and clears it only at the end of a transaction.
    if (
      traits.isPragma &&
      !this.isInTransaction &&
      /defer_foreign_keys/i.test(statement.sourceSQL)
    ) {
      this.runOwn("pragma defer_foreign_keys = off");
    }
    const described = statement.columns();
    const empty = {
      ...noResult,
      columns: described.map(({ name }) => name),
      types: described.map(({ type }) => type),
    };
    const name = withoutValues(statement.sourceSQL);
    return { name, statement, traits, category: categoryOf(sql), empty };
  }

  #prepare(sql: string): StatementSync {
    const statement = this.#database.prepare(sql);
    statement.setReadBigInts(true);
    statement.setReturnArrays(true);
    return statement;
  }

  #execute(
    original: Compiled,
    args: NonNullable<Statement["args"]>,
    place: Place,
    maxRows = Infinity,
  ): Result {
    const compiled = this.#withTotalOfCaller(original);
    const { statement, traits, category, empty } = compiled;
    if (checkPlace(compiled, this.#situationAt(place)) === "skip") return noResult;
    if (traits.ignoredPragma !== undefined) return resultOfIgnored(traits.ignoredPragma);
    this.#onStatement?.(compiled.name);
    if (this.#onChange && !addsPlainColumn(compiled)) traits.changedTables?.forEach(this.#onChange);
    if (traits.inserts && mayBeChange(category)) this.#hasInserted = true;
    if (traits.usesTemporaryObject) this.hasUsedTemporaryObject = true;
    // A cached `select *` would keep its old columns.
    if (category === "schema") {
      this.#cache.clear();
      this.#hasUncommittedSchema = true;
    }
    if (place === "read" || !mayBeChange(category)) {
      const rows = this.#budget.collect(rowsOf(statement, args), maxRows);
      if (place !== "read" && traits.analyzes) this.#database.exec(CHANGE_SCHEMA_NUMBER);
      return { ...empty, rows };
    }
    if (empty.columns.length === 0) {
      const { changes, lastInsertRowid } = statement.run(...parametersOf(args));
      return { ...noResult, ...changesOf(traits, [changes, lastInsertRowid]) };
    }
    const before = this.#countAllChanges();
    const rows = this.#budget.collect(rowsOf(statement, args));
    const [after, ...counts] = this.runOwn(COUNTS)[0] ?? [];
    // `with` may begin a query, after which SQLite still reports the previous write.
    return { ...empty, rows, ...(Number(after) !== before && changesOf(traits, counts)) };
  }
}

function originsOf(statement: StatementSync): Origin[] {
  return statement.columns().map(({ database, table, column }) => ({ database, table, column }));
}

/** A script has no values, so SQLite would bind NULL. */
function checkNoParameters({ sourceSQL }: StatementSync): void {
  const names = /[?:@$]/.test(sourceSQL) ? parameterNamesOf(sourceSQL) : [];
  if (names.length > 0) throw noValue(names[0]);
}

/** The most frequent migration takes no time, and changes no key. */
function addsPlainColumn({ statement: { sourceSQL } }: Compiled): boolean {
  return keywordOf(sourceSQL) === "alter" && !/\b(?:rename|drop|references)\b/i.test(sourceSQL);
}

function callSetup(setup: Setup, database: DatabaseSync): void {
  const returned: unknown = setup(database);
  if (!isPromise(returned)) return;
  // Its rest fails on the closed connection, and that rejection would end the process.
  returned.catch(() => {});
  throw new Error("it has returned a promise, but statements cannot wait for it");
}

/**
 * Other connections load new statistics only with a new schema. Without this change, `ANALYZE`
 * would have no effect on reads. Defensive mode ignores `PRAGMA schema_version = …`.
 */
const CHANGE_SCHEMA_NUMBER =
  "savepoint quorate; create view quorate_analyzed as select 1; " +
  "drop view quorate_analyzed; release quorate";
/** Sets `changes` to the first value, and `last_insert_rowid` to the second. */
const REPLACE_REPEATEDLY =
  "with recursive counter (n) as (values (1) union all select n + 1 from counter where n < ?) " +
  `replace into temp.${RESET_TABLE} (id) select ? from counter`;
const COUNTS = "select total_changes(), changes(), last_insert_rowid()";

function changesOf({ inserts }: Traits, [count, rowid]: readonly Value[]) {
  const changes = Number(count);
  // Otherwise the rowid would be that of an earlier statement.
  const mayHaveInserted = changes > 0 && inserts === true;
  const lastInsertRowid = mayHaveInserted && typeof rowid === "bigint" ? rowid : null;
  return { changes, lastInsertRowid };
}

function rowsOf(
  statement: StatementSync,
  args: NonNullable<Statement["args"]>,
): IterableIterator<Value[]> {
  const rows: unknown = statement.iterate(...parametersOf(args));
  // The statement returns arrays, which the types of Node do not express.
  return rows as IterableIterator<Value[]>;
}

/** Counts a character as one byte. */
function sizeOf(args: NonNullable<Statement["args"]>): number {
  let sizeBytes = 0;
  for (const value of Array.isArray(args) ? args : Object.values(args)) {
    if (typeof value === "string" || value instanceof Uint8Array) sizeBytes += value.length;
  }
  return sizeBytes;
}

/** `node:sqlite` has no method for this. `iterate` clears the values, and runs nothing yet. */
function clearValues(statement: StatementSync): void {
  statement.iterate().return?.();
}

/** `node:sqlite` takes named parameters as an object in the first position. */
function parametersOf(args: NonNullable<Statement["args"]>): SQLInputValue[] {
  const parameters: unknown = Array.isArray(args) ? args : [args];
  return parameters as SQLInputValue[];
}
