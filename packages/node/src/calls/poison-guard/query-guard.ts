// Limits the damage that a slow table query can do.
//
// A client that doesn't get a response resends its query or watch to another node, so a query that
// never finishes would eventually hang every node. To prevent this, the client marks those attempts
// as retries, and they run under the same time limit as retried commands.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import type { GuardOptions } from "./poison-guard.ts";
import { MAX_TIMEOUTS, TIME_LIMIT_MS, type TimeLimit, vmTimeLimit } from "./time-limit.ts";
import { blockIncident, READ_LIMIT_MS } from "../../blocking/block.ts";
import type { LongWork } from "../../blocking/long-work.ts";

type GuardParts = GuardOptions & {
  readonly clock: Clock;
  readonly longWork: LongWork;
};

export class QueryGuard {
  readonly #parts: GuardParts;
  readonly #timeLimit: TimeLimit;
  /**
   * Retries that have already finished within the time limit once. They're exempt from then on,
   * because enforcing the limit every time a watch reruns would be too expensive.
   */
  readonly #proven = new WeakSet<Call>();

  constructor(parts: GuardParts) {
    this.#parts = parts;
    this.#timeLimit = parts.timeLimit ?? vmTimeLimit();
  }

  /**
   * Calls `read` and returns its result, or rethrows its error. A retried query runs under the time
   * limit, and this method throws `QUORATE_POISON_COMMAND` if the query exceeds that limit twice.
   */
  run(call: Call, read: () => unknown): unknown {
    const { clock, longWork } = this.#parts;
    const isSuspect = call.isRetry === true && !this.#proven.has(call);
    const startMs = clock.now();
    longWork.begin({ kind: "read" });
    longWork.setName(call.path);
    try {
      return isSuspect ? this.#runLimited(call, read) : read();
    } finally {
      longWork.end();
      const durationMs = clock.now() - startMs;
      // If there's a worker thread, it has already logged a warning while the query was running.
      if (durationMs >= READ_LIMIT_MS && !longWork.isShared) this.#report(call, durationMs);
    }
  }

  #runLimited(call: Call, read: () => unknown): unknown {
    for (let timeouts = 0; timeouts < MAX_TIMEOUTS; timeouts += 1) {
      const ended = this.#timeLimit(() => ({ result: read() }), "query");
      if (ended === undefined) continue;
      this.#proven.add(call);
      return ended.result;
    }
    throw new QuorateError({
      code: "QUORATE_POISON_COMMAND",
      message:
        `query "${call.path}" was rejected because it exceeded the ${TIME_LIMIT_MS} ms time ` +
        "limit twice while being retried",
      hint: "check the query for an infinite loop, or make it read fewer records",
    });
  }

  #report({ path }: Call, durationMs: number): void {
    const work = { kind: "read", name: path } as const;
    this.#parts.onIncident?.(blockIncident(undefined, { work, durationMs, isHang: false }));
  }
}
