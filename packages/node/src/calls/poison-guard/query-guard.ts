// Limits the harm of a slow query of tables.
//
// A client that gets no response sends its query or watch to the next node. An endless query
// would so block all nodes. The client therefore marks those attempts as retries, and they run
// under the time limit of retried commands.

import { type Clock, type Incident, QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import type { GuardOptions } from "./poison-guard.ts";
import { TIME_LIMIT_MS, type TimeLimit, vmTimeLimit } from "./time-limit.ts";
import { blockIncident, READ_LIMIT_MS } from "../../worker/block.ts";
import type { LongWork } from "../../worker/long-work.ts";

type GuardParts = GuardOptions & {
  readonly clock: Clock;
  readonly longWork: LongWork;
  readonly onIncident?: (incident: Incident) => void;
};

export class QueryGuard {
  readonly #parts: GuardParts;
  readonly #timeLimit: TimeLimit;
  /** The retries that have ended in time. The limit is too costly for every run of a watch. */
  readonly #proven = new WeakSet<Call>();

  constructor(parts: GuardParts) {
    this.#parts = parts;
    this.#timeLimit = parts.timeLimit ?? vmTimeLimit();
  }

  /** Returns the result of `read`. Throws its error, or `QUORATE_POISON_COMMAND`. */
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
      // A worker has already warned during the query.
      if (durationMs >= READ_LIMIT_MS && !longWork.isShared) this.#report(call, durationMs);
    }
  }

  #runLimited(call: Call, read: () => unknown): unknown {
    const ended = this.#timeLimit(() => ({ result: read() }), "query");
    if (ended !== undefined) {
      this.#proven.add(call);
      return ended.result;
    }
    this.#report(call, TIME_LIMIT_MS);
    throw new QuorateError({
      code: "QUORATE_POISON_COMMAND",
      message:
        `the query ${call.path} was retried after a node did not respond, ` +
        `and did not end within ${TIME_LIMIT_MS} ms`,
      hint: "look for an endless loop in the query, or read fewer records",
    });
  }

  #report({ path }: Call, durationMs: number): void {
    const work = { kind: "read", name: path } as const;
    this.#parts.onIncident?.(blockIncident("this node", { work, durationMs, isHang: false }));
  }
}
