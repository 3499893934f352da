// Exponential backoff with jitter. The pauses are random, so that clients that failed together do
// not retry together.

import type { Random } from "@quorate/contracts";

/** The bounds of pauses, in ms. */
type PauseBounds = {
  readonly minMs: number;
  readonly maxMs: number;
  readonly random: Random;
};

/**
 * Returns the pause after this many earlier consecutive failures. Its limit is
 * `minMs * 2^failures`, at most `maxMs`. The pause is a random value between half the limit and the
 * limit.
 */
export function backoffMs(failures: number, bounds: PauseBounds): number {
  const { minMs, maxMs, random } = bounds;
  return Math.min(maxMs, minMs * 2 ** failures) * (0.5 + random() / 2);
}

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
