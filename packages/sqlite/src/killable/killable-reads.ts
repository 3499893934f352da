// Runs reads in a child process, where they can be interrupted and don't block the application.
// This is the best place to start reading.
//
// `node:sqlite` can't interrupt a statement, even on a worker thread, so the only way to stop one
// is to kill its process. The node pins its committed version, and the child reads that version
// directly from the database files.
//
//   In the node                                 In the child
//   pool.ts             assigns processes       main.ts           runs the statements
//   read-process.ts     runs one limited job    private-view.ts   opens the pinned version
//   child.ts            spawns and kills        watchdog.ts       exits if orphaned
//   recorded-setup.ts   records `setup`         setup-replay.ts   replays `setup`
//
// The messages between the two are defined in protocol.ts and channel.ts.

import { fullCodeOf, isQuorateError, systemClock } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { stopped } from "@quorate/raft/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { Pin, ReadView } from "../engine/read-views.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Repair } from "../repair/repair.ts";
import { categoryOf } from "../sql/categories.ts";
import type { Result, Statement } from "../sql/statement.ts";
import { timedOut } from "./errors.ts";
import type { ReadPool } from "./pool.ts";
import type { Limits, ReadProcess } from "./read-process.ts";

type Parts = {
  readonly node: DatabaseNode;
  readonly engine: SqlEngine;
  readonly repair: Repair;
  readonly pool: ReadPool;
};

type Read = {
  readonly statements: readonly Statement[];
  readonly bounds: CallOptions;
  /** The version to read when inside a transaction. Defaults to the latest committed version. */
  readonly pin?: Pin;
  /** Runs the read on the current thread, as a fallback for when a child process can't run it. */
  readonly readHere: () => Result[] | Promise<Result[]>;
};

export type KillableView = Omit<ReadView, "read"> & {
  readonly read: (statements: readonly Statement[]) => Result[] | Promise<Result[]>;
};

/** Rate-limits incidents, because a full disk would otherwise trigger one for every read. */
const REPORT_EVERY_MS = 3_600_000;

export class KillableReads {
  readonly #parts: Parts;
  #nextReportMs = -Infinity;

  /** The child processes are killed when the node stops. */
  constructor(parts: Parts) {
    const { node, pool } = parts;
    this.#parts = parts;
    const close = () => pool.close(this.#stopped());
    node.signal.addEventListener("abort", () => void close());
    node.afterClose(close);
    pool.removeLeftovers();
  }

  /**
   * Runs a read in a child process. Rejects with the same errors as an in-process read, as well as
   * `QUORATE_READ_TIMEOUT` and `QUORATE_BUSY`.
   */
  async read(read: Read): Promise<Result[]> {
    const { node } = this.#parts;
    try {
      return await this.#readInProcess(read);
    } catch (error) {
      if (node.signal.aborted) throw this.#stopped();
      const hasNoProcess = fullCodeOf(error) === "QUORATE_WORKER_FAILED/notStarted";
      if (!hasNoProcess || !isQuorateError(error)) throw error;
      if (systemClock.now() >= this.#nextReportMs) {
        this.#nextReportMs = systemClock.now() + REPORT_EVERY_MS;
        node.reportIncident(conditionOf(error));
      }
    }
    return read.readHere();
  }

  /**
   * Like the engine's `openView`. Each statement can run in any child process, so an idle
   * transaction doesn't tie one up.
   */
  openView(bounds: CallOptions): KillableView {
    const { engine } = this.#parts;
    const view = engine.openView();
    const pin = engine.pin();
    return {
      version: view.version,
      read: (statements) => {
        const readHere = () => view.read(statements);
        // Run savepoint statements locally, because they change connection state and always finish
        // immediately.
        if (statements.every(({ sql }) => categoryOf(sql) === "transaction")) return readHere();
        return this.read({ statements, bounds, pin, readHere });
      },
      close() {
        view.close();
        pin.release();
      },
    };
  }

  async #readInProcess({ statements, bounds, pin }: Read): Promise<Result[]> {
    const { engine, repair, pool } = this.#parts;
    const { timeoutMs = Infinity, signal } = bounds;
    let remainingMs = timeoutMs;
    for (let restarts = 0; ; restarts += 1) {
      const process = await pool.take({ ...bounds, timeoutMs: remainingMs });
      using _ = { [Symbol.dispose]: () => void pool.giveBack(process) };
      const deadlineMs = systemClock.now() + remainingMs;
      const limits = { deadlineMs, signal, timeoutError: () => timedOut(timeoutMs, restarts) };
      if (pin !== undefined) {
        engine.noticeOutsideWrites();
        return await process.run({ type: "read", statements }, pin, limits);
      }
      const attempt = () => this.#readCommitted(process, statements, limits);
      const results = await repair.whenIntact(attempt, bounds);
      if (results !== undefined) return results;
      remainingMs = deadlineMs - systemClock.now();
      if (remainingMs <= 0) throw limits.timeoutError();
    }
  }

  /**
   * Reads the latest committed version. Resolves with undefined if the files changed during the
   * read.
   */
  async #readCommitted(
    process: ReadProcess,
    statements: readonly Statement[],
    limits: Limits,
  ): Promise<Result[] | undefined> {
    const pin = this.#parts.engine.pin();
    try {
      return await process.run({ type: "read", statements }, pin, limits);
    } catch (error) {
      if (pin.lost.aborted && error === pin.lost.reason) return undefined;
      throw error;
    } finally {
      pin.release();
    }
  }

  #stopped(): Error {
    const { node } = this.#parts;
    return stopped(node.id, "none", node.signal.reason);
  }
}
