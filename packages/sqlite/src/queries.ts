// The two ways to write a statement: the tag `sql`, and `execute` for a string. The database, its
// stale reads and its transactions offer both.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rethrowAtCaller } from "@quorate/contracts/internal";
import { withdrawable } from "./calls/nested-calls.ts";
import { fromTemplate, type SqlPart } from "./fragments.ts";
import { noResult, type Result, type Statement } from "./sql/statement.ts";
import { fromValue, rowsOf, type SqlArguments, type SqlRow, statementOf } from "./values.ts";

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
   * a part of the SQL. Each `${fragment}` of the imported tag `sql` does.
   */
  readonly sql: <Row = SqlRow>(
    strings: TemplateStringsArray,
    ...parts: readonly SqlPart[]
  ) => Promise<Row[]>;
  /** Runs a statement that is a string, and also resolves with the number of its changes. */
  readonly execute: <Row = SqlRow>(
    sql: string,
    values?: SqlArguments,
    options?: Options,
  ) => Promise<Executed<Row>>;
};

/** Receives the promise of each call, and returns the promise for its caller. */
type Track = <Value>(call: Promise<Value>) => Promise<Value>;

/** `run` must keep the rule of `withdrawable`. */
export function queriesOf<Options>(
  run: (statement: Statement, options: Options | undefined) => Promise<readonly Result[]>,
  track: Track = (call) => call,
): Queries<Options> {
  async function rows<Row>(statement: Statement): Promise<Row[]> {
    const [result = noResult] = await run(statement, undefined).catch(rethrowAtCaller);
    return rowsOf(result);
  }

  async function execute<Row>(sql: string, values?: SqlArguments, options?: Options) {
    const statement = fromString(sql, values);
    const [result = noResult] = await run(statement, options).catch(rethrowAtCaller);
    return executedOf<Row>(result);
  }

  return {
    sql<Row>(strings: TemplateStringsArray, ...parts: readonly SqlPart[]) {
      try {
        const { sql, values } = fromTemplate(strings, parts);
        const statement = statementOf(sql, values);
        return withdrawable(statement, () => track(rows<Row>(statement)));
      } catch (error) {
        return track(Promise.reject(error));
      }
    },
    execute: (sql, values, options) => track(execute(sql, values, options)),
  };
}

export function fromString(sql: string, values: SqlArguments = []): Statement {
  checkArgument(schema.string, "sql", sql);
  return statementOf(sql, values);
}

export function executedOf<Row>(result: Result): Executed<Row> {
  const lastInsertRowid = fromValue(result.lastInsertRowid) ?? undefined;
  return { rows: rowsOf(result), changes: result.changes, lastInsertRowid };
}
