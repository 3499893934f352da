// Pauses between attempts. They grow with every failure and are random, so that clients that failed together do not retry
// together.

import type { Random } from "@quorate/contracts";

/** The bounds of pauses, in ms. */
export type PauseBounds = {
  readonly minMs: number;
  readonly maxMs: number;
  readonly random: Random;
};

/** The pause after `failures` earlier failures in a row: between half of and all of `minMs * 2^failures`, at most `maxMs`. */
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

  /** The pause after one more failure. */
  nextMs(): number {
    const ms = backoffMs(this.#failures, this.#bounds);
    this.#failures = Math.min(this.#failures + 1, 30);
    return ms;
  }

  /** Records the end of a connection. One that ends immediately counts as a failure, so that the next attempt is delayed. */
  ended(lastedMs: number): void {
    if (lastedMs >= this.#bounds.maxMs) this.#failures = 0;
  }
}
