// What a statement does, as far as its text tells, and how its values reach its parameters.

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
  /** Present for a statement that `prepare` does not compile. */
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
 * Returns the traits of a pragma, or of a statement that controls a transaction. These are not
 * compiled by `prepare`, because SQLite runs a pragma while it compiles it.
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

/** Makes a plain `BEGIN` immediate. A program that says `DEFERRED` has made its choice. */
export function withImmediateBegin(sql: string): string {
  if (controlOf(sql) !== "begin") return sql;
  const isPlain = Array.from(tokensOf(sql)).every(({ text }) => text !== "deferred");
  return isPlain ? "begin immediate;" : sql;
}

/** True if these statements can make a write durable. In doubt, the result is true. */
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

/** True for a statement with which a migrator may begin. */
export function concernsSchema(sql: string): boolean {
  return changesSchema(sql) || SCHEMA_WORDS.test(sql);
}

/** Returns a statement that `node:sqlite` accepts: with a list of values, or with only names. */
type Binder = (values: readonly Value[]) => Required<Pick<Statement, "sql" | "args">>;

export function binderOf(sql: string): Binder {
  const { names, all } = parametersOf(sql);
  if (names.length === 0) return (values) => ({ sql, args: values });
  // `node:sqlite` rejects `:a` beside `@a`. Other names stay, because they may name a column.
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

/** `result` is that of a statement that was only compiled. */
export function columnsOf({ columns, types, origins }: Result): Column[] {
  return columns.map((name, at) => {
    const { column = null, table = null, database = null } = origins?.[at] ?? {};
    return { name, column, table, database, type: types[at] ?? null };
  });
}

/** Returns the statement with its values as literals, for a log. */
export function withLiterals(sql: string, values: readonly Value[]): string {
  return replaceParameters(sql, (position) => literalOf(values[position] ?? null));
}

function replaceParameters(sql: string, replace: (position: number) => string): string {
  const { all } = parametersOf(sql);
  let replaced = "";
  let copied = 0;
  /** SQLite gives a plain `?` the position after the highest one so far. */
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
  if (typeof value === "object") return `x'${Buffer.from(value).toString("hex")}'`;
  return Number.isSafeInteger(value) ? `${value}.0` : String(value);
}
