// Lets the nodes of a cluster migrate one after the other.
//
// A migrator first reads which migrations have run, and then runs the others. Nodes that start
// together would all find the same ones. They would fail with "table already exists", or would
// change the data twice. No statement announces a migration, but every migrator begins with a look
// at the schema. So a process takes a lock before its first such statement, and keeps that lock
// until it has evidently finished.

import { codeOf, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { Lock, Locks } from "@quorate/locks";
import { rejection } from "../failures.ts";
import { concernsSchema } from "../sql-text.ts";

const LOCK_NAME = "better-sqlite3/migration";
/** The lock is released after this time without a statement. */
const QUIET_MS = 2000;
/** A busy process is never quiet, so it releases after this time without a change of the schema. */
const WITHOUT_CHANGE_MS = 10_000;
const POLL_MS = 100;

type Parts = {
  readonly locks: Locks;
  readonly isInTransaction: () => boolean;
  /** The node does not see the reads in the program's thread. 0 while one is running. */
  readonly msSinceLocalRead: () => number;
  /** Returns a value that changes with the committed schema. */
  readonly schemaVersion: () => Promise<unknown>;
  /** The longest wait for the lock. */
  readonly timeoutMs: number;
};

export class MigrationLock {
  /** Stays true after the release: each link takes the lock only once. */
  wasAcquired = false;
  readonly #parts: Parts;
  #schemaVersion: unknown;
  #lock: Lock | undefined;
  #changedAtMs = 0;
  #lastStatementAtMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Waits while another node migrates, if these are the first statements about the schema. */
  async acquireFor(statements: readonly string[]): Promise<void> {
    if (this.wasAcquired || !statements.some(concernsSchema)) return;
    this.#lock = await this.#acquire();
    this.wasAcquired = true;
    this.#schemaVersion = await this.#parts.schemaVersion();
    this.#changedAtMs = performance.now();
    this.#lastStatementAtMs = this.#changedAtMs;
    this.#releaseWhenQuiet();
  }

  /** Calls `run`, which runs the statements. The lock is not released meanwhile. */
  async during<Value>(run: () => Promise<Value>): Promise<Value> {
    if (this.#lock === undefined) return run();
    clearTimeout(this.#timer);
    try {
      return await run();
    } finally {
      // The SQL does not show a change: CREATE TABLE IF NOT EXISTS may run for every request.
      const schemaVersion = await this.#parts.schemaVersion();
      const nowMs = performance.now();
      this.#lastStatementAtMs = nowMs;
      if (schemaVersion !== this.#schemaVersion) this.#changedAtMs = nowMs;
      this.#schemaVersion = schemaVersion;
      if (nowMs - this.#changedAtMs >= WITHOUT_CHANGE_MS) this.#releaseUnlessInTransaction();
      else this.#releaseWhenQuiet();
    }
  }

  async release(): Promise<void> {
    const lock = this.#lock;
    this.#lock = undefined;
    await lock?.release();
  }

  #releaseWhenQuiet(waitMs = QUIET_MS): void {
    this.#timer = setTimeout(() => this.#releaseIfQuiet(), waitMs).unref();
  }

  #releaseIfQuiet(): void {
    const remainingMs = QUIET_MS - this.#parts.msSinceLocalRead();
    if (remainingMs > 0) this.#releaseWhenQuiet(remainingMs);
    else this.#releaseUnlessInTransaction();
  }

  #releaseUnlessInTransaction(): void {
    // The leader has rolled back a transaction that is still open at this time.
    const isAbandoned = performance.now() - this.#lastStatementAtMs > WITHOUT_CHANGE_MS;
    if (this.#parts.isInTransaction() && !isAbandoned) this.#releaseWhenQuiet();
    else void this.release();
  }

  /** Polls, because `locks.acquire` would not fail if the cluster does not respond. */
  async #acquire(): Promise<Lock | undefined> {
    const { locks, timeoutMs } = this.#parts;
    const deadlineMs = performance.now() + timeoutMs;
    try {
      while (performance.now() < deadlineMs) {
        const lock = await locks.tryAcquire(LOCK_NAME);
        if (lock !== undefined) return lock;
        await new Promise((resolve) => setTimeout(resolve, POLL_MS));
      }
      const hint = `another node has been changing the schema for ${timeoutMs} ms: try again`;
      throw rejection("SQLITE_BUSY", "database is locked", hint);
    } catch (error) {
      // The leader is a program that calls `openDatabase` itself, without locks.
      if (codeOf(error) === "QUORATE_NOT_DEFINED") return undefined;
      // The statement has not begun.
      throw error instanceof QuorateError ? copyError(error, { outcome: "none" }) : error;
    }
  }
}
