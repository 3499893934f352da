// Makes the nodes in a cluster run their schema migrations one at a time.
//
// A migration tool checks which migrations have been applied and then runs the rest. Nodes that
// start together would all find the same pending migrations, and would either fail with "table
// already exists" or modify the data twice. We can't tell from the SQL that a migration is
// starting, but every tool begins by inspecting the schema. So each process takes a lock before its
// first schema-related statement, and holds it until it appears to have finished.

import { codeOf } from "@quorate/contracts";
import { copyError, isAnyQuorateError, isTemporary } from "@quorate/contracts/internal";
import type { Lock, Locks } from "@quorate/locks";
import { rejection } from "../failures.ts";
import { concernsSchema } from "../sql-text.ts";
import { BackfillDetector, QUIET_MS } from "./backfill.ts";
import { KeptLock } from "./kept-lock.ts";

const LOCK_NAME = "better-sqlite3/migration";
/**
 * A process holds this lock while it waits for the migration lock, so that the current holder knows
 * that someone is waiting.
 */
const WAITING_LOCK_NAME = "better-sqlite3/migration-waiting";
/**
 * A busy process never goes idle, so the lock is also released after this long without a schema
 * change or a write that could be a backfill.
 */
const WITHOUT_CHANGE_MS = 10_000;
/** A busy worker looks like an endless backfill, so a backfill gets this share of `timeoutMs`. */
const BACKFILL_SHARE = 0.8;
const POLL_MS = 100;

const WAITING_NOTICE =
  "quorate: waiting for another process that may still be migrating, because it keeps changing " +
  "the database. If it's a busy worker, this can take a few minutes";
const GIVING_UP_NOTICE =
  "quorate: letting other processes migrate, although this one is still writing. If it's running " +
  "a backfill, they may repeat it, so use a transaction or raise `statementHangMs`";

type Parts = {
  readonly locks: Locks;
  readonly isInTransaction: () => boolean;
  readonly holdsWriteLock: () => boolean;
  /** Waits for the write lock and releases it again, which rolls back an idle transaction. */
  readonly waitForWriteLock: () => Promise<unknown>;
  /**
   * Returns true if it's still worth waiting for a cluster that hasn't responded for `silentMs`,
   * for example because its leader is running a long statement.
   */
  readonly mayStillRespond: (silentMs: number) => boolean;
  /**
   * The time since the last read on the application thread, or 0 if one is running. The node
   * doesn't otherwise see those reads.
   */
  readonly msSinceLocalRead: () => number;
  /** Returns a value that changes whenever a schema change commits. */
  readonly schemaVersion: () => Promise<unknown>;
  /** How long to wait for one holder of the lock before giving up. */
  readonly timeoutMs: number;
  readonly print?: (notice: string) => void;
};

export class MigrationLock {
  /** Stays true after the lock is released, because each link only takes the lock once. */
  wasAcquired = false;
  readonly backfill: BackfillDetector = new BackfillDetector();
  readonly #parts: Parts;
  /** Unlike the times below, this is on the real clock, because that's what the others wait by. */
  #backfillEndsAtMs = 0;
  #schemaVersion: unknown;
  #lock: KeptLock | undefined;
  /**
   * The elapsed time in milliseconds, which we measure by counting timer ticks. A real clock would
   * keep running while the process is paused, so the migration would appear to have been idle for
   * the whole pause.
   */
  #nowMs = 0;
  #changedAtMs = 0;
  #lastStatementAtMs = 0;
  #statementCount = 0;
  /** When to check whether this process has finished migrating. */
  #checkAtMs = Infinity;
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
    const lock = await this.#acquire();
    this.#lock = lock && new KeptLock(this.#parts.locks, lock);
    this.wasAcquired = true;
    this.#backfillEndsAtMs = performance.now() + BACKFILL_SHARE * this.#parts.timeoutMs;
    this.backfill.onMigrating();
    this.#schemaVersion = await this.#parts.schemaVersion();
    if (this.#lock !== undefined) this.#timer = setInterval(() => this.#tick(), POLL_MS).unref();
    this.#releaseWhenQuiet();
  }

  /**
   * Rejects if this connection has lost the migration lock, because another node may then have
   * changed the schema since this connection read it. Only the first call after the loss rejects.
   */
  async checkTurn(): Promise<void> {
    if ((await this.#lock?.wasLost()) !== true) return;
    await this.release();
    const hint =
      "this process was paused in the middle of a migration, so another node may have changed " +
      "the schema. Restart the process to check for pending migrations again";
    throw rejection("SQLITE_BUSY", "database is locked", hint);
  }

  /** Calls `run` to execute statements, making sure that the lock isn't released while they run. */
  async during<Value>(run: () => Promise<Value>, script: readonly string[] = []): Promise<Value> {
    if (this.#lock === undefined) return run();
    this.#checkAtMs = Infinity;
    this.#statementCount += 1;
    const startMs = this.#nowMs;
    try {
      return await run();
    } finally {
      // Compare schema versions rather than looking at the SQL, because some applications run
      // CREATE TABLE IF NOT EXISTS on every request.
      const schemaVersion = await this.#parts.schemaVersion();
      const nowMs = this.#nowMs;
      this.#lastStatementAtMs = nowMs;
      // Count at most `QUIET_MS` of each statement's running time. Otherwise a migration that
      // rewrites a large table would lose the lock before it could record that it had finished.
      this.#changedAtMs += Math.max(0, nowMs - startMs - QUIET_MS);
      const hasNewSchema = schemaVersion !== this.#schemaVersion;
      this.#schemaVersion = schemaVersion;
      if (hasNewSchema) this.backfill.onMigrating();
      const writes = script.filter((sql) => this.backfill.onStatement(sql, { startMs, nowMs }));
      const mayExtend = performance.now() + WITHOUT_CHANGE_MS < this.#backfillEndsAtMs;
      if (hasNewSchema || (writes.length > 0 && mayExtend)) this.#changedAtMs = nowMs;
      if (nowMs - this.#changedAtMs >= WITHOUT_CHANGE_MS) this.#releaseUnlessInTransaction();
      else this.#releaseWhenQuiet();
    }
  }

  async release(): Promise<void> {
    const lock = this.#lock;
    this.#lock = undefined;
    clearInterval(this.#timer);
    await lock?.release();
  }

  #releaseWhenQuiet(): void {
    this.#checkAtMs = this.#nowMs + QUIET_MS;
  }

  #tick(): void {
    this.#nowMs += POLL_MS;
    const afterReadMs = this.#nowMs + QUIET_MS - this.#parts.msSinceLocalRead();
    this.#checkAtMs = Math.max(this.#checkAtMs, afterReadMs);
    if (this.#nowMs < this.#checkAtMs) return;
    this.#checkAtMs = Infinity;
    this.#releaseUnlessInTransaction();
  }

  #releaseUnlessInTransaction(): void {
    const { isInTransaction, holdsWriteLock } = this.#parts;
    const isIdle = this.#nowMs - this.#lastStatementAtMs > WITHOUT_CHANGE_MS;
    const isStillWriting = this.#nowMs < this.backfill.continuesUntilMs;
    if (isStillWriting && !isInTransaction()) this.#parts.print?.(GIVING_UP_NOTICE);
    if (!isInTransaction()) void this.release();
    else if (!isIdle) this.#releaseWhenQuiet();
    else if (holdsWriteLock()) void this.#giveWayIfWanted();
    else void this.release();
  }

  /**
   * Lets an idle write transaction keep the migration lock until another process asks for it. The
   * transaction must end before we release the lock, or it could commit after the other process has
   * inspected the schema.
   */
  async #giveWayIfWanted(): Promise<void> {
    const { locks, waitForWriteLock } = this.#parts;
    const statementCount = this.#statementCount;
    let hasEnded = false;
    try {
      const isWanted = (await locks.inspect(WAITING_LOCK_NAME)) !== undefined;
      if (isWanted) await waitForWriteLock();
      hasEnded = isWanted;
    } catch {
      // The cluster is unavailable, so try again later.
    }
    // If the application has carried on in the meantime, `during` schedules the next check.
    if (statementCount !== this.#statementCount || this.#lock === undefined) return;
    if (hasEnded) await this.release();
    else this.#releaseWhenQuiet();
  }

  async #acquire(): Promise<Lock | undefined> {
    try {
      return await this.#poll();
    } catch (error) {
      // The leader calls `openDatabase` directly and hasn't enabled locks, so carry on without one.
      if (codeOf(error) === "QUORATE_NOT_DEFINED") return undefined;
      // Whatever happened to the lock request, the application's statement hasn't run yet.
      throw isAnyQuorateError(error) ? copyError(error, { outcome: "none" }) : error;
    }
  }

  /**
   * Polls for the lock, because `locks.acquire` would keep waiting if the cluster were unavailable.
   * `KeptLock` also relies on this.
   */
  async #poll(): Promise<Lock> {
    const { locks, mayStillRespond, timeoutMs } = this.#parts;
    let holder: { token?: number | undefined; sinceMs: number } = { sinceMs: performance.now() };
    let hasExplained = false;
    const waiting = new AbortController();
    let announcing: Promise<void> | undefined;
    let respondedAtMs = performance.now();
    try {
      while (performance.now() < holder.sinceMs + timeoutMs) {
        try {
          const lock = await locks.tryAcquire(LOCK_NAME);
          if (lock !== undefined) return lock;
          respondedAtMs = performance.now();
          announcing ??= announceWaiting(locks, waiting.signal);
          // Several processes may be ahead of this one, so time each of their turns separately.
          const { token } = (await locks.inspect(LOCK_NAME)) ?? holder;
          if (token !== holder.token) holder = { token, sinceMs: respondedAtMs };
          const isLong = respondedAtMs - holder.sinceMs > WITHOUT_CHANGE_MS + QUIET_MS;
          if (isLong && !hasExplained) this.#parts.print?.(WAITING_NOTICE);
          hasExplained ||= isLong;
        } catch (error) {
          const silentMs = performance.now() - respondedAtMs;
          if (!isTemporary(error) || !mayStillRespond(silentMs)) throw error;
        }
        await new Promise((resolve) => setTimeout(resolve, POLL_MS));
      }
    } finally {
      waiting.abort();
    }
    const hint = `another node is still changing the schema after ${timeoutMs} ms; try again later`;
    throw rejection("SQLITE_BUSY", "database is locked", hint);
  }
}

/** Holds the waiting lock, or queues for it, until `signal` is aborted. */
async function announceWaiting(locks: Locks, signal: AbortSignal): Promise<void> {
  try {
    for await (const _ of locks.lead(WAITING_LOCK_NAME, { signal }));
  } catch {
    // The node has stopped, which the next poll will report.
  }
}
