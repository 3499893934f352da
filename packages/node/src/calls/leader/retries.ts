// Protects a leader from retries: calls that are repeated because their leader was lost.
//
// Such a call may have stopped that leader, by an endless loop or by exhausting the heap. If each
// new leader simply ran the call, it would stop all members in turn. So a leader first commits that
// the call is started, and then runs it under a time limit:
//
// - An endless loop exceeds the limit. The call is abandoned, and the leader survives.
// - An exhausted heap stops this leader too. The next leader finds a start without an answer. It
//   abandons the call if the caller reports that it has lost two leaders.
//
// A start without an answer also remains if the leader hands its leadership over at that moment.
// The caller cannot tell that from its lost attempts, which include attempts at slow followers. So
// the leader's error counts one more of the call's `survivals`, and the caller passes that count
// on. A start with a lower count is void: the call is neither run nor abandoned, but started again.
//
// A healthy call that takes longer than an election timeout also causes an election. So the new
// leader announces a pause to its followers before it runs a retry.
//
// SQL cannot be interrupted. worker/hang-notices.ts keeps a long statement from a second leader.

import { copyError } from "@quorate/contracts/internal";
import { type Submission, SubmissionQueue } from "../submission.ts";

/**
 * At first, one call is started at a time, so that a crash of the leader is blamed only on that
 * call. But each start needs a commit, which is too slow for thousands of calls or for a slow disk.
 * So the number of calls that start together doubles at this interval.
 */
const DOUBLING_MS = 50;

/** The retries of one leader. Each moves from `#waiting` through `#starting` to `#started`. */
export class Retries {
  readonly #waiting = new SubmissionQueue();
  #waitingSinceMs = 0;
  /** The calls whose start is in a pending batch, and the counter of that batch. */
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
   * `start` returns false for a call that was answered or rejected instead.
   */
  startNext(counter: number, nowMs: number, start: (submission: Submission) => boolean): void {
    if (this.#waiting.size === 0 || this.isStarting) return;
    const count = 2 ** Math.floor((nowMs - this.#waitingSinceMs) / DOUBLING_MS);
    const calls: Submission[] = [];
    while (calls.length < count) {
      const submission = this.#waiting.take();
      if (submission === undefined) break;
      if (!submission.isAbandoned && start(submission)) calls.push(submission);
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

/** Wraps the submission of a retry, so that its error says that this leader has survived it. */
export function reportingSurvival(submission: Submission): Submission {
  const { request } = submission;
  const before = request.type === "call" ? request.survivals : undefined;
  const survivals = (before ?? 0) + 1;
  return {
    request,
    get isAbandoned() {
      return submission.isAbandoned;
    },
    onResult: (result) => submission.onResult(result),
    onFailure(error) {
      const details = { ...error.details, survivals };
      submission.onFailure(copyError(error, { details }));
    },
  };
}
