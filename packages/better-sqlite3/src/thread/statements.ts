// What a statement does, as far as its text tells, and how its values reach its parameters.

import {
  keywordOf,
  parametersOf,
  type Statement,
  tokensOf,
  type Value,
} from "@quorate/sqlite/internal";
import type { Prepared } from "../protocol.ts";

type Traits = Omit<Prepared, "parameters">;

const controlKeywords = wordsOf("begin commit end rollback savepoint release");
const readingKeywords = wordsOf("select values explain");
const schemaKeywords = wordsOf("create alter drop");
const SCHEMA_WORDS = /sqlite_(?:master|schema)|user_version|table_(?:x?info|list)|migration/i;
const pragmasWithoutRows = wordsOf("case_sensitive_like incremental_vacuum shrink_memory");
/** With an argument, the other pragmas return no rows. */
const pragmasWithRows = wordsOf(
  "analysis_limit busy_timeout foreign_key_check foreign_key_list hard_heap_limit index_info " +
    "index_list index_xinfo integrity_check journal_mode journal_size_limit locking_mode " +
    "max_page_count mmap_size optimize quick_check secure_delete soft_heap_limit table_info " +
    "table_list table_xinfo threads wal_autocheckpoint wal_checkpoint",
);
const storedPragmas = wordsOf("application_id user_version");
const writingPragmas = wordsOf("incremental_vacuum optimize");

/**
 * Returns the traits of a pragma, or of a statement that controls a transaction. These are not
 * compiled by `prepare`, because SQLite runs a pragma while it compiles it.
 */
export function traitsOfControl(sql: string): Traits | undefined {
  const keyword = keywordOf(sql);
  if (keyword !== "pragma" && !controlKeywords.has(keyword)) return undefined;
  const words = wordsIn(sql);
  if (keyword !== "pragma") {
    const takesLock = keyword === "begin" && (words[1] === "immediate" || words[1] === "exclusive");
    return { returnsRows: false, isReadonly: !takesLock };
  }
  const [name = "", next = ";"] = words.slice(words[2] === "." ? 3 : 1);
  const hasArgument = next !== ";";
  return {
    returnsRows: hasArgument ? pragmasWithRows.has(name) : !pragmasWithoutRows.has(name),
    isReadonly: !writingPragmas.has(name) && !(hasArgument && storedPragmas.has(name)),
  };
}

export function isReadonly(sql: string): boolean {
  const keyword = keywordOf(sql);
  if (keyword !== "with") return traitsOfControl(sql)?.isReadonly ?? readingKeywords.has(keyword);
  // `replace` alone may be the function. The other words are reserved.
  const words = wordsIn(sql);
  return !words.some((word) => word === "into" || word === "update" || word === "delete");
}

export function changesSchema(sql: string): boolean {
  return schemaKeywords.has(keywordOf(sql));
}

/** True for a statement with which a migrator may begin. */
export function concernsSchema(sql: string): boolean {
  return changesSchema(sql) || SCHEMA_WORDS.test(sql);
}

/** Returns a statement that `node:sqlite` accepts: with a list of values, or with only names. */
export function withValues(sql: string, values: readonly Value[]): Statement {
  const { names, all } = parametersOf(sql);
  if (names.length === 0) return { sql, args: values };
  // `node:sqlite` rejects `:a` beside `@a`. Other names stay, because they may name a column.
  const areDistinct = new Set(names.map((name) => name.slice(1))).size === names.length;
  const args: Record<string, Value> = {};
  const named = replaceParameters(sql, (position) => {
    const name = (areDistinct ? all[position] : null) ?? `?${position + 1}`;
    args[name] = values[position] ?? null;
    return name;
  });
  return { sql: named, args };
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

function wordsIn(sql: string): string[] {
  return Array.from(tokensOf(sql), ({ text }) => text);
}

function wordsOf(words: string): ReadonlySet<string> {
  return new Set(words.split(" "));
}
