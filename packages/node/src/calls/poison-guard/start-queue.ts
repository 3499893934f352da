// The retries that wait until their start is committed. See poison-guard.ts.

import { copyError } from "@quorate/contracts/internal";
import { type Submission, SubmissionQueue } from "../submission.ts";

/**
 * At first, one call is started at a time, so that a crash of the leader is blamed only on that
 * call. But each start needs a commit, which is too slow for thousands of calls or for a slow disk.
 * So the number of calls that start together doubles at this interval.
 */
const DOUBLING_MS = 50;

/** The retries of one leader. Each moves from `#waiting` through `#starting` to `#started`. */
export class StartQueue {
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
      if (submission.isCancelled) submission.onDropped?.();
      else if (start(submission)) calls.push(submission);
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
    onDropped: () => submission.onDropped?.(),
    onResult: (result) => submission.onResult(result),
    onFailure(error) {
      const details = { ...error.details, clearedStarts };
      submission.onFailure(copyError(error, { details }));
    },
  };
}
