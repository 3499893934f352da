// Keeps hold of a lock while the leader is blocked by a long SQL statement.
//
// A blocked leader can't process renewals, so our lease appears to expire locally. However, the
// cluster's clock stops too, which means that we still own the lock when the statement ends. We
// therefore queue a new request for the lock right away. Other processes only use `tryAcquire` and
// never join the queue, so we're guaranteed to be next.
//
// This doesn't help if it's our own process that was paused, because the lock then really does
// expire.

import { codeOf } from "@quorate/contracts";
import type { Lock, Locks } from "@quorate/locks";

/** The errors of a query that has waited in vain for a leader's response. */
const silenceCodes = new Set<string | undefined>(["QUORATE_READ_TIMEOUT", "QUORATE_NO_LEADER"]);

export class KeptLock {
  readonly #locks: Locks;
  readonly #claims: Lock[] = [];
  readonly #released = new AbortController();
  #wasLost = Promise.resolve(false);
  /** The claims whose leases ran out, and that the cluster hasn't told us about yet. */
  readonly #inDoubt = new Set<Lock>();

  constructor(locks: Locks, lock: Lock) {
    this.#locks = locks;
    this.#keep(lock);
  }

  /**
   * Resolves with true if the lock really expired, which means another process may have held it.
   * Rejects if that's in doubt and the cluster doesn't respond.
   */
  wasLost(): Promise<boolean> {
    // The lease may have expired without its timer having fired yet. Reading `aborted` has the side
    // effect of making the lock check its lease immediately.
    void this.#claims.at(-1)?.signal.aborted;
    const [doubted] = this.#inDoubt;
    if (doubted === undefined) return this.#wasLost;
    // This query only limits how long the caller waits.
    const responded = this.#locks.inspect(doubted.name);
    return Promise.race([this.#wasLost, responded.then(() => this.#wasLost)]);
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
      this.#inDoubt.add(lock);
      const hasExpired = this.#hasExpired(lock).finally(() => this.#inDoubt.delete(lock));
      this.#wasLost = this.#wasLost.then((wasLost) => wasLost || hasExpired);
      // This only fails if the lock has been released or the node has stopped.
      this.#locks.acquire(lock.name, { signal }).then(
        (claim) => this.#keep(claim),
        () => {},
      );
    });
  }

  /** Asks until the cluster responds, because a blocked leader looks the same as a partition. */
  async #hasExpired({ name, token }: Lock): Promise<boolean> {
    while (!this.#released.signal.aborted) {
      try {
        return (await this.#locks.inspect(name))?.token !== token;
      } catch (error) {
        if (!silenceCodes.has(codeOf(error))) break;
      }
    }
    return true;
  }
}
