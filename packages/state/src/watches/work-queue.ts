// A queue of work with a time budget. Raft shares the event loop with the watches. Without a
// budget, one write that concerns many watches would delay the heartbeats until a follower starts
// an election.

import type { Clock } from "@quorate/contracts";

/** Work that is done in steps. */
export type Job = {
  /** Does one step and returns its cost in ms. A job that has more to do queues itself again. */
  step(): number;
};

/** A queue starts no further step in a turn of the event loop after this cost. */
const turnBudgetMs = 4;
/** The share of the time that a queue may use in the long run. */
const timeShare = 0.25;
/**
 * Limits the pause after an expensive step. If the process is suspended during a step, the measured
 * cost is far too high.
 */
const MAX_PAUSE_MS = 2000;

/** Runs the steps of jobs in the order of their arrival. The budget is a token bucket. */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #jobs = new Set<Job>();
  /** Negative after a step that cost more than was left. */
  #budgetMs = turnBudgetMs;
  #refilledAtMs = Number.NEGATIVE_INFINITY;
  /** True while a turn is scheduled or running. */
  #hasTurn = false;
  #cancelPause: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Queues the next step of a job. The step never runs at once, because the caller may be in the
   * middle of a commit.
   */
  add(job: Job): void {
    this.#jobs.add(job);
    if (this.#hasTurn) return;
    this.#clock.defer(() => this.#turn());
    this.#hasTurn = true;
  }

  delete(job: Job): void {
    this.#jobs.delete(job);
    if (this.#jobs.size > 0 || this.#cancelPause === undefined) return;
    // A timer without work would keep the process alive.
    this.#cancelPause();
    this.#cancelPause = undefined;
    this.#hasTurn = false;
  }

  #turn(): void {
    this.#cancelPause = undefined;
    this.#refill();
    for (const job of this.#jobs) {
      if (this.#budgetMs <= 0) break;
      this.#jobs.delete(job);
      this.#budgetMs -= job.step();
    }
    this.#budgetMs = Math.max(this.#budgetMs, turnBudgetMs - MAX_PAUSE_MS * timeShare);
    this.#refill();
    this.#hasTurn = this.#jobs.size > 0;
    if (this.#hasTurn) this.#pauseUntilRefilled();
  }

  #refill(): void {
    const nowMs = this.#clock.now();
    const earnedMs = (nowMs - this.#refilledAtMs) * timeShare;
    this.#budgetMs = Math.min(turnBudgetMs, this.#budgetMs + earnedMs);
    this.#refilledAtMs = nowMs;
  }

  #pauseUntilRefilled(): void {
    const pauseMs = (turnBudgetMs - this.#budgetMs) / timeShare;
    this.#cancelPause = this.#clock.schedule(this.#refilledAtMs + pauseMs, () => this.#turn());
  }
}
