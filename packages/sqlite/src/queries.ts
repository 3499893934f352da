// The two ways to write a statement: the tag `sql`, and `execute` for a string. The database, its
// stale reads and its transactions offer both.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rethrowAtCaller } from "@quorate/contracts/internal";
import { noResult, type Result, type Statement } from "./sql/statement.ts";
import {
  fromValue,
  rowsOf,
  type SqlArguments,
  type SqlInput,
  type SqlRow,
  statementOf,
} from "./values.ts";

/** The result of one statement. */
export type Executed<Row = SqlRow> = {
  readonly rows: Row[];
  /** The number of rows that the statement has inserted, updated or deleted. */
  readonly changes: number;
  /**
   * The rowid of the last inserted row; undefined if the statement has inserted none. As in SQLite,
   * it is meaningless after an upsert that has updated, and for a table `WITHOUT ROWID`.
   */
  readonly lastInsertRowid: number | bigint | undefined;
};

/** Runs single statements. */
export type Queries<Options = never> = {
  /**
   * Runs a statement, and resolves with its rows. Each `${value}` is a parameter, and never becomes
   * a part of the SQL.
   */
  readonly sql: <Row = SqlRow>(
    strings: TemplateStringsArray,
    ...values: readonly SqlInput[]
  ) => Promise<Row[]>;
  /** Runs a statement that is a string, and also resolves with the number of its changes. */
  readonly execute: <Row = SqlRow>(
    sql: string,
    values?: SqlArguments,
    options?: Options,
  ) => Promise<Executed<Row>>;
};

const template = schema.is(
  "a template, as in sql`select 1`; for a string, use execute",
  (value) => Array.isArray(value) && "raw" in value && !value.includes(undefined),
);
/** The same place in a program always passes the same array. */
const sqlOfTemplates = new WeakMap<TemplateStringsArray, string>();

export function queriesOf<Options>(
  run: (statement: Statement, options: Options | undefined) => Promise<readonly Result[]>,
): Queries<Options> {
  return {
    async sql(strings, ...values) {
      const statement = statementOf(sqlOf(strings), values);
      const [result = noResult] = await run(statement, undefined).catch(rethrowAtCaller);
      return rowsOf(result);
    },
    async execute(sql, values, options) {
      const statement = fromString(sql, values);
      const [result = noResult] = await run(statement, options).catch(rethrowAtCaller);
      return executedOf(result);
    },
  };
}

/** Returns the SQL of a template, with a `?` for each value. */
export function sqlOf(strings: TemplateStringsArray): string {
  let sql = sqlOfTemplates.get(strings);
  if (sql === undefined) {
    checkArgument(template, "the statement", strings);
    sql = strings.join("?");
    sqlOfTemplates.set(strings, sql);
  }
  return sql;
}

export function fromString(sql: string, values: SqlArguments = []): Statement {
  checkArgument(schema.string, "sql", sql);
  return statementOf(sql, values);
}

export function executedOf<Row>(result: Result): Executed<Row> {
  const lastInsertRowid = fromValue(result.lastInsertRowid) ?? undefined;
  return { rows: rowsOf(result), changes: result.changes, lastInsertRowid };
}
