// Calls that are repeated after their leader was lost.
//
// Such a call may have stopped that leader, by an endless loop or by exhausting the heap. If every
// leader simply ran it, it would stop one after the other. So a leader first commits that the call
// is started, and then runs it under a time limit. A call that was started in an earlier term and
// has no answer is abandoned, if its caller has now lost two leaders.
//
// A call that merely takes longer than an election timeout also costs its leader the leadership.
// So the next leader announces a pause to its followers before it runs the call.

import { type Submission, SubmissionQueue } from "../submission.ts";

/**
 * One call is started at a time, so that a leader's death convicts only that call. Each needs a
 * commit, which is too slow for thousands of calls or a slow disk. So the number of calls that are
 * started together doubles whenever they have waited for this long.
 */
const DOUBLING_MS = 50;

export class Retries {
  readonly #waiting = new SubmissionQueue();
  #waitingSinceMs = 0;
  /** The calls that are started in a pending batch, and the counter of that batch. */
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
   * Starts the next calls in the batch with this counter, unless earlier ones have not run yet.
   * `start` returns false for a call that needs no start any more.
   */
  startNext(counter: number, nowMs: number, start: (submission: Submission) => boolean): void {
    if (this.#waiting.size === 0 || this.isStarting) return;
    const count = 2 ** Math.floor((nowMs - this.#waitingSinceMs) / DOUBLING_MS);
    const calls: Submission[] = [];
    while (calls.length < count) {
      const submission = this.#waiting.take();
      if (submission === undefined) break;
      if (start(submission)) calls.push(submission);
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
