// Decides when the loop of a node takes its next turn: soon after an input, or at the next
// deadline. The lateness of its timer also shows for how long the process was paused.

import type { Loop } from "./loop.ts";

type TurnWork = {
  /** Runs directly before `turn`. The turns that it requests are covered by that turn. */
  readonly prepare: () => void;
  readonly turn: () => void;
};

/** A timer is moved if it would fire earlier than needed by more than this. */
const MAX_EARLY_MS = 150;

/** Schedules the turns of one node, with at most one timer and one deferred call. */
export class Turns {
  readonly #loop: Loop;
  readonly #work: TurnWork;
  #isDeferred = false;
  #isStopped = false;
  #cancelTimer = (): void => {};
  /** Infinity while no timer is set. */
  #timerDueMs = Number.POSITIVE_INFINITY;
  #timerSetMs = 0;
  /** The sum of the pauses that have ended. */
  #pausedMs = 0;

  constructor(loop: Loop, work: TurnWork) {
    this.#loop = loop;
    this.#work = work;
  }

  /** Requests a turn after the inputs that wait in the event loop at this moment. */
  scheduleTurn(): void {
    if (this.#isDeferred || this.#isStopped) return;
    this.#loop.clock.defer(() => {
      if (!this.#isStopped) this.#work.prepare();
      this.#isDeferred = false;
      if (!this.#isStopped) this.#work.turn();
    });
    this.#isDeferred = true;
  }

  /** Requests a turn at `dueMs` or a little earlier. Infinity cancels the timer. */
  scheduleAt(dueMs: number): void {
    // A timer that fires early costs one idle turn. Moving it in every turn would cost more.
    const isCloseEnough = this.#timerDueMs <= dueMs && dueMs <= this.#timerDueMs + MAX_EARLY_MS;
    if (this.#isStopped || isCloseEnough) return;
    this.#cancelTimer();
    this.#endPause();
    this.#timerDueMs = dueMs;
    if (dueMs === Number.POSITIVE_INFINITY) return;
    this.#cancelTimer = this.#loop.clock.schedule(dueMs, () => this.#onTimer());
  }

  /** Returns the time of the clock minus the loop's pauses, including a pause in progress. */
  activeMs(): number {
    const nowMs = this.#loop.clock.now();
    return nowMs - this.#pausedMs - this.#pauseMs(nowMs);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer();
  }

  /** Returns the lateness of the timer beyond one heartbeat interval. Less is usual under load. */
  #pauseMs(nowMs: number): number {
    const { heartbeatMs } = this.#loop.raft.options.timing;
    return Math.max(0, nowMs - Math.max(this.#timerDueMs, this.#timerSetMs) - heartbeatMs);
  }

  /** Adds the present pause to the sum. Must be called before the timer changes. */
  #endPause(): void {
    const nowMs = this.#loop.clock.now();
    this.#pausedMs += this.#pauseMs(nowMs);
    this.#timerSetMs = nowMs;
  }

  #onTimer(): void {
    const { raft, clock, publish } = this.#loop;
    const lateMs = clock.now() - this.#timerDueMs;
    this.#endPause();
    this.#timerDueMs = Number.POSITIVE_INFINITY;
    this.#cancelTimer = () => {};
    const [minTimeoutMs] = raft.options.timing.electionTimeoutMs;
    if (lateMs > minTimeoutMs) publish({ type: "loopStalled", stalledMs: Math.round(lateMs) });
    // The turn is deferred, so that the transport can first deliver the messages that arrived
    // while this process was suspended. Otherwise the election timeout would come before them.
    this.scheduleTurn();
  }
}
