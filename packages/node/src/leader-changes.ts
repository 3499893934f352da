// Provides retry delays that end early when a new leader is discovered. Reads and migrations back
// off between attempts, but there's no reason to keep waiting once the election is over.

import type { Clock } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";

/** Tracks the pauses in progress on a node so that a leader change can cut them short. */
export class LeaderChanges {
  readonly #waits = new RecentMap<() => void>();
  #nextKey = 0;
  #count = 0;

  /** The number of times that this node has learned of a new leader. */
  get count(): number {
    return this.#count;
  }

  /** Wakes everything that's waiting in `pause`. */
  onNewLeader(): void {
    this.#count += 1;
    for (const end of this.#waits.values()) end();
    this.#waits.clear();
  }

  /**
   * Resolves after `ms` milliseconds, or sooner if a new leader is discovered or the signal is
   * aborted.
   */
  async pause(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const key = this.#nextKey++;
    this.#waits.set(key, resolve);
    const cancelTimer = clock.schedule(clock.now() + ms, resolve);
    const onAbort = () => resolve();
    signal?.addEventListener("abort", onAbort);
    await promise;
    signal?.removeEventListener("abort", onAbort);
    cancelTimer();
    this.#waits.delete(key);
  }
}
