// Opens, locks and verifies a SQLite database on behalf of the log and snapshot engines. Runs in
// the worker thread.
//
// Nothing else in this process may open and close the database file. Closing any descriptor for a
// file releases all of the process's POSIX locks on it, which would let a second node use the
// database.

import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { crc32 } from "node:zlib";
import { codeOf } from "@quorate/contracts";
import { formatUnsupported, storageFailed } from "@quorate/contracts/adapter-kit";
import { findHeaderCorruption, findWalCorruption, withFile } from "./file-checks.ts";
import { type DatabaseKind, stateTable } from "./formats.ts";
import { mayMeanCorruptedHeader } from "./sqlite-errors.ts";

/** `maxPages` caps the database size so that tests can simulate a full disk. */
export type DatabasePlace = { readonly directory: string; readonly maxPages?: number | undefined };

// SQLite silently ignores unsupported pragmas, so we read each one back and compare it with
// `found`.
const settings = [
  { pragma: "journal_mode", value: "WAL", found: "wal" },
  // Fsync on every commit, since anything weaker could lose acknowledged writes in a power failure.
  // This must come after `journal_mode`, because some SQLite builds use a weaker default in WAL
  // mode.
  { pragma: "synchronous", value: "FULL", found: 2 },
  { pragma: "locking_mode", value: "EXCLUSIVE", found: "exclusive" },
  // On macOS, a plain fsync only reaches the drive's cache, which is lost in a power failure.
  { pragma: "fullfsync", value: "ON", found: 1 },
  { pragma: "checkpoint_fullfsync", value: "ON", found: 1 },
  // With mmap enabled, an I/O error would kill the process instead of being returned as an error.
  { pragma: "mmap_size", value: "0", found: 0 },
  { pragma: "cell_size_check", value: "ON", found: 1 },
  // Stop large statements from opening temporary files, which fails if we're out of file
  // descriptors.
  { pragma: "temp_store", value: "MEMORY", found: 2 },
];

/** A SQLite database that has been opened, locked and checked for corruption. */
export class Database {
  readonly #kind: DatabaseKind;
  readonly #file: string;
  readonly #sqlite: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();

  /**
   * Opens the database, creating it with `initialState` if it doesn't exist. If the database is
   * corrupt or otherwise unusable, closes it and throws.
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
      // Run an empty transaction to take the file lock. In exclusive mode, SQLite holds the lock
      // until the database is closed or the process exits, and doesn't need a shared memory file.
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
      // The previous process may have crashed between a write and its fsync. That data is readable
      // now, but could vanish in a power failure after we've relied on it, so checkpoint the WAL.
      // Fsync the directory too, in case the database file is new.
      this.checkpointWal();
      withFile(directory, fsyncSync);
      if (maxPages !== undefined) this.#sqlite.exec(`PRAGMA max_page_count = ${maxPages}`);
    } catch (error) {
      this.close();
      const corruption = mayMeanCorruptedHeader(error) ? findHeaderCorruption(file) : undefined;
      throw corruption === undefined ? error : kind.corrupted({ file, ...corruption });
    }
  }

  /** Returns a prepared statement for `sql`, preparing and caching it on first use. */
  statement(sql: string): StatementSync {
    return this.#statements.getOrInsertComputed(sql, () => this.#sqlite.prepare(sql));
  }

  /**
   * Runs `work` in a transaction, which is durable by the time this method returns. We don't roll
   * back if `work` throws, because the store then fails and won't accept any more changes.
   */
  transaction(work: () => void): void {
    this.#sqlite.exec("BEGIN IMMEDIATE");
    work();
    this.#sqlite.exec("COMMIT");
  }

  /** Stores a string and its checksum in the `state` table. */
  putText(id: number, text: string): void {
    this.statement("INSERT OR REPLACE INTO state (id, content, checksum) VALUES (?, ?, ?)").run(
      id,
      text,
      crc32(text),
    );
  }

  /**
   * Reads a string from the `state` table, or returns undefined if the row doesn't exist. Throws if
   * the checksum doesn't match, using `what` to describe the row in the error message.
   */
  getText(id: number, what: string): string | undefined {
    const row = this.statement("SELECT content, checksum FROM state WHERE id = ?").get(id);
    if (row === undefined) return undefined;
    const { content, checksum } = row;
    if (typeof content === "string" && crc32(content) === checksum) return content;
    throw this.corrupt(`${what} with a valid checksum`, "invalid content");
  }

  /** Saves `state` as JSON in row 1 of the `state` table. */
  putState(state: object): void {
    this.putText(1, JSON.stringify(state));
  }

  /** Returns the value saved by `putState`. Throws if the row is missing or corrupt. */
  getState(): unknown {
    const text = this.getText(1, "the state");
    if (text === undefined) throw this.corrupt("the state", "no such row");
    return JSON.parse(text);
  }

  /** Durably checkpoints the write-ahead log into the database file, then truncates it. */
  checkpointWal(): void {
    const { busy, log } = this.#sqlite.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get() ?? {};
    if (busy === 0 && log === 0) return;
    throw storageFailed({
      action: "checkpoint the write-ahead log for",
      path: this.#file,
      reason: "EIO",
    });
  }

  /** Builds a corruption error for this database. */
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
      throw this.corrupt(
        `application ID ${applicationId}`,
        `${String(id)} (a different kind of database)`,
      );
    }
    const version = Number(this.#pragma("user_version"));
    if (version > supported) throw formatUnsupported({ file: this.#file, version, supported });
    if (version !== supported) throw this.corrupt(`format version ${supported}`, String(version));
    if (tables.join(";") === `${stateTable};${table}`) return;
    throw this.corrupt("the schema for this format version", tables.join("; ") || "no tables");
  }

  #configure(): void {
    for (const { pragma, value, found } of settings) {
      this.#sqlite.exec(`PRAGMA ${pragma} = ${value}`);
      const actual = this.#pragma(pragma);
      // SQLite builds without mmap support don't have the `mmap_size` pragma at all.
      if (actual === found || (pragma === "mmap_size" && actual === undefined)) continue;
      const reason = `SQLite left \`${pragma}\` set to ${String(actual)} instead of ${value}`;
      throw storageFailed({ action: "use", path: this.#file, reason });
    }
  }

  /**
   * Creates the tables and the initial state in a single transaction. Otherwise a crash could leave
   * the tables without a state row, which the next `load` would report as corruption.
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
   * Checks SQLite's page structure, which our own checksums don't cover. If corruption marked a
   * live page as free, its entries would look fine now but be overwritten by a later write.
   */
  #checkPages(): void {
    const verdict = this.#pragma("integrity_check(1)");
    if (verdict !== "ok") throw this.corrupt("a successful integrity check", String(verdict));
    const autoVacuum = this.#pragma("auto_vacuum");
    if (autoVacuum !== 0) throw this.corrupt("auto_vacuum 0", `auto_vacuum ${String(autoVacuum)}`);
  }
}

/**
 * Creates the database file ourselves so that only the current user can read it, since SQLite would
 * make it world-readable. The write-ahead log inherits these permissions.
 */
function makePrivateFile(file: string): void {
  try {
    // Use "wx" so that we never open an existing file. Closing it would release any lock held by
    // another store in this process.
    closeSync(openSync(file, "wx", 0o600));
  } catch {
    // Either the file already exists, or SQLite will hit the same error and report it.
  }
}

/** Creates the directory and fsyncs its parent so that it survives a power failure. */
function makeDirectory(directory: string): void {
  const parent = dirname(directory);
  // Recurse by hand, because a recursive `mkdir` in Node.js reports EROFS, EDQUOT and EIO as
  // ENOENT.
  if (parent !== directory && !existsSync(parent)) makeDirectory(parent);
  try {
    mkdirSync(directory, 0o700);
  } catch (error) {
    if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() !== true) throw error;
  }
  // Fsync the parent even if the directory already existed, since the process that created it may
  // have crashed before doing so.
  try {
    withFile(parent, fsyncSync);
  } catch (error) {
    // Skip a parent directory that we can't read or that's on a file system without fsync.
    if (!["EACCES", "EINVAL", "EROFS", "ERR_ACCESS_DENIED"].includes(codeOf(error) ?? "")) {
      throw error;
    }
  }
}

/**
 * Throws if the write-ahead log is corrupt or its database file is missing.
 *
 * This must run before SQLite opens the database. SQLite would truncate a corrupt WAL at the first
 * bad frame and delete an orphaned one, silently losing acknowledged writes either way.
 */
function checkWal(kind: DatabaseKind, file: string): void {
  const wal = `${file}-wal`;
  const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeOf(file) === 0 && sizeOf(wal) > 0) {
    throw kind.corrupted({
      file,
      expected: "a database",
      found: "only a write-ahead log",
    });
  }
  if (findWalCorruption(wal) === undefined) return;
  // What looks like corruption may just be another process writing to the WAL. If so, this probe
  // will throw SQLite's "database is locked" error. It's read-only, so it won't modify the files.
  const probe = new DatabaseSync(file, { readOnly: true });
  try {
    probe.prepare("PRAGMA schema_version").get();
  } finally {
    probe.close();
  }
  // The other process could have exited just before the probe, so scan again to confirm the
  // corruption.
  const corruption = findWalCorruption(wal);
  if (corruption !== undefined) throw kind.corrupted({ file: wal, ...corruption });
}
