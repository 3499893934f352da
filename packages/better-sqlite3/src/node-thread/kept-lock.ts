// Holds on to a lock even if its lease runs out, which happens whenever a long statement blocks the
// leader and keeps it from processing renewals.
//
// The cluster's clock stops while the leader is blocked, so the old claim is still valid when the
// statement ends. A new claim that's queued behind it therefore gets the lock next, provided that
// everyone else uses `tryAcquire`. That doesn't help if this process was paused instead.

import type { Lock, Locks } from "@quorate/locks";

export class KeptLock {
  readonly #locks: Locks;
  readonly #claims: Lock[] = [];
  readonly #released = new AbortController();
  #wasLost = Promise.resolve(false);

  constructor(locks: Locks, lock: Lock) {
    this.#locks = locks;
    this.#keep(lock);
  }

  /** Resolves with true if a claim expired in the cluster, so that others could take the lock. */
  wasLost(): Promise<boolean> {
    // Reading `aborted` ends an expired lease, even if its timer hasn't fired yet.
    void this.#claims.at(-1)?.signal.aborted;
    return this.#wasLost;
  }

  async release(): Promise<void> {
    this.#released.abort();
    await Promise.all(this.#claims.splice(0).map((claim) => claim.release()));
  }

  #keep(lock: Lock): void {
    const { signal } = this.#released;
    this.#claims.push(lock);
    if (signal.aborted) void this.release();
    lock.signal.addEventListener("abort", () => {
      if (signal.aborted) return;
      // If the cluster doesn't respond, its clock has probably stopped too.
      const hasExpired = this.#locks.inspect(lock.name).then(
        (holder) => holder?.token !== lock.token,
        () => false,
      );
      this.#wasLost = this.#wasLost.then((wasLost) => wasLost || hasExpired);
      // This only fails if the lock has been released or the node has stopped.
      this.#locks.acquire(lock.name, { signal }).then(
        (claim) => this.#keep(claim),
        () => {},
      );
    });
  }
}
