// Drives the deadlines and retry delays of many calls from a single timer. Creating a timer per
// call would cost more than executing the command itself.

import type { Clock } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";

export type Wakeable = {
  /** The monotonic time at which to call `wake`, or Infinity for never. */
  readonly wakeAtMs: number;
  wake(nowMs: number): void;
};

/** Ticks are rate-limited because each one scans every item. */
const MIN_TICK_MS = 10;

export class SharedTimer<Item extends Wakeable> {
  readonly #clock: Clock;
  readonly #items = new RecentMap<Item>();
  #nextKey = 0;
  #cancelTick: (() => void) | undefined;
  #tickAtMs = Infinity;
  #lastTickMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get size(): number {
    return this.#items.size;
  }

  /** Adds an item and returns the key to pass to `remove`. */
  add(item: Item): number {
    const key = this.#nextKey;
    this.#nextKey += 1;
    this.#items.set(key, item);
    this.schedule(item.wakeAtMs);
    return key;
  }

  /**
   * Ensures that a tick is scheduled for `wakeAtMs`. Must be called whenever an item's wake time
   * moves earlier.
   */
  schedule(wakeAtMs: number): void {
    const atMs = Math.max(wakeAtMs, this.#lastTickMs + MIN_TICK_MS);
    if (atMs >= this.#tickAtMs) return;
    // Set the new timer before cancelling the old one, so that a stack overflow here can't leave
    // the other items without a timer.
    const cancelTick = this.#clock.schedule(atMs, () => this.#tick());
    this.#cancelTick?.();
    this.#cancelTick = cancelTick;
    this.#tickAtMs = atMs;
  }

  remove(key: number): void {
    this.#items.delete(key);
  }

  /** Returns all items in insertion order. */
  all(): Item[] {
    const entries = this.#items.entries().toSorted(([a], [b]) => a - b);
    return entries.map(([, item]) => item);
  }

  /** Cancels the timer so that it doesn't keep the process alive. */
  stop(): void {
    this.#cancelTick?.();
    this.#tickAtMs = Infinity;
  }

  #tick(): void {
    const nowMs = this.#clock.now();
    this.#lastTickMs = nowMs;
    this.#tickAtMs = Infinity;
    for (const item of this.#items.values()) {
      if (nowMs >= item.wakeAtMs) item.wake(nowMs);
    }
    let nextMs = Infinity;
    for (const { wakeAtMs } of this.#items.values()) nextMs = Math.min(nextMs, wakeAtMs);
    this.schedule(nextMs);
  }
}
