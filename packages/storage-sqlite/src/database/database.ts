// Opens a database for durable use: locked for this process, flushed at every commit, and verified page by page. Each setting
// is read back, because SQLite ignores pragmas that it does not support.
//
// No other code of this process may open and close the database file: the system would release SQLite's lock.

import { closeSync, fsyncSync, mkdirSync, openSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { crc32 } from "node:zlib";
import { codeOf } from "@quorate/contracts";
import { formatUnsupported, storageFailed } from "@quorate/contracts/adapter-kit";
import { findHeaderDamage, findWalDamage, withFile } from "./file-checks.ts";
import { type DatabaseKind, stateTable } from "./formats.ts";
import { mayMeanDamagedHeader } from "./sqlite-errors.ts";

/** `maxPages` limits the database, for tests of a full disk. */
export type DatabasePlace = { readonly directory: string; readonly maxPages?: number | undefined };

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

/** An open, verified database. */
export class Database {
  readonly #kind: DatabaseKind;
  readonly #file: string;
  readonly #sqlite: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();

  /** Opens the database, or creates it with `initialState`. Throws if it is damaged or unusable, and closes it then. */
  constructor(kind: DatabaseKind, { directory, maxPages }: DatabasePlace, initialState: object) {
    const file = join(directory, kind.fileName);
    this.#kind = kind;
    this.#file = file;
    makeDirectory(directory);
    checkWal(kind, file);
    makePrivateFile(file);
    this.#sqlite = new DatabaseSync(file);
    try {
      // A file lock, which ends with the process. SQLite then needs no shared memory file.
      this.#sqlite.exec("PRAGMA locking_mode = EXCLUSIVE");
      this.transaction(() => {});
      const tables = this.statement("SELECT sql FROM sqlite_schema ORDER BY rowid")
        .all()
        .map(({ sql }) => String(sql));
      const isFresh =
        this.#pragma("application_id") === 0 &&
        this.#pragma("user_version") === 0 &&
        tables.length === 0;
      if (!isFresh) this.#checkFormat(tables);
      this.#configure();
      if (isFresh) this.#createTables(initialState);
      else this.#checkPages();
      // Readable data need not be durable: a process may have ended between a write and its sync.
      this.moveWalIntoDatabase();
      withFile(directory, fsyncSync);
      if (maxPages !== undefined) this.#sqlite.exec(`PRAGMA max_page_count = ${maxPages}`);
    } catch (error) {
      this.close();
      const damage = mayMeanDamagedHeader(error) ? findHeaderDamage(file) : undefined;
      throw damage === undefined ? error : kind.damaged({ file, ...damage });
    }
  }

  /** Returns the statement, which is prepared at its first use. */
  statement(sql: string): StatementSync {
    let statement = this.#statements.get(sql);
    if (statement !== undefined) return statement;
    statement = this.#sqlite.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }

  /** The changes are durable when it returns. */
  transaction(work: () => void): void {
    this.#sqlite.exec("BEGIN IMMEDIATE");
    work();
    this.#sqlite.exec("COMMIT");
  }

  /** Replaces a row of the table `state`. */
  putText(id: number, text: string): void {
    this.statement("INSERT OR REPLACE INTO state (id, content, checksum) VALUES (?, ?, ?)").run(
      id,
      text,
      crc32(text),
    );
  }

  /** Returns a verified row of the table `state`; undefined if there is none. `what` names it in errors. */
  getText(id: number, what: string): string | undefined {
    const row = this.statement("SELECT content, checksum FROM state WHERE id = ?").get(id);
    if (row === undefined) return undefined;
    const { content, checksum } = row;
    if (typeof content === "string" && crc32(content) === checksum) return content;
    throw this.corrupt(`${what} with a valid checksum`, "other content");
  }

  /** Replaces the state, which is JSON in the first row. */
  putState(state: object): void {
    this.putText(1, JSON.stringify(state));
  }

  /** Returns the value that `putState` has stored, as its checksum proves. */
  getState(): unknown {
    const text = this.getText(1, "the state");
    if (text === undefined) throw this.corrupt("the state", "no such row");
    return JSON.parse(text);
  }

  /** Moves the contents of the write-ahead log into the database durably, and empties the log. */
  moveWalIntoDatabase(): void {
    const { busy, log } = this.#sqlite.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get() ?? {};
    if (busy === 0 && log === 0) return;
    throw storageFailed({
      action: "empty the write-ahead log of",
      path: this.#file,
      reason: "EIO",
    });
  }

  corrupt(expected: string, found: string): Error {
    return this.#kind.damaged({ file: this.#file, expected, found });
  }

  close(): void {
    this.#sqlite.close();
  }

  #pragma(query: string): unknown {
    return Object.values(this.#sqlite.prepare(`PRAGMA ${query}`).get() ?? {})[0];
  }

  #checkFormat(tables: readonly string[]): void {
    const { applicationId, formatVersion: supported, table } = this.#kind;
    const id = this.#pragma("application_id");
    if (id !== applicationId)
      throw this.corrupt(`application id ${applicationId}`, `${String(id)}: a foreign database`);
    const version = Number(this.#pragma("user_version"));
    if (version > supported) throw formatUnsupported({ file: this.#file, version, supported });
    if (version !== supported) throw this.corrupt(`format version ${supported}`, String(version));
    if (tables.join(";") === `${stateTable};${table}`) return;
    throw this.corrupt("the tables of this format", tables.join("; ") || "no table");
  }

  #configure(): void {
    for (const { pragma, value, found } of settings) {
      this.#sqlite.exec(`PRAGMA ${pragma} = ${value}`);
      const actual = this.#pragma(pragma);
      // Builds without memory mapping do not have this setting.
      if (actual === found || (pragma === "mmap_size" && actual === undefined)) continue;
      const reason = `SQLite keeps ${pragma} at ${String(actual)} instead of ${value}`;
      throw storageFailed({ action: "use", path: this.#file, reason });
    }
  }

  /** Uses one transaction, because tables without the state count as damage. */
  #createTables(state: object): void {
    const { applicationId, formatVersion, table } = this.#kind;
    const marks = `PRAGMA application_id = ${applicationId}; PRAGMA user_version = ${formatVersion}`;
    this.transaction(() => {
      this.#sqlite.exec(`${stateTable}; ${table}; ${marks}`);
      this.putState(state);
    });
  }

  /** Verifies the page structure: a page that is used twice, or not at all, would be overwritten later. */
  #checkPages(): void {
    const verdict = this.#pragma("integrity_check(1)");
    if (verdict !== "ok") throw this.corrupt("pages in order", String(verdict));
    const autoVacuum = this.#pragma("auto_vacuum");
    if (autoVacuum !== 0) throw this.corrupt("no page map", `auto_vacuum ${String(autoVacuum)}`);
  }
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
  const firstMade = mkdirSync(directory, { recursive: true, mode: 0o700 }) ?? directory;
  // Also sync the parent of an existing directory: the process that created it may have ended before its sync.
  for (
    let made = directory;
    made.length >= firstMade.length && made !== dirname(made);
    made = dirname(made)
  ) {
    try {
      withFile(dirname(made), fsyncSync);
    } catch (error) {
      // The parent need not be readable, nor on a file system that can be synced.
      if (!["EACCES", "EINVAL", "EROFS", "ERR_ACCESS_DENIED"].includes(codeOf(error) ?? ""))
        throw error;
    }
  }
}

/**
 * Throws if the write-ahead log is damaged or has no database. This must run before SQLite opens the database. SQLite would
 * keep only the valid part of a damaged log, and delete a log without a database: durable writes would be lost silently.
 */
function checkWal(kind: DatabaseKind, file: string): void {
  const wal = `${file}-wal`;
  const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeOf(file) === 0 && sizeOf(wal) > 0) {
    throw kind.damaged({
      file,
      expected: "a database",
      found: "a write-ahead log without its database",
    });
  }
  const damage = findWalDamage(wal);
  if (damage === undefined) return;
  // Another process may be writing to the log at this moment, which would look like damage. The probe then throws SQLite's
  // error for a locked database. A read-only connection does not change the files.
  const probe = new DatabaseSync(file, { readOnly: true });
  try {
    probe.prepare("PRAGMA schema_version").get();
  } finally {
    probe.close();
  }
  throw kind.damaged({ file: wal, ...damage });
}
