// A queue of work with a budget. Raft shares the event loop with watches: without a budget, one
// write that concerns many watches would delay heartbeats until the followers start an election.

import type { Clock } from "@quorate/contracts";

/** Work that is done in steps. */
export type Job = {
  /** Does one step and returns its cost in ms. A job that has more to do queues itself again. */
  step(): number;
};

/** A queue starts no further step in a turn of the event loop after this cost. */
export const turnBudgetMs = 4;
/** The share of the time that a queue may use in the long run. */
export const timeShare = 0.25;
/** A process that is suspended during a step measures a cost that the step did not have. */
const MAX_PAUSE_MS = 2000;

/** Runs the steps of jobs in the order of their arrival. The budget is a token bucket. */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #jobs = new Set<Job>();
  /** Negative after a step that cost more than was left. */
  #budgetMs = turnBudgetMs;
  #refilledAtMs = Number.NEGATIVE_INFINITY;
  #hasTurn = false;
  #cancelPause: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Queues the next step of a job. It never runs at once: the caller may be applying a batch. */
  add(job: Job): void {
    this.#jobs.add(job);
    if (this.#hasTurn) return;
    this.#hasTurn = true;
    this.#clock.defer(() => this.#turn());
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
