// The two ways to run a statement: the `sql` template tag, and `execute`, which takes a string or a
// fragment. Both are available on the database, on `db.stale` and in transactions.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rethrowAtCaller } from "@quorate/contracts/internal";
import { withdrawable } from "./calls/nested-calls.ts";
import { fromTemplate, isFragment, type SqlFragment, type SqlPart } from "./fragments.ts";
import { parametersOf } from "./parameter-check.ts";
import { noResult, type Result, type Statement } from "./sql/statement.ts";
import { fromValue, rowsOf, type SqlArguments, type SqlRow, statementOf } from "./values.ts";

/** The result of one statement. */
export type Executed<Row = SqlRow> = {
  readonly rows: Row[];
  /** The number of rows that the statement inserted, updated or deleted. */
  readonly changes: number;
  /**
   * The rowid of the last inserted row, or undefined if the statement didn't insert any. As in
   * SQLite, the value is meaningless for `WITHOUT ROWID` tables and for upserts that updated an
   * existing row.
   */
  readonly lastInsertRowid: number | bigint | undefined;
};

/** Methods for running individual statements. */
export type Queries<Options = never> = {
  /**
   * Runs a statement and resolves with its rows. Each `${value}` is bound as a parameter and is
   * never spliced into the SQL text. Only a `${fragment}` built with the imported `sql` tag is
   * inserted as SQL.
   */
  readonly sql: <Row = SqlRow>(
    strings: TemplateStringsArray,
    ...parts: readonly SqlPart[]
  ) => Promise<Row[]>;
  /**
   * Runs a fragment or a SQL string, and resolves with its rows and the number of rows it changed.
   */
  readonly execute: <Row = SqlRow>(
    // This is a union of tuples because `(isStale ? db.stale : db).execute(…)` wouldn't compile
    // with overloads.
    ...args:
      | [sql: string, values?: SqlArguments | undefined, options?: Options | undefined]
      | [fragment: SqlFragment, options?: Options | undefined]
  ) => Promise<Executed<Row>>;
};

const optionNames = ["timeoutMs", "signal", "idempotencyKey"];
const afterFragment = schema.is(
  "omitted (with a fragment, pass the options as the second argument)",
  (value) => value === undefined,
);

/** A hook that receives each call's promise and returns the promise to hand to the caller. */
type Track = <Value>(call: Promise<Value>) => Promise<Value>;

/**
 * Builds the query methods on top of `run`. As `withdrawable` requires, `run` must await a promise
 * and then call `checkNotWithdrawn` before executing any SQL.
 */
export function queriesOf<Options>(
  run: (statement: Statement, options: Options | undefined) => Promise<readonly Result[]>,
  track: Track = (call) => call,
): Queries<Options> {
  async function rows<Row>(statement: Statement): Promise<Row[]> {
    const [result = noResult] = await run(statement, undefined).catch(rethrowAtCaller);
    return rowsOf(result);
  }

  async function execute<Row>(query: SqlFragment | string, rest: readonly unknown[]) {
    const { statement, options } = fromArguments(query, rest);
    // The cast is safe because `run` validates the options.
    const running = run(statement, options as Options | undefined);
    const [result = noResult] = await running.catch(rethrowAtCaller);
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
    execute: <Row>(query: SqlFragment | string, ...rest: unknown[]) =>
      track(execute<Row>(query, rest)),
  };
}

/**
 * Parses arguments of the form `(fragment, options)` or `(sql, values, options)`. The caller is
 * responsible for validating the options.
 */
export function fromArguments(
  query: SqlFragment | string,
  [second, third]: readonly unknown[],
): { statement: Statement; options: unknown } {
  if (isFragment(query)) {
    checkArgument(afterFragment, "the third argument", third);
    return { statement: statementOf(query.sql, query.values), options: second };
  }
  checkArgument(schema.string, "sql", query);
  checkNoOptions(query, second);
  // The cast is safe because `statementOf` validates the values.
  return { statement: fromString(query, second as SqlArguments), options: third };
}

export function fromString(sql: string, values: SqlArguments = []): Statement {
  checkArgument(schema.string, "sql", sql);
  return statementOf(sql, values);
}

export function executedOf<Row>(result: Result): Executed<Row> {
  const lastInsertRowid = fromValue(result.lastInsertRowid) ?? undefined;
  return { rows: rowsOf(result), changes: result.changes, lastInsertRowid };
}

function checkNoOptions(sql: string, values: unknown): void {
  const isParameter = (key: string) =>
    parametersOf(sql).names.some((name) => name.slice(1) === key);
  const option = optionNames.find((key) => key in Object(values) && !isParameter(key));
  if (option === undefined) return;
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message: `the \`${option}\` option was passed where the statement's values were expected`,
    hint: `pass options as the third argument, as in \`(sql, [], { ${option} })\``,
  });
}
