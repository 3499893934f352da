// Describes how each pragma is handled. Connections are shared between callers, so pragmas that
// change connection state are never passed straight to SQLite.

import { nodeSqlite } from "./node-sqlite.ts";
import { noResult, type Result, type Value } from "./statement.ts";

/**
 * A parsed pragma. `argument` is lowercased and unquoted, and is undefined if the pragma is being
 * read rather than set.
 */
export type Pragma = { readonly name: string; readonly argument: string | undefined };

/**
 * Pragmas that change how statements behave. A session sends its values for these along with its
 * statements.
 */
export const flagPragmas: ReadonlySet<string> = wordsOf(
  "foreign_keys ignore_check_constraints legacy_alter_table recursive_triggers " +
    "reverse_unordered_selects",
);

/**
 * Pragmas that only tune a connection. They take effect in `setup` and are ignored everywhere else.
 */
const tuningPragmas = wordsOf(
  "analysis_limit automatic_index busy_timeout cache_size cache_spill cell_size_check " +
    "checkpoint_fullfsync fullfsync read_uncommitted soft_heap_limit temp_store threads",
);
/**
 * Pragmas that are always ignored because replication depends on their values. Writes are durable
 * no matter what the user sets them to.
 */
const replicationPragmas = wordsOf(
  "journal_size_limit mmap_size synchronous wal_autocheckpoint wal_checkpoint",
);
/**
 * Pragmas whose values can't be changed. Attempts are silently ignored, which is also what SQLite
 * does when it can't apply one.
 */
const fixedPragmas = wordsOf("auto_vacuum encoding journal_mode locking_mode page_size");
/** Pragmas that can't be set anywhere, even in `setup`, because replication depends on them. */
export const reservedPragmas: ReadonlySet<string> = wordsOf(
  "query_only schema_version writable_schema",
);

/** Pragmas whose values are stored in the database header. */
export const headerPragmas: ReadonlySet<string> = wordsOf("application_id user_version");
/** Pragmas that can write to the database, with or without an argument. */
const maintenancePragmas = wordsOf("incremental_vacuum optimize");
/** Read-only pragmas whose argument selects what to inspect. */
const inspectingPragmas = wordsOf(
  "foreign_key_check foreign_key_list index_info index_list index_xinfo integrity_check " +
    "quick_check table_info table_list table_xinfo",
);

/** Pragmas that return their value when they're set, as well as when they're read. */
const echoingPragmas = wordsOf(
  "analysis_limit busy_timeout hard_heap_limit journal_mode journal_size_limit locking_mode " +
    "max_page_count mmap_size secure_delete soft_heap_limit threads wal_autocheckpoint",
);
/** Pragmas that don't return any rows, even without an argument. */
const silentPragmas = wordsOf("case_sensitive_like incremental_vacuum shrink_memory");
const numbersOfWords: Readonly<Record<string, bigint>> = {
  normal: 1n,
  file: 1n,
  full: 2n,
  memory: 2n,
  extra: 3n,
};

/**
 * Returns true if SQLite recognizes this pragma. The lookup uses a scratch connection, so it's safe
 * to call from an authorizer.
 */
export function isKnown(name: string): boolean {
  const { DatabaseSync } = nodeSqlite();
  using scratch = new DatabaseSync(":memory:");
  return scratch.prepare("select 1 from pragma_pragma_list where name = ?").get(name) !== undefined;
}

/**
 * Returns true if it's safe to pass this pragma to SQLite with an argument, because it doesn't
 * leave any state behind on the connection.
 */
export function runsWithArgument(name: string): boolean {
  // This flag is safe because SQLite resets it at the end of the transaction.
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

/** Returns true if setting this pragma is accepted but has no effect. */
export function isIgnored(name: string, isInSetup = false): boolean {
  if (tuningPragmas.has(name)) return !isInSetup;
  return replicationPragmas.has(name) || fixedPragmas.has(name);
}

/**
 * Returns true if a session should echo back the value this pragma was set to, even though it's
 * ignored. Some tools read a pragma back to check that it was applied.
 */
export function isRemembered(name: string): boolean {
  return isIgnored(name) && !fixedPragmas.has(name) && name !== "wal_checkpoint";
}

/** Imitates the result that SQLite would return for an ignored pragma. */
export function resultOfIgnored({ name, argument }: Pragma): Result {
  if (name === "wal_checkpoint") return rowOf({ busy: 0n, log: 0n, checkpointed: 0n });
  if (name === "journal_mode") return rowOf({ journal_mode: "wal" });
  if (name === "locking_mode") return rowOf({ locking_mode: "normal" });
  // Report `synchronous` as `full`. SQLite itself never fsyncs, but the Raft log provides the same
  // durability guarantee.
  if (argument === undefined) return resultOfValue(name, "full");
  return echoingPragmas.has(name) ? resultOfValue(name, argument) : noResult;
}

/** Returns the result of reading back a pragma that was set to `argument`. */
export function resultOfValue(name: string, argument: string): Result {
  const column = name === "busy_timeout" ? "timeout" : name;
  return rowOf({ [column]: numberOf(argument) });
}

/** Converts a pragma argument, which may be a keyword such as `normal`, to its numeric value. */
export function numberOf(argument: string): bigint {
  const digits = /^[+-]?\d{1,18}/.exec(argument)?.[0];
  if (digits !== undefined) return BigInt(digits);
  const isWord = Object.hasOwn(numbersOfWords, argument);
  return (isWord && numbersOfWords[argument]) || BigInt(isOn(argument));
}

/** Parses a boolean the way SQLite does, treating any unrecognized word as false. */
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
