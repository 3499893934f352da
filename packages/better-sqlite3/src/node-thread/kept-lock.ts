// Keeps hold of a lock while the leader is blocked by a long SQL statement.
//
// A blocked leader can't process renewals, so our lease appears to expire locally. However, the
// cluster's clock stops too, which means that we still own the lock when the statement ends. We
// therefore queue a new request for the lock right away. Other processes only use `tryAcquire` and
// never join the queue, so we're guaranteed to be next.
//
// This doesn't help if it's our own process that was paused, because the lock then really does
// expire.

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

  /**
   * Resolves with true if the lock really expired, which means another process may have held it.
   */
  wasLost(): Promise<boolean> {
    // The lease may have expired without its timer having fired yet. Reading `aborted` has the side
    // effect of making the lock check its lease immediately.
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
