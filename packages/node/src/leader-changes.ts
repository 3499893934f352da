// Ends the waits of calls when a new leader is known. A call that was sent to a leader whose
// machine has vanished gets no error, and would otherwise wait for its timeout before it is
// repeated.

import type { Clock } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/adapter-kit";
import { outcomeUnknown } from "./errors.ts";

/** The attempts and pauses of one node that end when another leader is elected. */
export class LeaderChanges {
  readonly #waits = new RecentMap<() => void>();
  #nextKey = 0;
  #count = 0;

  /** The number of leaders that this node has had. */
  get count(): number {
    return this.#count;
  }

  /** Ends all waits. */
  onNewLeader(): void {
    this.#count += 1;
    for (const end of this.#waits.values()) end();
    this.#waits.clear();
  }

  /**
   * Settles like `attempt`, or rejects with an unknown outcome when a new leader is known first.
   */
  async during<T>(attempt: Promise<T>): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const key = this.#nextKey++;
    this.#waits.set(key, () => reject(outcomeUnknown("the leader changed before it answered")));
    attempt.then(resolve, reject);
    try {
      return await promise;
    } finally {
      this.#waits.delete(key);
    }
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
