// Pauses that end early when a new leader is known. A read or a migration pauses between its
// attempts, and should not wait any longer once the election is over.

import type { Clock } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";

/** The pauses in progress on one node. */
export class LeaderChanges {
  readonly #waits = new RecentMap<() => void>();
  #nextKey = 0;
  #count = 0;

  /** The number of leaders that this node has had. */
  get count(): number {
    return this.#count;
  }

  /** Ends all pauses. */
  onNewLeader(): void {
    this.#count += 1;
    for (const end of this.#waits.values()) end();
    this.#waits.clear();
  }

  /** Resolves after `ms` milliseconds, or earlier when a new leader is known or on an abort. */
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
