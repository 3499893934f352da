// Makes the nodes in a cluster run their schema migrations one at a time.
//
// A migration tool checks which migrations have been applied and then runs the rest. Nodes that
// start together would all find the same pending migrations, and would either fail with "table
// already exists" or modify the data twice. We can't tell from the SQL that a migration is
// starting, but every tool begins by inspecting the schema. So each process takes a lock before its
// first schema-related statement, and holds it until it appears to have finished.

import { codeOf, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { Lock, Locks } from "@quorate/locks";
import { rejection } from "../failures.ts";
import { concernsSchema } from "../sql-text.ts";

const LOCK_NAME = "better-sqlite3/migration";
/** The lock is released once no statements have run for this long. */
const QUIET_MS = 2000;
/**
 * A busy process never goes idle, so the lock is also released once the schema hasn't changed for
 * this long.
 */
const WITHOUT_CHANGE_MS = 10_000;
const POLL_MS = 100;

type Parts = {
  readonly locks: Locks;
  readonly isInTransaction: () => boolean;
  /**
   * The time since the last read on the application thread, or 0 if one is running. The node
   * doesn't otherwise see those reads.
   */
  readonly msSinceLocalRead: () => number;
  /** Returns a value that changes whenever a schema change commits. */
  readonly schemaVersion: () => Promise<unknown>;
  /** How long to wait for the lock before giving up. */
  readonly timeoutMs: number;
};

export class MigrationLock {
  /** Stays true after the lock is released, because each link only takes the lock once. */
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

  /**
   * Takes the lock if these are the link's first schema-related statements, waiting for any other
   * node to finish migrating.
   */
  async acquireFor(statements: readonly string[]): Promise<void> {
    if (this.wasAcquired || !statements.some(concernsSchema)) return;
    this.#lock = await this.#acquire();
    this.wasAcquired = true;
    this.#schemaVersion = await this.#parts.schemaVersion();
    this.#changedAtMs = performance.now();
    this.#lastStatementAtMs = this.#changedAtMs;
    this.#releaseWhenQuiet();
  }

  /** Calls `run` to execute statements, making sure that the lock isn't released while they run. */
  async during<Value>(run: () => Promise<Value>): Promise<Value> {
    if (this.#lock === undefined) return run();
    clearTimeout(this.#timer);
    try {
      return await run();
    } finally {
      // Compare schema versions rather than looking at the SQL, because some applications run
      // CREATE TABLE IF NOT EXISTS on every request.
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
    // If a transaction has been idle for this long, the leader has already rolled it back.
    const isAbandoned = performance.now() - this.#lastStatementAtMs > WITHOUT_CHANGE_MS;
    if (this.#parts.isInTransaction() && !isAbandoned) this.#releaseWhenQuiet();
    else void this.release();
  }

  /**
   * Polls for the lock, because `locks.acquire` would keep waiting if the cluster were unavailable.
   */
  async #acquire(): Promise<Lock | undefined> {
    const { locks, timeoutMs } = this.#parts;
    const deadlineMs = performance.now() + timeoutMs;
    try {
      while (performance.now() < deadlineMs) {
        const lock = await locks.tryAcquire(LOCK_NAME);
        if (lock !== undefined) return lock;
        await new Promise((resolve) => setTimeout(resolve, POLL_MS));
      }
      const hint = `another node is still changing the schema after ${timeoutMs} ms; try again later`;
      throw rejection("SQLITE_BUSY", "database is locked", hint);
    } catch (error) {
      // The leader calls `openDatabase` directly and hasn't enabled locks, so carry on without one.
      if (codeOf(error) === "QUORATE_NOT_DEFINED") return undefined;
      // Whatever happened to the lock request, the application's statement hasn't run yet.
      throw error instanceof QuorateError ? copyError(error, { outcome: "none" }) : error;
    }
  }
}
