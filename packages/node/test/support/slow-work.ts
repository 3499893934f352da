// Work that takes virtual time, for tests that limit the work of one turn of the event loop.

import type { Clock } from "@quorate/contracts";

export class SlowWork {
  mostStepsInTurn = 0;
  readonly #clock: Clock;
  #stepsInTurn = 0;
  #spentMs = 0;

  /** Changes `clock`, so that its readings include the time of the steps. */
  constructor(clock: Clock) {
    const now = clock.now.bind(clock);
    Object.assign(clock, { now: () => now() + this.#spentMs });
    this.#clock = clock;
  }

  /** Takes 1 ms. */
  readonly step = (): void => {
    if (this.#stepsInTurn === 0) {
      this.#clock.defer(() => {
        this.#stepsInTurn = 0;
      });
    }
    this.#spentMs += 1;
    this.#stepsInTurn += 1;
    this.mostStepsInTurn = Math.max(this.mostStepsInTurn, this.#stepsInTurn);
  };
}
