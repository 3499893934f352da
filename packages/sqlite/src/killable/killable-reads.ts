// Runs a read where it blocks no application, and where it can be ended. Start reading here.
//
// `node:sqlite` cannot interrupt a statement, not even in a worker thread. Only a process can be
// killed. The node pins its committed version, and the process reads that version from the files.
//
//   in the node                                in the process
//   pool.ts             which process runs     main.ts           runs the statements
//   read-process.ts     one job, its limits    private-view.ts   opens the pinned version
//   child.ts            start and kill         watchdog.ts       ends an orphan
//   recorded-setup.ts   the option `setup`     setup-replay.ts   repeats that option
//
// protocol.ts and channel.ts have the messages between them.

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
  /** The version of a transaction. Default: the committed version. */
  readonly pin?: Pin;
  /** Runs the read in this thread, if no process can run it. */
  readonly readHere: () => Result[] | Promise<Result[]>;
};

export type KillableView = Omit<ReadView, "read"> & {
  readonly read: (statements: readonly Statement[]) => Result[] | Promise<Result[]>;
};

/** A full disk would otherwise cause an incident for each read. */
const REPORT_EVERY_MS = 3_600_000;

export class KillableReads {
  readonly #parts: Parts;
  #nextReportMs = -Infinity;

  /** The processes end with the node. */
  constructor(parts: Parts) {
    const { node, pool } = parts;
    this.#parts = parts;
    const close = () => pool.close(this.#stopped());
    node.signal.addEventListener("abort", () => void close());
    node.afterClose(close);
    pool.removeLeftovers();
  }

  /** Rejects like a read in this thread, or with `QUORATE_READ_TIMEOUT` or `QUORATE_BUSY`. */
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

  /** Like `openView` of the engine. Any process can run a statement, so a pause occupies none. */
  openView(bounds: CallOptions): KillableView {
    const { engine } = this.#parts;
    const view = engine.openView();
    const pin = engine.pin();
    return {
      version: view.version,
      read: (statements) => {
        const readHere = () => view.read(statements);
        // Savepoints change the state of their connection, and always end at once.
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

  /** Resolves with undefined if the files have changed under the read. */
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
