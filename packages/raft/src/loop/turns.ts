// Schedules the turns of a node's main loop, which run soon after an input arrives or at the next
// deadline. It also detects process pauses by measuring how late the timer fires.

import type { Loop } from "./loop.ts";

type TurnWork = {
  /**
   * Runs immediately before `turn`, so calling `scheduleTurn` from here doesn't schedule an extra
   * one.
   */
  readonly prepare: () => void;
  /** `isShort` is true if only `scheduleShortTurn` has asked for this turn. */
  readonly turn: (isShort: boolean) => void;
};

/** Only reschedule the timer if it would otherwise fire more than this much too early. */
const MAX_EARLY_MS = 150;

/** Schedules a node's turns, using at most one timer and one deferred callback at a time. */
export class Turns {
  readonly #loop: Loop;
  readonly #work: TurnWork;
  #isDeferred = false;
  #isShort = true;
  #isStopped = false;
  #cancelTimer = (): void => {};
  /** Infinity when no timer is set. */
  #timerDueMs = Number.POSITIVE_INFINITY;
  #timerSetMs = 0;
  /** Total length of past process pauses, excluding any pause in progress. */
  #pausedMs = 0;
  readonly #onDeferred = (): void => {
    if (!this.#isStopped) this.#work.prepare();
    const isShort = this.#isShort;
    this.#isDeferred = false;
    this.#isShort = true;
    if (!this.#isStopped) this.#work.turn(isShort);
  };

  constructor(loop: Loop, work: TurnWork) {
    this.#loop = loop;
    this.#work = work;
  }

  /** Schedules a turn to run after the inputs that are already queued in the event loop. */
  scheduleTurn(): void {
    this.#isShort = false;
    this.scheduleShortTurn();
  }

  /** Like `scheduleTurn`, but for the steps of a write or read, which need no housekeeping. */
  scheduleShortTurn(): void {
    if (this.#isDeferred || this.#isStopped) return;
    this.#loop.clock.defer(this.#onDeferred);
    this.#isDeferred = true;
  }

  /** Schedules a turn at `dueMs` or slightly earlier. Pass Infinity to cancel the timer. */
  scheduleAt(dueMs: number): void {
    // A timer that fires early only costs one idle turn, which is cheaper than resetting the timer
    // on every turn.
    const isCloseEnough = this.#timerDueMs <= dueMs && dueMs <= this.#timerDueMs + MAX_EARLY_MS;
    if (this.#isStopped || isCloseEnough) return;
    this.#cancelTimer();
    this.#endPause();
    this.#timerDueMs = dueMs;
    if (dueMs === Number.POSITIVE_INFINITY) return;
    this.#cancelTimer = this.#loop.clock.schedule(dueMs, () => this.#onTimer());
  }

  /**
   * Returns the clock time minus the time the process has spent paused, including any pause in
   * progress.
   */
  activeMs(): number {
    const nowMs = this.#loop.clock.now();
    return nowMs - this.#pausedMs - this.#pauseMs(nowMs);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer();
  }

  /**
   * Returns how late the timer is, minus one heartbeat interval, since shorter delays are normal
   * under load.
   */
  #pauseMs(nowMs: number): number {
    const { heartbeatMs } = this.#loop.raft.options.timing;
    return Math.max(0, nowMs - Math.max(this.#timerDueMs, this.#timerSetMs) - heartbeatMs);
  }

  /**
   * Adds the current pause to the total. Call this before changing the timer, because the pause is
   * measured from the timer's due time.
   */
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
    // Defer the turn so that the transport can first deliver the messages that arrived while this
    // process was paused. Otherwise the election timeout would fire before they were handled.
    this.scheduleTurn();
  }
}
