// A single retry timer shared by all of a client's watches. If each watch had its own timer, a page
// with 100 watches would send hundreds of requests per second while the cluster was down.

import { backoffMs } from "@quorate/connection";
import type { Clock, Random } from "@quorate/contracts";

const PAUSE = { minMs: 25, maxMs: 500 };
/**
 * After this many attempts, the outage has lasted longer than a failover would, so we raise the
 * maximum backoff.
 */
const LONG_OUTAGE = { attempts: 40, maxMs: 2000 };

/** `lateMs` is how late the timer fired, for example because the device was asleep. */
type Retry = (lateMs: number) => void;

export class WatchRetries {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #waiting = new Set<Retry>();
  #timer: { readonly attempts: number; readonly atMs: number; cancel(): void } | undefined;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /**
   * Schedules `retry` after a backoff that grows with the number of failed `attempts`. If other
   * watches are due to retry sooner, this one joins them.
   */
  add(retry: Retry, attempts: number): { readonly atMs: number; readonly cancel: () => void } {
    this.#waiting.add(retry);
    if (this.#timer === undefined || attempts < this.#timer.attempts) {
      const { maxMs } = attempts < LONG_OUTAGE.attempts ? PAUSE : LONG_OUTAGE;
      const waitMs = backoffMs(attempts, { ...PAUSE, maxMs, random: this.#random });
      const atMs = Math.min(this.#clock.now() + waitMs, this.#timer?.atMs ?? Infinity);
      this.#timer?.cancel();
      const cancel = this.#clock.schedule(atMs, () => this.#retryAll(atMs));
      this.#timer = { attempts, atMs, cancel };
    }
    return { atMs: this.#timer.atMs, cancel: () => this.#remove(retry) };
  }

  #remove(retry: Retry): void {
    this.#waiting.delete(retry);
    if (this.#waiting.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #retryAll(atMs: number): void {
    const due = [...this.#waiting];
    this.#timer = undefined;
    for (const retry of due) {
      if (this.#waiting.delete(retry)) retry(this.#clock.now() - atMs);
    }
  }
}
