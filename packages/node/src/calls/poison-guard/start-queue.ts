// Holds retried calls until their start records have committed. See poison-guard.ts.

import { copyError } from "@quorate/contracts/internal";
import { type Submission, SubmissionQueue } from "../submission.ts";

/**
 * Calls are initially started one at a time, so that if the leader crashes, only the call
 * responsible gets the blame. However, each start requires a commit, which is too slow with
 * thousands of calls or a slow disk, so the number of calls started together doubles at this
 * interval.
 */
const DOUBLING_MS = 50;

/** One leader's queue of retries. Each retry moves from `#waiting` to `#starting` to `#started`. */
export class StartQueue {
  readonly #waiting = new SubmissionQueue();
  #waitingSinceMs = 0;
  /** The calls whose start records are in a pending batch, along with that batch's counter. */
  #starting: { readonly calls: Submission[]; readonly counter: number } | undefined;
  readonly #started = new SubmissionQueue();

  get sizeBytes(): number {
    return this.#waiting.sizeBytes;
  }

  /** True if `takeStarted` would return a call. */
  get hasStarted(): boolean {
    return this.#started.size > 0;
  }

  /** True from when a call's start is logged until the call is taken for execution. */
  get isStarting(): boolean {
    return this.#starting !== undefined || this.hasStarted;
  }

  add(submission: Submission, nowMs: number): void {
    const isIdle = this.#waiting.size === 0 && this.#starting === undefined;
    if (isIdle) this.#waitingSinceMs = nowMs;
    this.#waiting.add(submission);
  }

  /**
   * Starts the next group of calls in the batch identified by `counter`, provided that the previous
   * group has run. `start` returns false if a call already has a result or was rejected.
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

  /** Returns the next call whose start record has committed. */
  takeStarted(): Submission | undefined {
    return this.#started.take();
  }

  takeAll(): Submission[] {
    const starting = this.#starting?.calls ?? [];
    this.#starting = undefined;
    return [...this.#started.takeAll(), ...starting, ...this.#waiting.takeAll()];
  }
}

/**
 * Wraps a retry so that any error sent to the caller carries an incremented `clearedStarts`, which
 * tells the next leader that the call didn't crash this one.
 */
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
