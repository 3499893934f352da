// One timer for the deadlines and pauses of many calls. A timer for each call would cost more than
// running its command.

import type { Clock } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";

export type Wakeable = {
  /** The monotonic time at which `wake` is due; Infinity for never. */
  readonly wakeAtMs: number;
  wake(nowMs: number): void;
};

/** The shortest time between two ticks. Each tick visits all items. */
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

  /** Returns the key for `remove`. */
  add(item: Item): number {
    const key = this.#nextKey;
    this.#nextKey += 1;
    this.#items.set(key, item);
    this.schedule(item.wakeAtMs);
    return key;
  }

  /** Plans a tick for this time. Call it when `wakeAtMs` of an item has become earlier. */
  schedule(wakeAtMs: number): void {
    const atMs = Math.max(wakeAtMs, this.#lastTickMs + MIN_TICK_MS);
    if (atMs >= this.#tickAtMs) return;
    // If the caller's stack overflows here, the other items keep their timer.
    const cancelTick = this.#clock.schedule(atMs, () => this.#tick());
    this.#cancelTick?.();
    this.#cancelTick = cancelTick;
    this.#tickAtMs = atMs;
  }

  remove(key: number): void {
    this.#items.delete(key);
  }

  /** Returns the items in the order in which they were added. */
  all(): Item[] {
    const entries = this.#items.entries().toSorted(([a], [b]) => a - b);
    return entries.map(([, item]) => item);
  }

  /** Cancels the timer, so that it keeps no process alive. */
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
