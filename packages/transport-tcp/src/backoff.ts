// Calculates how long to wait before redialling a peer.

import { backoffMs } from "@quorate/connection";

type PauseBounds = Parameters<typeof backoffMs>[1];

/** Tracks consecutive connection failures so that each retry waits longer than the last. */
export class Backoff {
  readonly #bounds: PauseBounds;
  #failures = 0;

  constructor(bounds: PauseBounds) {
    this.#bounds = bounds;
  }

  /** Records a failure and returns the delay before the next attempt. */
  nextMs(): number {
    const ms = backoffMs(this.#failures, this.#bounds);
    this.#failures = Math.min(this.#failures + 1, 30);
    return ms;
  }

  /**
   * Records that a connection has closed. The backoff is only reset if the connection stayed up for
   * at least `maxMs`. Otherwise we'd redial in a tight loop if a peer kept accepting connections
   * and then dropping them.
   */
  ended(lastedMs: number): void {
    if (lastedMs >= this.#bounds.maxMs) this.#failures = 0;
  }
}
