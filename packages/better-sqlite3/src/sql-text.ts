// Classifies statements based on their SQL text, and maps values to their parameters.

import {
  asksForPreviousWrite,
  categoryOf,
  controlOf,
  isBlank,
  isQuery,
  keywordOf,
  parametersOf,
  type Result,
  splitScript,
  type Statement,
  tokensOf,
  traitsOfPragma,
  type Value,
} from "@quorate/sqlite/internal";
import type { Column, Prepared } from "./protocol.ts";

type Traits = Omit<Prepared, "parameters">;

export type Analysis = {
  readonly parameters: Prepared["parameters"];
  readonly isReadonly: boolean;
  /** Set for pragmas and transaction control statements, which `prepare` doesn't compile. */
  readonly control: Traits | undefined;
  readonly bind: Binder;
  readonly isSingle: boolean;
  readonly concernsSchema: boolean;
  readonly mayRunLocally: boolean;
};

const SCHEMA_WORDS = /sqlite_(?:master|schema)|user_version|table_(?:x?info|list)|migration/i;

export function analyse(sql: string): Analysis {
  const isSingle = !isBlank(sql) && (!sql.includes(";") || splitScript(sql).length === 1);
  const asksForConnection = asksForPreviousWrite({ sql }) || /\bpragma_/i.test(sql);
  return {
    parameters: parametersOf(sql).all,
    isReadonly: isReadonly(sql),
    control: traitsOfControl(sql),
    bind: binderOf(sql),
    isSingle,
    concernsSchema: concernsSchema(sql),
    mayRunLocally: isSingle && isQuery(sql) && !asksForConnection,
  };
}

/**
 * Returns the traits of a pragma or transaction control statement. `prepare` doesn't compile these,
 * because SQLite executes pragmas at compile time.
 */
export function traitsOfControl(sql: string): Traits | undefined {
  const category = categoryOf(sql);
  if (category === "pragma") return traitsOfPragma(sql);
  if (category !== "transaction") return undefined;
  return { returnsRows: false, isReadonly: controlOf(sql) !== "beginWrite" };
}

export function isReadonly(sql: string): boolean {
  return traitsOfControl(sql)?.isReadonly ?? (isQuery(sql) || categoryOf(sql) === "explain");
}

/** Rewrites a plain `BEGIN` as `BEGIN IMMEDIATE`. An explicit `BEGIN DEFERRED` is left alone. */
export function withImmediateBegin(sql: string): string {
  if (controlOf(sql) !== "begin") return sql;
  const isPlain = Array.from(tokensOf(sql)).every(({ text }) => text !== "deferred");
  return isPlain ? "begin immediate;" : sql;
}

/** Returns true if these statements could commit a write, erring on the side of true. */
export function mayCommit(statements: readonly string[], wasInTransaction: boolean): boolean {
  let isInTransaction = wasInTransaction;
  for (const sql of statements) {
    const control = controlOf(sql);
    if (control === "commit" || keywordOf(sql) === "release") return true;
    if (control === "rollback") isInTransaction = false;
    else if (keywordOf(sql) === "begin") isInTransaction = true;
    else if (!isInTransaction && !isReadonly(sql)) return true;
  }
  return false;
}

export function changesSchema(sql: string): boolean {
  return categoryOf(sql) === "schema";
}

/**
 * Returns true if the statement changes or inspects the schema, and so could be the start of a
 * migration.
 */
export function concernsSchema(sql: string): boolean {
  return changesSchema(sql) || SCHEMA_WORDS.test(sql);
}

/** Binds values in a form that `node:sqlite` accepts, either all positional or all named. */
type Binder = (values: readonly Value[]) => Required<Pick<Statement, "sql" | "args">>;

export function binderOf(sql: string): Binder {
  const { names, all } = parametersOf(sql);
  if (names.length === 0) return (values) => ({ sql, args: values });
  // `node:sqlite` rejects statements that use both `:a` and `@a`, so we number the parameters in
  // that case. Otherwise we keep their names, which may be used as column names.
  const areDistinct = new Set(names.map((name) => name.slice(1))).size === names.length;
  const positions = new Map<string, number>();
  const named = replaceParameters(sql, (position) => {
    const name = (areDistinct ? all[position] : null) ?? `?${position + 1}`;
    positions.set(name, position);
    return name;
  });
  return (values) => {
    const args: Record<string, Value> = {};
    for (const [name, position] of positions) args[name] = values[position] ?? null;
    return { sql: named, args };
  };
}

/** Extracts the column metadata from a statement that was compiled but not run. */
export function columnsOf({ columns, types, origins }: Result): Column[] {
  return columns.map((name, at) => {
    const { column = null, table = null, database = null } = origins?.[at] ?? {};
    return { name, column, table, database, type: types[at] ?? null };
  });
}

/** Returns the statement with its values inlined as literals, for logging. */
export function withLiterals(sql: string, values: readonly Value[]): string {
  return replaceParameters(sql, (position) => literalOf(values[position] ?? null));
}

function replaceParameters(sql: string, replace: (position: number) => string): string {
  const { all } = parametersOf(sql);
  let replaced = "";
  let copied = 0;
  /** SQLite numbers a plain `?` one higher than the highest parameter so far. */
  let highest = -1;
  for (const { text, index } of tokensOf(sql)) {
    if (!/^(?:\?|[:@$].)/.test(text)) continue;
    const name = sql.slice(index, index + text.length);
    const number = name.startsWith("?") ? Number(name.slice(1)) : all.indexOf(name) + 1;
    const position = name === "?" ? highest + 1 : number - 1;
    highest = Math.max(highest, position);
    replaced += sql.slice(copied, index) + replace(position);
    copied = index + text.length;
  }
  return replaced + sql.slice(copied);
}

function literalOf(value: Value): string {
  if (value === null) return "NULL";
  if (typeof value === "string") return `'${value.replaceAll("'", "''")}'`;
  if (typeof value === "object") return `x'${value.toHex()}'`;
  return Number.isSafeInteger(value) ? `${value}.0` : String(value);
}
