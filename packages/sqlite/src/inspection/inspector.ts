// Runs an operator's SQL from the cluster page, in a read process of killable/. select.ts is the
// part that runs in that process.
//
// Each query gets a new process. So it works while slow reads occupy the pool, and its limits of
// time and memory measure only that query.

import { codeOf, QuorateError, systemClock } from "@quorate/contracts";
import type { Inspection } from "@quorate/state";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { ReadProcess } from "../killable/read-process.ts";

const MAX_ATTEMPTS = 3;
/** The watchdog counts the time of the processor. This limit ends a process that waits. */
const TIMEOUT_MS = 20_000;

export class Inspector {
  readonly #engine: SqlEngine;
  #running: Promise<Inspection> | undefined;

  constructor(engine: SqlEngine) {
    this.#engine = engine;
  }

  /** Rejects with `QUORATE_BUSY`, `QUORATE_SQL_REJECTED` or an error of SQLite. */
  async inspect(sql: string, signal: AbortSignal): Promise<Inspection> {
    if (this.#running) throw busy("another query of the cluster page is running on this node");
    this.#running = this.#inspect(sql, signal);
    try {
      return await this.#running;
    } finally {
      this.#running = undefined;
    }
  }

  /** Resolves when no process of a query is left. */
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
    throw busy(`a checkpoint has changed the database in each of ${MAX_ATTEMPTS} attempts`);
  }

  async #attempt(sql: string, signal: AbortSignal): Promise<Inspection> {
    if (this.#engine.isSuspended) throw busy("this node repairs corrupted pages of its database");
    const pin = this.#engine.pin();
    using _ = { [Symbol.dispose]: pin.release };
    const process = new ReadProcess(pin.files.name.directory, undefined);
    const deadlineMs = systemClock.now() + TIMEOUT_MS;
    const timeoutError = () => busy(`the process of the query has not ended in ${TIMEOUT_MS} ms`);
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
