// Runs SQL that an operator enters in the dashboard, using a read process from killable/. The code
// that runs inside that process is in select.ts.
//
// Each query gets a fresh process. This keeps the dashboard working when slow reads have tied up
// the pool, and means that the time and memory limits apply to that query alone.

import { codeOf, QuorateError, systemClock } from "@quorate/contracts";
import type { Inspection } from "@quorate/state";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { ReadProcess } from "../killable/read-process.ts";

const MAX_ATTEMPTS = 3;
/**
 * A wall-clock limit. The watchdog only counts CPU time, so it wouldn't catch a process that's
 * blocked.
 */
const TIMEOUT_MS = 20_000;

export class Inspector {
  readonly #engine: SqlEngine;
  #running: Promise<Inspection> | undefined;

  constructor(engine: SqlEngine) {
    this.#engine = engine;
  }

  /**
   * Runs a dashboard query. Rejects with `QUORATE_BUSY`, `QUORATE_SQL_REJECTED` or a SQLite error.
   */
  async inspect(sql: string, signal: AbortSignal): Promise<Inspection> {
    if (this.#running) throw busy("another dashboard query is already running on this node");
    this.#running = this.#inspect(sql, signal);
    try {
      return await this.#running;
    } finally {
      this.#running = undefined;
    }
  }

  /** Resolves once the current query's process, if any, has exited. */
  async untilIdle(): Promise<void> {
    await this.#running?.catch(() => {});
  }

  async #inspect(sql: string, signal: AbortSignal): Promise<Inspection> {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
      try {
        return await this.#attempt(sql, signal);
      } catch (error) {
        if (codeOf(error) !== "QUORATE_TRANSACTION_LOST") throw error;
      }
    }
    throw busy(`a checkpoint interrupted the query on all ${MAX_ATTEMPTS} attempts`);
  }

  async #attempt(sql: string, signal: AbortSignal): Promise<Inspection> {
    if (this.#engine.isSuspended) throw busy("this node is repairing corrupted database pages");
    const pin = this.#engine.pin();
    using _ = { [Symbol.dispose]: pin.release };
    const process = new ReadProcess(pin.files.name.directory, undefined);
    const deadlineMs = systemClock.now() + TIMEOUT_MS;
    const timeoutError = () => busy(`the query process didn't finish within ${TIMEOUT_MS} ms`);
    try {
      return await process.run({ type: "inspect", sql }, pin, { deadlineMs, timeoutError, signal });
    } finally {
      process.kill();
      await process.ended;
    }
  }
}

function busy(message: string): QuorateError {
  return new QuorateError({ code: "QUORATE_BUSY", message, hint: "retry the query in a moment" });
}
