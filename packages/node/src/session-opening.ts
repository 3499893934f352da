// Opens one session for all calls that wait for it. The attempts belong to no caller: otherwise a
// call with a short timeout would wait for the attempt of a caller without one.

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import type { CallerSession } from "@quorate/state";
import type { CallOptions } from "./api.ts";
import { aborted } from "./errors.ts";
import type { LeaderChanges } from "./leader-changes.ts";
import { repeat, Waiting } from "./waiting.ts";

type OpeningParts = {
  readonly clock: Clock;
  readonly leaderChanges: LeaderChanges;
  /** Aborted when the node has stopped. */
  readonly ending: AbortSignal;
  /** Makes one attempt. */
  readonly open: (options: CallOptions) => Promise<CallerSession>;
};

/** The calls of one member that wait for its session. */
export class SessionOpening {
  readonly #parts: OpeningParts;
  readonly #callers = new Set<Waiting<CallerSession>>();
  #isRunning = false;
  /** The error of the latest attempt, which a caller receives at its deadline. */
  #lastError: unknown;

  constructor(parts: OpeningParts) {
    this.#parts = parts;
  }

  /** Resolves with a new session. Ends by the timeout and the signal of this caller. */
  async wait(options: CallOptions): Promise<CallerSession> {
    if (options.signal?.aborted === true) {
      throw aborted(options.signal.reason, "none");
    }
    const { clock } = this.#parts;
    const caller = new Waiting<CallerSession>(clock.now(), options, "none");
    const onDeadline = () => caller.reject(withoutSession(this.#lastError));
    const hasDeadline = Number.isFinite(caller.deadlineMs);
    const cancelTimer = hasDeadline ? clock.schedule(caller.deadlineMs, onDeadline) : undefined;
    this.#callers.add(caller);
    if (!this.#isRunning) {
      void this.#run();
    }
    try {
      return await caller.promise;
    } finally {
      cancelTimer?.();
      this.#callers.delete(caller);
    }
  }

  async #run(): Promise<void> {
    const { clock, leaderChanges, ending } = this.#parts;
    const isOpen = () => !ending.aborted && this.#callers.size > 0;
    const options = { clock, leaderChanges, isOpen, timeoutMs: Number.POSITIVE_INFINITY };
    this.#isRunning = true;
    this.#lastError = undefined;
    try {
      const session = await repeat(options, (attempt) => this.#attempt(attempt));
      this.#settleAll((caller) => caller.resolve(session));
    } catch (error) {
      // A caller may have arrived just after the attempts ended for lack of callers.
      if (isOpen() && isQuorateError(this.#lastError) && this.#lastError.retryable) {
        void this.#run();
        return;
      }
      this.#settleAll((caller) => caller.reject(withoutSession(error)));
    }
  }

  async #attempt(options: CallOptions): Promise<CallerSession> {
    try {
      return await this.#parts.open(options);
    } catch (error) {
      this.#lastError = error;
      throw error;
    }
  }

  #settleAll(settle: (caller: Waiting<CallerSession>) => void): void {
    this.#isRunning = false;
    this.#callers.forEach(settle);
  }
}

/** Without a session nothing was called, whatever became of the attempts to open one. */
function withoutSession(error: unknown): unknown {
  if (error === undefined) {
    return new QuorateError({ code: "QUORATE_NO_LEADER", message: "no leader answered in time" });
  }
  if (!isQuorateError(error) || error.outcome !== "unknown") {
    return error;
  }
  const message = `no leader answered in time: ${error.message}`;
  return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause: error });
}
