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
//   time-limit.ts     interrupts JavaScript
//   query-guard.ts    applies that limit to the retries of queries
//   hang-notices.ts   keeps SQL, which cannot be interrupted, from blocking a second leader

import { copyError } from "@quorate/contracts/internal";
import { type Completion, type CallRequest, rejectedWith } from "@quorate/state/internal";
import type { CachedResult } from "../format/cache-changes.ts";
import { type Submission, SubmissionQueue } from "../submission.ts";
import { TIME_LIMIT_MS } from "./time-limit.ts";

/**
 * At first, one call is started at a time, so that a crash of the leader is blamed only on that
 * call. But each start needs a commit, which is too slow for thousands of calls or for a slow disk.
 * So the number of calls that start together doubles at this interval.
 */
const DOUBLING_MS = 50;

/**
 * - `run`: the call is under no suspicion.
 * - `needsStart`: the leader must first commit that it starts the call.
 * - `runLimited`: this leader has committed the start, and runs the call under the time limit.
 * - `poison`: the call must not run again.
 */
type Verdict = "run" | "needsStart" | "runLimited" | "poison";

type Evidence = {
  /** The logged start of the call, if it has one. */
  readonly started: CachedResult | undefined;
  /** The term of this leader. */
  readonly term: number;
  /** True if the call has just exceeded the time limit on this leader. */
  readonly hasTimedOut: boolean;
};

/** Decides how a leader treats a call that has no result yet. */
export function verdictOn(request: CallRequest, { started, term, hasTimedOut }: Evidence): Verdict {
  if (started === undefined) {
    // The start of an anonymous call could never be found again, so it would be started for ever.
    const hasId = request.requestId !== undefined || request.key !== undefined;
    return request.isRetry === true && hasId ? "needsStart" : "run";
  }
  // The start is recorded, but not committed yet.
  if (started.index === 0) return "needsStart";
  // The leader of this start has since responded with an error, so the call has not stopped it.
  if ((request.clearedStarts ?? 0) > (started.clearedStarts ?? 0)) return "needsStart";
  if (started.term === term) return hasTimedOut ? "poison" : "runLimited";
  // An earlier leader started the call. That counts only if the caller has lost that leader too.
  return request.wasLostTwice === true ? "poison" : "needsStart";
}

/** Returns the record that is logged in the place of a result when a retry starts. */
export function startOf({ clearedStarts = 0 }: CallRequest, requestHash: number): CachedResult {
  return { requestHash, completion: undefined, clearedStarts, index: 0, term: 0 };
}

export function poisonRejection(hasTimedOut: boolean): Completion {
  const message = hasTimedOut
    ? `the call was retried after its leader was lost, and did not end within ${TIME_LIMIT_MS} ms`
    : "the call was retried after its leader was lost, and the next leader was lost with it too";
  return rejectedWith("QUORATE_POISON_COMMAND", message);
}

/** The retries of one leader. Each moves from `#waiting` through `#starting` to `#started`. */
export class PoisonGuard {
  readonly #waiting = new SubmissionQueue();
  #waitingSinceMs = 0;
  /** The calls whose start is in a pending effect batch, and the counter of that batch. */
  #starting: { readonly calls: Submission[]; readonly counter: number } | undefined;
  readonly #started = new SubmissionQueue();

  get sizeBytes(): number {
    return this.#waiting.sizeBytes;
  }

  /** True if `takeStarted` has a call. */
  get hasStarted(): boolean {
    return this.#started.size > 0;
  }

  /** True from the start of a call until it has run. */
  get isStarting(): boolean {
    return this.#starting !== undefined || this.hasStarted;
  }

  add(submission: Submission, nowMs: number): void {
    const isIdle = this.#waiting.size === 0 && this.#starting === undefined;
    if (isIdle) this.#waitingSinceMs = nowMs;
    this.#waiting.add(submission);
  }

  /**
   * Starts the next calls in the batch with this counter, unless earlier retries have not run yet.
   * `start` returns false for a call that got a result or a rejection instead.
   */
  startNext(counter: number, nowMs: number, start: (submission: Submission) => boolean): void {
    if (this.#waiting.size === 0 || this.isStarting) return;
    const count = 2 ** Math.floor((nowMs - this.#waitingSinceMs) / DOUBLING_MS);
    const calls: Submission[] = [];
    while (calls.length < count) {
      const submission = this.#waiting.take();
      if (submission === undefined) break;
      if (!submission.isCancelled && start(submission)) calls.push(submission);
    }
    if (calls.length > 0) this.#starting = { calls, counter };
  }

  onConfirmed(counter: number): void {
    if (this.#starting?.counter !== counter) return;
    this.#started.putBack(this.#starting.calls);
    this.#starting = undefined;
  }

  /** Returns a call whose start is committed. */
  takeStarted(): Submission | undefined {
    return this.#started.take();
  }

  takeAll(): Submission[] {
    const starting = this.#starting?.calls ?? [];
    this.#starting = undefined;
    return [...this.#started.takeAll(), ...starting, ...this.#waiting.takeAll()];
  }
}

/** Wraps the submission of a retry, so that its error clears its start. */
export function clearingStart(submission: Submission): Submission {
  const { request } = submission;
  const before = request.type === "call" ? request.clearedStarts : undefined;
  const clearedStarts = (before ?? 0) + 1;
  return {
    request,
    get isCancelled() {
      return submission.isCancelled;
    },
    onResult: (result) => submission.onResult(result),
    onFailure(error) {
      const details = { ...error.details, clearedStarts };
      submission.onFailure(copyError(error, { details }));
    },
  };
}
