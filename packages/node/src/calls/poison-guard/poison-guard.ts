// The guard against poison commands. A poison command stops the leader that runs it, by an endless
// loop or by exhausting the heap. Its caller retries, so it would stop every node in turn.
//
// Callers therefore mark their retries (`PoisonMarks`). A leader first commits that such a retry is
// started, and then runs it under a time limit:
//
// - An endless loop exceeds the limit. The leader rejects the call as poison, and continues.
// - An exhausted heap stops this leader too. The next leader finds a start without a result. It
//   rejects the call if the caller reports that it has lost two leaders.
//
// A start without a result also remains if the leader hands its leadership over at that moment.
// That leader still responds with an error, which clears the start. The caller passes the number
// of `clearedStarts` on, and the next leader starts the call again.
//
// A healthy call that takes longer than an election timeout also causes an election. So the new
// leader announces a pause to its followers before it runs a retry.
//
// The leader and its pipeline know only the class below. They pass it every new call.
//
//   verdict.ts       decides whether a call is under suspicion
//   start-queue.ts   keeps the retries until their start is committed
//   time-limit.ts    interrupts JavaScript
//   query-guard.ts   applies that limit to the retries of queries
//
// SQL cannot be interrupted. worker/hang-notices.ts keeps it from blocking a second leader.

import type { Clock } from "@quorate/contracts";
import type { EngineRun } from "@quorate/state";
import { type CallRequest, encodeCompletion } from "@quorate/state/protocol";
import type { CachedResult } from "../format/cache-changes.ts";
import type { NewCall } from "../leader/running-call.ts";
import type { Submission } from "../submission.ts";
import { clearingStart, StartQueue } from "./start-queue.ts";
import { TIME_LIMIT_MS, type TimeLimit, vmTimeLimit } from "./time-limit.ts";
import { earlyRejection, poisonRejection, verdictOn } from "./verdict.ts";

export type GuardOptions = {
  /** Ends a retried call that runs for too long. Default: one second, with `node:vm`. */
  readonly timeLimit?: TimeLimit | undefined;
};

/**
 * - `postponed`: the guard keeps the call, and returns it later from `take`.
 * - `interrupted`: the call has left the engines in an arbitrary state. Undo all pending writes,
 *   and queue the result of `afterInterruption`.
 */
export type NoRun = "postponed" | "interrupted";

/** The guard during one term of leadership. */
export class PoisonGuard {
  readonly #term: number;
  readonly #clock: Clock;
  readonly #electedAtMs: number;
  readonly #timeLimit: TimeLimit;
  readonly #starts = new StartQueue();
  /**
   * Every request that has exceeded the time limit. The undo for one request may drop the pending
   * rejection of another. If that other request ran again, the two would alternate for ever.
   */
  readonly #timedOut = new WeakSet<CallRequest>();

  constructor(options: GuardOptions & { readonly clock: Clock }, term: number) {
    this.#term = term;
    this.#clock = options.clock;
    this.#electedAtMs = options.clock.now();
    this.#timeLimit = options.timeLimit ?? vmTimeLimit();
  }

  /** The estimated memory of the postponed calls. */
  get sizeBytes(): number {
    return this.#starts.sizeBytes;
  }

  /** True if `take` has a call. */
  get canContinue(): boolean {
    return this.#starts.hasStarted;
  }

  /** For how long the next calls may block the event loop. */
  get expectedPauseMs(): number {
    return this.#starts.isStarting ? 2 * TIME_LIMIT_MS : 0;
  }

  /**
   * Returns the result of `execute`, or the rejection of a poison command. `started` is the logged
   * start of the call, if it has one.
   */
  run(
    call: NewCall,
    started: CachedResult | undefined,
    execute: () => EngineRun,
  ): EngineRun | NoRun {
    const { submission, request, engine } = call;
    const hasTimedOut = started !== undefined && this.#timedOut.has(request);
    // Reading the clock for every call would be costly.
    const ledMs = started === undefined ? 0 : this.#clock.now() - this.#electedAtMs;
    switch (verdictOn(request, { started, term: this.#term, ledMs, hasTimedOut })) {
      case "run":
        return execute();
      case "needsStart":
        this.#starts.add(clearingStart(submission), this.#clock.now());
        return "postponed";
      case "runLimited": {
        const run = engine.canBeInterrupted ? this.#timeLimit(execute) : execute();
        if (run === undefined) this.#timedOut.add(request);
        return run ?? "interrupted";
      }
      case "tooEarly":
        return {
          completion: encodeCompletion(earlyRejection()),
          revisions: 0,
          isProvisional: true,
        };
      case "poison":
        return { completion: encodeCompletion(poisonRejection(hasTimedOut)), revisions: 0 };
    }
  }

  /**
   * A retried bundle runs none of its calls. The caller then resends each call alone, so that the
   * guard can find a harmful call.
   */
  allowsBundle({ isRetry }: CallRequest): boolean {
    return isRetry !== true;
  }

  /**
   * Returns a submission that its caller can neither cancel nor withdraw. The rejection must be
   * logged, or each retry of the call would block the leader for another second.
   */
  afterInterruption(submission: Submission): Submission {
    return {
      request: submission.request,
      isCancelled: false,
      onResult: (result) => submission.onResult(result),
      onFailure: (error) => submission.onFailure(error),
    };
  }

  /**
   * Logs the start of the next postponed calls in the batch with this counter. `logStart` returns
   * false for a call that got a result or a rejection instead.
   */
  startNext(counter: number, logStart: (submission: Submission) => boolean): void {
    this.#starts.startNext(counter, this.#clock.now(), logStart);
  }

  /** Returns the record that is logged in the place of a result when a retry starts. */
  startOf({ clearedStarts = 0 }: CallRequest, requestHash: number): CachedResult {
    return { requestHash, completion: undefined, clearedStarts, index: 0, term: 0 };
  }

  /** Call it when the batch with this counter is committed. */
  onConfirmed(counter: number): void {
    this.#starts.onConfirmed(counter);
  }

  /** Returns a postponed call whose start is committed. */
  take(): Submission | undefined {
    return this.#starts.takeStarted();
  }

  takeAll(): Submission[] {
    return this.#starts.takeAll();
  }
}
