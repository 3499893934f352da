// Implements prepared statements. A `Statement` only holds its SQL and settings, because statements
// are compiled and cached wherever they end up running.

import type { Value } from "@quorate/sqlite/internal";
import { checkType } from "../errors.ts";
import type { Executed, Execution, Prepared } from "../protocol.ts";
import type { Connection } from "./connection.ts";
import { bindValues } from "./parameters.ts";
import { type RowMode, rowOf } from "./rows.ts";

export type RunResult = { changes: number; lastInsertRowid: number | bigint };

export type ColumnDefinition = {
  name: string;
  column: string | null;
  table: string | null;
  database: string | null;
  type: string | null;
};

type ListOf<Values> = Values extends unknown[] ? Values : [Values];

/**
 * A prepared statement, as returned by `prepare`. The methods that run it block until it commits or
 * fails.
 */
export class Statement<Values = unknown[], Row = unknown, Owner = unknown> {
  readonly database: Owner;
  readonly source: string;
  /** True if the statement returns rows. */
  readonly reader: boolean;
  readonly readonly: boolean;
  readonly #connection: Connection;
  readonly #parameters: Prepared["parameters"];
  #bound: readonly Value[] | undefined;
  #mode: RowMode = "flat";
  #hasSafeIntegers: boolean;
  #isBusy = false;

  /** @internal */
  constructor(database: Owner, connection: Connection, source: string) {
    const prepared = connection.prepare(source);
    this.database = database;
    this.source = source;
    this.reader = prepared.returnsRows;
    this.readonly = prepared.isReadonly;
    this.#connection = connection;
    this.#parameters = prepared.parameters;
    this.#hasSafeIntegers = connection.hasSafeIntegers;
  }

  /** True while an iterator over this statement is open. */
  get busy(): boolean {
    return this.#isBusy;
  }

  run(...args: ListOf<Values>): RunResult {
    this.#connection.checkMayWrite();
    const { changes, lastInsertRowid: rowid } = this.#execute(this.#valuesOf(args), 0);
    return { changes, lastInsertRowid: this.#hasSafeIntegers ? rowid : Number(rowid) };
  }

  get(...args: ListOf<Values>): Row | undefined {
    this.#checkReturnsRows();
    return this.#read(this.#valuesOf(args), 1)[0];
  }

  all(...args: ListOf<Values>): Row[] {
    this.#checkReturnsRows();
    return this.#read(this.#valuesOf(args), Infinity);
  }

  /**
   * Iterates over the result rows. Outside a transaction, they're usually loaded on demand, so it's
   * cheap to stop early. The remaining rows are loaded into memory after a second, or as soon as
   * you run another statement.
   */
  iterate(...args: ListOf<Values>): IterableIterator<Row> {
    this.#checkReturnsRows();
    const values = this.#valuesOf(args);
    const rows = this.#iterate(values);
    let isOpen = true;
    const end = (): IteratorResult<Row> => {
      if (isOpen) this.#setBusy(false);
      isOpen = false;
      rows.return();
      return { value: undefined, done: true };
    };
    const next = (): IteratorResult<Row> => {
      if (!isOpen) return end();
      try {
        const step = rows.next();
        return step.done === true ? end() : step;
      } catch (error) {
        end();
        throw error;
      }
    };
    const iterator = { statement: this, next, return: end, [Symbol.iterator]: () => iterator };
    this.#setBusy(true);
    return iterator;
  }

  /** Permanently binds values to the statement's parameters. */
  bind(...args: ListOf<Values>): this {
    if (this.#bound !== undefined) {
      throw new TypeError("The bind() method can only be invoked once per statement object");
    }
    this.#bound = this.#valuesOf(args);
    return this;
  }

  /** @internal */
  bindNulls(): this {
    this.#bound = this.#parameters.map(() => null);
    return this;
  }

  /** Makes queries return only the value of the first column of each row. */
  pluck(isOn = true): this {
    return this.#setMode("pluck", isOn);
  }

  /** Makes queries group each row's columns by table name, with expressions under `$`. */
  expand(isOn = true): this {
    return this.#setMode("expand", isOn);
  }

  /** Makes queries return each row as an array. */
  raw(isOn = true): this {
    return this.#setMode("raw", isOn);
  }

  /** Makes the statement return INTEGER values as `bigint`. */
  safeIntegers(isOn = true): this {
    this.#checkNotBusy();
    checkType(isOn, "boolean", "first");
    this.#hasSafeIntegers = isOn;
    return this;
  }

  columns(): ColumnDefinition[] {
    this.#checkIsForRows("columns");
    return this.#connection.columns(this.source);
  }

  /** Returns the SQL, with any values from `bind` substituted for its parameters. */
  toString(): string {
    if (this.#bound === undefined || !this.#connection.isOpen) return this.source;
    return this.#connection.call("expand", this.source, this.#bound).join("");
  }

  #read(values: readonly Value[], maxRows: number): Row[] {
    const convert = this.#converter();
    const { columns, rows } = this.#execute(values, maxRows);
    return rows.map((row) => convert(row, columns));
  }

  *#iterate(values: readonly Value[]): Generator<Row, void> {
    const convert = this.#converter();
    const rows = this.#connection.iterate(this.#loggedExecution(values, Infinity));
    try {
      for (let row = rows.next(); row !== undefined; row = rows.next()) {
        yield convert(row, rows.columns);
      }
    } finally {
      rows.close();
    }
  }

  #converter(): (row: readonly Value[], columns: readonly string[]) => Row {
    const mode = this.#mode;
    const tables = mode === "expand" ? this.columns().map(({ table }) => table) : [];
    const hasSafeIntegers = this.#hasSafeIntegers;
    // The row type is whatever the caller declared, and isn't checked at run time.
    return (row, columns) => rowOf(row, { mode, columns, tables, hasSafeIntegers }) as Row;
  }

  #execute(values: readonly Value[], maxRows: number): Executed {
    return this.#connection.execute(this.#loggedExecution(values, maxRows));
  }

  #loggedExecution(values: readonly Value[], maxRows: number): Execution {
    const { source: sql, readonly: isReadonly } = this;
    this.#connection.log(sql, values);
    return { sql, values, isReadonly, maxRows };
  }

  #valuesOf(args: readonly unknown[]): readonly Value[] {
    this.#connection.checkOpen();
    this.#checkNotBusy();
    if (this.#bound === undefined) return bindValues(this.#parameters, args);
    if (args.length > 0) throw new TypeError("This statement already has bound parameters");
    return this.#bound;
  }

  #setMode(mode: RowMode, isOn: boolean): this {
    this.#checkIsForRows(mode);
    this.#checkNotBusy();
    checkType(isOn, "boolean", "first");
    if (isOn) this.#mode = mode;
    else if (this.#mode === mode) this.#mode = "flat";
    return this;
  }

  #setBusy(isBusy: boolean): void {
    this.#isBusy = isBusy;
    this.#connection.openIterators += isBusy ? 1 : -1;
  }

  #checkNotBusy(): void {
    if (this.#isBusy) throw new TypeError("This statement is busy executing a query");
  }

  #checkReturnsRows(): void {
    if (!this.reader) throw new TypeError("This statement does not return data. Use run() instead");
  }

  #checkIsForRows(method: string): void {
    if (this.reader) return;
    throw new TypeError(`The ${method}() method is only for statements that return data`);
  }
}
