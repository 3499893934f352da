// Opens, locks and verifies a SQLite database, for the engines of the log and of the snapshots.
// Runs in the worker thread.
//
// No other code in this process may open and close the database file. Closing any descriptor of a
// file releases all of the process's locks on it, so a second node could then use the database.

import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { crc32 } from "node:zlib";
import { codeOf } from "@quorate/contracts";
import { formatUnsupported, storageFailed } from "@quorate/contracts/adapter-kit";
import { findHeaderCorruption, findWalCorruption, withFile } from "./file-checks.ts";
import { type DatabaseKind, stateTable } from "./formats.ts";
import { mayMeanCorruptedHeader } from "./sqlite-errors.ts";

/** `maxPages` limits the database, for tests of a full disk. */
export type DatabasePlace = { readonly directory: string; readonly maxPages?: number | undefined };

// Each setting is read back as `found`, because SQLite silently ignores unsupported pragmas.
const settings = [
  { pragma: "journal_mode", value: "WAL", found: "wal" },
  // Sync at every commit. With a weaker setting, a loss of power would undo acknowledged writes.
  // This comes after the journal mode, because a build may have a weaker default for WAL mode.
  { pragma: "synchronous", value: "FULL", found: 2 },
  { pragma: "locking_mode", value: "EXCLUSIVE", found: "exclusive" },
  // On macOS, a normal sync stops at the disk's cache, which a loss of power erases.
  { pragma: "fullfsync", value: "ON", found: 1 },
  { pragma: "checkpoint_fullfsync", value: "ON", found: 1 },
  // With memory mapping, an IO error would kill the process instead of being reported.
  { pragma: "mmap_size", value: "0", found: 0 },
  { pragma: "cell_size_check", value: "ON", found: 1 },
  // A large statement would otherwise open a temporary file, and fail without a free descriptor.
  { pragma: "temp_store", value: "MEMORY", found: 2 },
];

/** An open, verified database. */
export class Database {
  readonly #kind: DatabaseKind;
  readonly #file: string;
  readonly #sqlite: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();

  /**
   * Opens the database, or creates it with `initialState`. If the database is corrupted or
   * unusable, closes it and throws.
   */
  constructor(kind: DatabaseKind, { directory, maxPages }: DatabasePlace, initialState: object) {
    const file = join(directory, kind.fileName);
    this.#kind = kind;
    this.#file = file;
    makeDirectory(directory);
    checkWal(kind, file);
    makePrivateFile(file);
    this.#sqlite = new DatabaseSync(file);
    try {
      // The empty transaction takes a file lock, which this mode holds until the database is closed
      // or the process ends. SQLite then needs no shared memory file.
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
      // The previous process may have crashed between a write and its sync. That data is readable,
      // but a loss of power would remove it after this node has relied on it. The directory is
      // synced for the same reason: the database file may be new.
      this.moveWalIntoDatabase();
      withFile(directory, fsyncSync);
      if (maxPages !== undefined) this.#sqlite.exec(`PRAGMA max_page_count = ${maxPages}`);
    } catch (error) {
      this.close();
      const corruption = mayMeanCorruptedHeader(error) ? findHeaderCorruption(file) : undefined;
      throw corruption === undefined ? error : kind.corrupted({ file, ...corruption });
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

  /**
   * Runs `work` in a transaction, which is durable when this method returns. There is no rollback
   * if `work` throws, because the store then fails and accepts no further changes.
   */
  transaction(work: () => void): void {
    this.#sqlite.exec("BEGIN IMMEDIATE");
    work();
    this.#sqlite.exec("COMMIT");
  }

  /** Stores a string and its checksum in a row of the table `state`. */
  putText(id: number, text: string): void {
    this.statement("INSERT OR REPLACE INTO state (id, content, checksum) VALUES (?, ?, ?)").run(
      id,
      text,
      crc32(text),
    );
  }

  /**
   * Returns the string in a row of the table `state`, or undefined if there is no such row. Throws
   * if the checksum is wrong. `what` names the row in that error.
   */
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

  /** Returns the value that `putState` has stored. Throws if the row is missing or corrupted. */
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

  /** Returns the error for corruption in this database. */
  corrupt(expected: string, found: string): Error {
    return this.#kind.corrupted({ file: this.#file, expected, found });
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
    if (id !== applicationId) {
      throw this.corrupt(`application id ${applicationId}`, `${String(id)}: a foreign database`);
    }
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

  /**
   * Creates the tables and the state in one transaction. Otherwise a crash could leave tables
   * without a state, which the next `load` would reject as corruption.
   */
  #createTables(state: object): void {
    const { applicationId, formatVersion: version, table } = this.#kind;
    const marks = `PRAGMA application_id = ${applicationId}; PRAGMA user_version = ${version}`;
    this.transaction(() => {
      this.#sqlite.exec(`${stateTable}; ${table}; ${marks}`);
      this.putState(state);
    });
  }

  /**
   * Verifies SQLite's page structure. If corruption marked a used page as free, a later write would
   * overwrite entries whose checksums are still correct now.
   */
  #checkPages(): void {
    const verdict = this.#pragma("integrity_check(1)");
    if (verdict !== "ok") throw this.corrupt("pages in order", String(verdict));
    const autoVacuum = this.#pragma("auto_vacuum");
    if (autoVacuum !== 0) throw this.corrupt("no page map", `auto_vacuum ${String(autoVacuum)}`);
  }
}

/**
 * Creates the file so that only this user can read it. SQLite would make it readable for all users.
 * SQLite copies these permissions to the write-ahead log.
 */
function makePrivateFile(file: string): void {
  try {
    // Open the file only if it is new. Closing an existing file would release the lock of another
    // store in this process.
    closeSync(openSync(file, "wx", 0o600));
  } catch {
    // The file exists, or SQLite will report why it cannot be created.
  }
}

/** Creates the directory durably, so that a loss of power does not remove it. */
function makeDirectory(directory: string): void {
  const parent = dirname(directory);
  // Node reports EROFS, EDQUOT and EIO of a recursive `mkdir` as ENOENT.
  if (parent !== directory && !existsSync(parent)) makeDirectory(parent);
  try {
    mkdirSync(directory, 0o700);
  } catch (error) {
    if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() !== true) throw error;
  }
  // Sync the parent even if the directory existed: its creator may have crashed before that sync.
  try {
    withFile(parent, fsyncSync);
  } catch (error) {
    // Ignore a parent that is not readable, or whose file system does not support a sync.
    if (!["EACCES", "EINVAL", "EROFS", "ERR_ACCESS_DENIED"].includes(codeOf(error) ?? "")) {
      throw error;
    }
  }
}

/**
 * Throws if the write-ahead log is corrupted or has no database.
 *
 * This must run before SQLite opens the database. SQLite would keep only the valid beginning of a
 * corrupted log, and would delete a log without a database. Acknowledged writes would be lost
 * silently.
 */
function checkWal(kind: DatabaseKind, file: string): void {
  const wal = `${file}-wal`;
  const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeOf(file) === 0 && sizeOf(wal) > 0) {
    throw kind.corrupted({
      file,
      expected: "a database",
      found: "a write-ahead log without its database",
    });
  }
  if (findWalCorruption(wal) === undefined) return;
  // The writes of another running process can look like corruption. In that case the probe throws
  // SQLite's error for a locked database. The probe is read-only, so it does not change the files.
  const probe = new DatabaseSync(file, { readOnly: true });
  try {
    probe.prepare("PRAGMA schema_version").get();
  } finally {
    probe.close();
  }
  // That process may have ended just before the probe, so only a second scan proves corruption.
  const corruption = findWalCorruption(wal);
  if (corruption !== undefined) throw kind.corrupted({ file: wal, ...corruption });
}
