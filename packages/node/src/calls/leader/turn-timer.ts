// Runs one function soon or after a time, with at most one deferred call and one timer.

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

  /** A turn after the inputs that wait at this moment. */
  runSoon(): void {
    if (this.#isDeferred || this.#isStopped) return;
    this.#isDeferred = true;
    this.#clock.defer(() => {
      this.#isDeferred = false;
      this.#run();
    });
  }

  /** A turn after `ms` milliseconds, or earlier if one is planned already. Infinity plans none. */
  runAfter(ms: number): void {
    if (ms <= 0) return this.runSoon();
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
