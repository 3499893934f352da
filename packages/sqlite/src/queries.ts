// The two ways to write a statement: the tag `sql`, and `execute` for a string or a fragment. The
// database, its stale reads and its transactions offer both.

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
  /** Runs a fragment or a string, and also resolves with the number of its changes. */
  readonly execute: <Row = SqlRow>(
    // With overloads, `(isStale ? db.stale : db).execute(…)` would not compile.
    ...args:
      | [sql: string, values?: SqlArguments | undefined, options?: Options | undefined]
      | [fragment: SqlFragment, options?: Options | undefined]
  ) => Promise<Executed<Row>>;
};

const optionNames = ["timeoutMs", "signal", "idempotencyKey"];
const afterFragment = schema.is(
  "absent (the options of a fragment are the second argument)",
  (value) => value === undefined,
);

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

  async function execute<Row>(query: SqlFragment | string, rest: readonly unknown[]) {
    const { statement, options } = fromArguments(query, rest);
    // `run` checks the options.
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

/** Reads `(fragment, options)` or `(sql, values, options)`. The caller checks the options. */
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
  // `statementOf` checks the values.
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
    message: `the option ${option} is in the place of the values`,
    hint: `pass options as the third argument, as in (sql, [], { ${option} })`,
  });
}
