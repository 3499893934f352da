// The facts about each pragma. Callers share their connections, so a pragma that sets the state of
// a connection never reaches SQLite.

import { nodeSqlite } from "./node-sqlite.ts";
import { noResult, type Result, type Value } from "./statement.ts";

/** `argument` is in lower case and without quotes. A pragma without it reads its value. */
export type Pragma = { readonly name: string; readonly argument: string | undefined };

/** These change the meaning of statements. A session sends their values with its statements. */
export const flagPragmas: ReadonlySet<string> = wordsOf(
  "foreign_keys ignore_check_constraints legacy_alter_table recursive_triggers " +
    "reverse_unordered_selects",
);

/** These only tune a connection. `setup` can set them, and elsewhere they have no effect. */
const tuningPragmas = wordsOf(
  "analysis_limit automatic_index busy_timeout cache_size cache_spill cell_size_check " +
    "checkpoint_fullfsync fullfsync read_uncommitted soft_heap_limit temp_store threads",
);
/** Replication depends on these, so they never have an effect. Writes are durable in any case. */
const replicationPragmas = wordsOf(
  "journal_size_limit mmap_size synchronous wal_autocheckpoint wal_checkpoint",
);
/** These keep their values. SQLite does the same where a change is not possible. */
const fixedPragmas = wordsOf("auto_vacuum encoding journal_mode locking_mode page_size");
/** Not even `setup` may set these, because replication depends on them. */
export const reservedPragmas: ReadonlySet<string> = wordsOf(
  "query_only schema_version writable_schema",
);

/** The argument of these is stored in the database. */
export const headerPragmas: ReadonlySet<string> = wordsOf("application_id user_version");
/** These may write, with or without an argument. */
const maintenancePragmas = wordsOf("incremental_vacuum optimize");
/** The argument of these selects something to read. */
const inspectingPragmas = wordsOf(
  "foreign_key_check foreign_key_list index_info index_list index_xinfo integrity_check " +
    "quick_check table_info table_list table_xinfo",
);

/** The pragmas that return their value even when they are set. */
const echoingPragmas = wordsOf(
  "analysis_limit busy_timeout hard_heap_limit journal_mode journal_size_limit locking_mode " +
    "max_page_count mmap_size secure_delete soft_heap_limit threads wal_autocheckpoint",
);
/** The pragmas that return no rows even without an argument. */
const silentPragmas = wordsOf("case_sensitive_like incremental_vacuum shrink_memory");
const numbersOfWords: Readonly<Record<string, bigint>> = {
  normal: 1n,
  file: 1n,
  full: 2n,
  memory: 2n,
  extra: 3n,
};

/** True if SQLite has this pragma. It asks a new connection, so an authorizer may call it. */
export function isKnown(name: string): boolean {
  const { DatabaseSync } = nodeSqlite();
  using scratch = new DatabaseSync(":memory:");
  return scratch.prepare("select 1 from pragma_pragma_list where name = ?").get(name) !== undefined;
}

/** True if SQLite may run this pragma with an argument, because its connection keeps no value. */
export function runsWithArgument(name: string): boolean {
  // The end of its transaction resets this flag.
  if (name === "defer_foreign_keys") return true;
  return headerPragmas.has(name) || maintenancePragmas.has(name) || inspectingPragmas.has(name);
}

export function returnsRows(name: string, hasArgument: boolean): boolean {
  if (!hasArgument) return !silentPragmas.has(name);
  if (name === "optimize" || name === "wal_checkpoint") return true;
  return echoingPragmas.has(name) || inspectingPragmas.has(name);
}

export function mayWrite(name: string, hasArgument: boolean): boolean {
  return maintenancePragmas.has(name) || (hasArgument && headerPragmas.has(name));
}

/** True if a value for this pragma is accepted without an effect. */
export function isIgnored(name: string, isInSetup = false): boolean {
  if (tuningPragmas.has(name)) return !isInSetup;
  return replicationPragmas.has(name) || fixedPragmas.has(name);
}

/** True if a session reports the value that it was given, as tools expect who check it. */
export function isRemembered(name: string): boolean {
  return isIgnored(name) && !fixedPragmas.has(name) && name !== "wal_checkpoint";
}

/** Returns the result that SQLite has for an ignored pragma. */
export function resultOfIgnored({ name, argument }: Pragma): Result {
  if (name === "wal_checkpoint") return rowOf({ busy: 0n, log: 0n, checkpointed: 0n });
  if (name === "journal_mode") return rowOf({ journal_mode: "wal" });
  if (name === "locking_mode") return rowOf({ locking_mode: "normal" });
  // SQLite syncs nothing here, but the log of Raft gives the guarantee of this value.
  if (argument === undefined) return resultOfValue(name, "full");
  return echoingPragmas.has(name) ? resultOfValue(name, argument) : noResult;
}

/** Returns the result of reading a pragma that was set to `argument`. */
export function resultOfValue(name: string, argument: string): Result {
  const column = name === "busy_timeout" ? "timeout" : name;
  return rowOf({ [column]: numberOf(argument) });
}

/** Returns the number for the argument of a pragma, which may be a word such as `normal`. */
export function numberOf(argument: string): bigint {
  const digits = /^[+-]?\d{1,18}/.exec(argument)?.[0];
  if (digits !== undefined) return BigInt(digits);
  const isWord = Object.hasOwn(numbersOfWords, argument);
  return (isWord && numbersOfWords[argument]) || BigInt(isOn(argument));
}

/** Reads a boolean as SQLite does: every unknown word is false. */
export function isOn(argument: string): boolean {
  return /^(?:on|yes|true)$|^0*[1-9]/.test(argument);
}

function wordsOf(words: string): ReadonlySet<string> {
  return new Set(words.split(" "));
}

function rowOf(values: Readonly<Record<string, Value>>): Result {
  const columns = Object.keys(values);
  return { ...noResult, columns, types: columns.map(() => null), rows: [Object.values(values)] };
}
