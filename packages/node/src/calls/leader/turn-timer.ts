// Schedules the leader's turns. Requests are coalesced, so there's never more than one deferred
// callback and one timer outstanding.

import type { Clock } from "@quorate/contracts";

export class TurnTimer {
  readonly #clock: Clock;
  readonly #turn: () => void;
  readonly #onError: (error: unknown) => void;
  #isDeferred = false;
  #isStopped = false;
  #cancelTimer: (() => void) | undefined;
  #timerAtMs = Infinity;

  constructor(clock: Clock, turn: () => void, onError: (error: unknown) => void) {
    this.#clock = clock;
    this.#turn = turn;
    this.#onError = onError;
  }

  /**
   * Runs a turn after any pending input has been handled, so that requests arriving together share
   * an effect batch.
   */
  runSoon(): void {
    if (this.#isDeferred || this.#isStopped) return;
    this.#clock.defer(() => {
      this.#isDeferred = false;
      this.#run();
    });
    this.#isDeferred = true;
  }

  /**
   * Runs a turn after `ms` milliseconds. Does nothing if an earlier timer is already set or `ms` is
   * Infinity.
   */
  runAfter(ms: number): void {
    if (ms <= 0) {
      this.runSoon();
      return;
    }
    const atMs = this.#clock.now() + ms;
    if (this.#isStopped || atMs >= this.#timerAtMs) return;
    this.#cancelTimer?.();
    this.#timerAtMs = atMs;
    this.#cancelTimer = this.#clock.schedule(atMs, () => {
      this.#timerAtMs = Infinity;
      this.#run();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer?.();
  }

  #run(): void {
    try {
      if (!this.#isStopped) this.#turn();
    } catch (error) {
      this.#onError(error);
    }
  }
}
