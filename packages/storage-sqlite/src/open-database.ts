// Opens a database for durable use: locked for this process, flushed at every commit, and verified page by page. Each setting
// is read back, because SQLite ignores pragmas that it does not support.
//
// No other code of this process may open and close the database file: the system would release SQLite's lock.

import { closeSync, fsyncSync, mkdirSync, openSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { type DamageFacts, formatUnsupported, storageFailed } from "@quorate/contracts/adapter-kit";
import { findHeaderDamage } from "./header-check.ts";
import { mayMeanDamagedHeader } from "./sqlite-errors.ts";
import { findWalDamage } from "./wal-check.ts";

/** The purpose and format of a database. */
export type DatabaseKind = {
  readonly fileName: string;
  /** Stored in the file. Identifies databases of this package and their kind. */
  readonly applicationId: number;
  readonly formatVersion: number;
  /** The statements that create the tables, exactly as SQLite stores them. */
  readonly tables: readonly string[];
  readonly damaged: (facts: DamageFacts) => Error;
};

/** An open, verified database. */
export type OpenedDatabase = { readonly database: DatabaseSync; readonly file: string; readonly isFresh: boolean };

/** Opens or creates the database. Throws if it is damaged or unusable, and closes it then. */
export function openDatabase(
  kind: DatabaseKind,
  { directory, maxPages }: { readonly directory: string; readonly maxPages?: number | undefined },
): OpenedDatabase {
  const file = join(directory, kind.fileName);
  makeDirectory(directory);
  refuseOrphanedWal(kind, file);
  refuseDamagedWal(kind, file);
  makePrivateFile(file);
  const database = new DatabaseSync(file);
  try {
    lock(database);
    const isFresh = isUnused(database);
    if (!isFresh) checkFormat(database, kind, file);
    configure(database, file);
    if (isFresh) createTables(database, kind);
    else checkPages(database, kind, file);
    makeDurable(database, file);
    if (maxPages !== undefined) database.exec(`PRAGMA max_page_count = ${maxPages}`);
    return { database, file, isFresh };
  } catch (error) {
    database.close();
    const damage = mayMeanDamagedHeader(error) ? findHeaderDamage(file) : undefined;
    throw damage === undefined ? error : kind.damaged({ file, ...damage });
  }
}

/** Moves the contents of the write-ahead log into the database durably, and empties the log. */
export function moveWalIntoDatabase(database: DatabaseSync, file: string): void {
  const { busy, log } = firstRow(database, "PRAGMA wal_checkpoint(TRUNCATE)");
  if (busy === 0 && log === 0) return;
  throw storageFailed({ action: "empty the write-ahead log of", path: file, reason: "EIO" });
}

/** Prepares statements, by name. */
export function prepareAll<Name extends string>(
  database: DatabaseSync,
  queries: Readonly<Record<Name, string>>,
): Record<Name, StatementSync> {
  const prepared = Object.entries<string>(queries).map(([name, sql]) => [name, database.prepare(sql)]);
  return Object.fromEntries(prepared);
}

/** Returns the first row of a statement's result, or an empty object. */
export function firstRow(database: DatabaseSync, sql: string): Readonly<Record<string, unknown>> {
  return database.prepare(sql).get() ?? {};
}

/**
 * Creates the file with private permissions: SQLite would make it readable for all users. SQLite gives its other files the
 * same permissions.
 */
function makePrivateFile(file: string): void {
  try {
    // Open only a new file: closing an existing one could release the lock of its owner.
    closeSync(openSync(file, "wx", 0o600));
  } catch {
    // The file exists, or SQLite will report why it cannot be created.
  }
}

/** Creates the directory durably, so that a loss of power does not remove it. */
function makeDirectory(directory: string): void {
  const firstMade = mkdirSync(directory, { recursive: true, mode: 0o700 });
  if (firstMade === undefined) return;
  for (let made = directory; made.length >= firstMade.length; made = dirname(made)) syncDirectory(dirname(made));
}

function syncDirectory(path: string): void {
  const descriptor = openSync(path, "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Throws if a write-ahead log has no database. SQLite would delete this log, and durable writes would be lost silently. */
function refuseOrphanedWal(kind: DatabaseKind, file: string): void {
  const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeOf(file) > 0 || sizeOf(`${file}-wal`) === 0) return;
  const found = "a write-ahead log without its database";
  throw kind.damaged({ file, expected: "a database", found });
}

/**
 * Throws if the write-ahead log is damaged. This must run before SQLite opens the database: when closing, SQLite moves the
 * valid part of the log into the database and deletes the log, and the damage could no longer be detected.
 */
function refuseDamagedWal(kind: DatabaseKind, file: string): void {
  const damage = findWalDamage(`${file}-wal`);
  if (damage === undefined) return;
  // Another process may be writing to the log at this moment, which would look like damage.
  refuseIfLocked(file);
  throw kind.damaged({ file: `${file}-wal`, ...damage });
}

/** Throws SQLite's error if another connection has the database open. A read-only connection does not change the files. */
function refuseIfLocked(file: string): void {
  const probe = new DatabaseSync(file, { readOnly: true });
  try {
    firstRow(probe, "PRAGMA schema_version");
  } finally {
    probe.close();
  }
}

/** Locks the database with a file lock, which ends with the process. SQLite then needs no shared memory file. */
function lock(database: DatabaseSync): void {
  database.exec("PRAGMA locking_mode = EXCLUSIVE");
  database.exec("BEGIN IMMEDIATE");
  database.exec("COMMIT");
}

function isUnused(database: DatabaseSync): boolean {
  const { application_id: id } = firstRow(database, "PRAGMA application_id");
  const { user_version: version } = firstRow(database, "PRAGMA user_version");
  const { tables } = firstRow(database, "SELECT count(*) AS tables FROM sqlite_schema");
  return id === 0 && version === 0 && tables === 0;
}

function checkFormat(database: DatabaseSync, kind: DatabaseKind, file: string): void {
  const refuse = (expected: string, found: string): never => {
    throw kind.damaged({ file, expected, found });
  };
  const { application_id: id } = firstRow(database, "PRAGMA application_id");
  if (id !== kind.applicationId) refuse(`application id ${kind.applicationId}`, `${String(id)}: a foreign database`);
  const { user_version: version } = firstRow(database, "PRAGMA user_version");
  if (typeof version === "number" && version > kind.formatVersion) {
    throw formatUnsupported({ file, version, supported: kind.formatVersion });
  }
  if (version !== kind.formatVersion) refuse(`format version ${kind.formatVersion}`, String(version));
  const tables = database.prepare("SELECT sql FROM sqlite_schema ORDER BY rowid").all();
  const found = tables.map(({ sql }) => String(sql));
  if (found.join(";") !== kind.tables.join(";")) refuse("the tables of this format", found.join("; ") || "no table");
}

function configure(database: DatabaseSync, file: string): void {
  const settings = [
    { pragma: "journal_mode", value: "WAL", found: "wal" },
    // Flush every commit. Set after the journal mode, because a build may have a weaker default for write-ahead logs.
    { pragma: "synchronous", value: "FULL", found: 2 },
    { pragma: "locking_mode", value: "EXCLUSIVE", found: "exclusive" },
    // Needed on macOS, where a normal flush stops at the disk's cache.
    { pragma: "fullfsync", value: "ON", found: 1 },
    { pragma: "checkpoint_fullfsync", value: "ON", found: 1 },
    { pragma: "mmap_size", value: "0", found: 0 },
    { pragma: "cell_size_check", value: "ON", found: 1 },
  ];
  for (const { pragma, value, found } of settings) {
    database.exec(`PRAGMA ${pragma} = ${value}`);
    const actual = firstRow(database, `PRAGMA ${pragma}`)[pragma];
    // Builds without memory mapping do not have this setting.
    if (actual === found || (pragma === "mmap_size" && actual === undefined)) continue;
    const reason = `SQLite keeps ${pragma} at ${String(actual)} instead of ${value}`;
    throw storageFailed({ action: "use", path: file, reason });
  }
}

function createTables(database: DatabaseSync, { applicationId, formatVersion, tables }: DatabaseKind): void {
  database.exec("BEGIN IMMEDIATE");
  for (const table of tables) database.exec(table);
  database.exec(`PRAGMA application_id = ${applicationId}`);
  database.exec(`PRAGMA user_version = ${formatVersion}`);
  database.exec("COMMIT");
}

/** Verifies the page structure: a page that is used twice, or not at all, would be overwritten later. */
function checkPages(database: DatabaseSync, kind: DatabaseKind, file: string): void {
  const { integrity_check: verdict } = firstRow(database, "PRAGMA integrity_check(1)");
  if (verdict !== "ok") throw kind.damaged({ file, expected: "pages in order", found: String(verdict) });
  const { auto_vacuum: autoVacuum } = firstRow(database, "PRAGMA auto_vacuum");
  if (autoVacuum === 0) return;
  throw kind.damaged({ file, expected: "no page map", found: `auto_vacuum ${String(autoVacuum)}` });
}

/**
 * Syncs the database and its directory before their contents are reported. Readable data need not be durable: a process may
 * have ended between a write and its sync.
 */
function makeDurable(database: DatabaseSync, file: string): void {
  moveWalIntoDatabase(database, file);
  syncDirectory(dirname(file));
}
