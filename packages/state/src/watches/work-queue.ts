// A work queue with a time budget. Watches share the event loop with Raft, so without a budget, a
// single write that affects many watches could delay heartbeats long enough for a follower to start
// an election.

import type { Clock } from "@quorate/contracts";

/** A task that the queue runs one step at a time. */
export type Job = {
  /** Runs one step. If there's more work to do, the job must requeue itself. */
  step(): StepCost;
};

export type StepCost = { readonly costMs: number; readonly bytesToDecode: number };

/** Once a queue has used this much time in one event loop turn, it doesn't start any more steps. */
const turnBudgetMs = 4;
/**
 * How much time an idle queue can save up. It spends this in consecutive turns, so that an
 * occasional write reaches hundreds of watchers without long pauses.
 */
const MAX_SAVED_MS = 4 * turnBudgetMs;
/**
 * A turn also ends once this process has this much to decode. A change feed's page is cheap to
 * deliver, but a local reader decodes it in the same turn, after its cost has been measured.
 */
const MAX_TURN_BYTES = 250_000;
/** The fraction of total time that a queue is allowed to use on average. */
const timeShare = 0.25;
/**
 * Caps the pause after an expensive step, because the measured cost will be far too high if the
 * process was suspended partway through.
 */
const MAX_PAUSE_MS = 2000;
/** Lets the rest of the node run between two turns, even if the queue has time saved up. */
const MIN_PAUSE_MS = 1;

/** Runs job steps in FIFO order, using a token bucket to limit the time spent on them. */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #jobs = new Set<Job>();
  /** Can go negative if a step costs more than the remaining budget. */
  #budgetMs = MAX_SAVED_MS;
  #refilledAtMs = Number.NEGATIVE_INFINITY;
  /** True while a turn is scheduled or running. */
  #hasTurn = false;
  #cancelPause: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Queues a job's next step. The step is always deferred, because the caller may be in the middle
   * of a commit.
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
    // The queue is empty, so cancel the timer rather than let it keep the process alive.
    this.#cancelPause();
    this.#cancelPause = undefined;
    this.#hasTurn = false;
  }

  #turn(): void {
    this.#cancelPause = undefined;
    this.#refill();
    const stopAtMs = Math.max(0, this.#budgetMs - turnBudgetMs);
    let turnBytes = 0;
    for (const job of this.#jobs) {
      if (this.#budgetMs <= stopAtMs || turnBytes >= MAX_TURN_BYTES) break;
      this.#jobs.delete(job);
      const { costMs, bytesToDecode } = job.step();
      this.#budgetMs -= costMs;
      turnBytes += bytesToDecode;
    }
    this.#budgetMs = Math.max(this.#budgetMs, turnBudgetMs - MAX_PAUSE_MS * timeShare);
    this.#refill();
    this.#hasTurn = this.#jobs.size > 0;
    if (this.#hasTurn) this.#pauseUntilRefilled();
  }

  #refill(): void {
    const nowMs = this.#clock.now();
    const earnedMs = (nowMs - this.#refilledAtMs) * timeShare;
    this.#budgetMs = Math.min(MAX_SAVED_MS, this.#budgetMs + earnedMs);
    this.#refilledAtMs = nowMs;
  }

  #pauseUntilRefilled(): void {
    const pauseMs = Math.max(MIN_PAUSE_MS, (turnBudgetMs - this.#budgetMs) / timeShare);
    this.#cancelPause = this.#clock.schedule(this.#refilledAtMs + pauseMs, () => this.#turn());
  }
}
