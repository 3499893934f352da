// The pauses before a peer is dialled again.

import { backoffMs } from "@quorate/connection";

type PauseBounds = Parameters<typeof backoffMs>[1];

/** Counts the consecutive failures of a connection that is reopened repeatedly. */
export class Backoff {
  readonly #bounds: PauseBounds;
  #failures = 0;

  constructor(bounds: PauseBounds) {
    this.#bounds = bounds;
  }

  /** Counts a failure, and returns the pause before the next attempt. */
  nextMs(): number {
    const ms = backoffMs(this.#failures, this.#bounds);
    this.#failures = Math.min(this.#failures + 1, 30);
    return ms;
  }

  /**
   * Records the end of a connection, and resets the pauses if it lasted for `maxMs`. Otherwise a
   * peer that accepts and then closes every connection would be dialled at the highest rate.
   */
  ended(lastedMs: number): void {
    if (lastedMs >= this.#bounds.maxMs) this.#failures = 0;
  }
}
