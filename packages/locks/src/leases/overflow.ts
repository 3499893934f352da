// Keeps the waiters that don't fit in a lock's queue in arrival order, so that only the first of
// them has to ask the cluster for a place. Each node or client has one `Overflow`.

/** The subset of `Lease` that `Overflow` needs. */
type Waiter = { readonly claim: { readonly name: string }; retryNow(): void };

export class Overflow {
  /** Waiters by lock name. None of the sets is empty. */
  readonly #waiters = new Map<string, Set<Waiter>>();

  /** Returns true if any waiter is still looking for a place in the lock's queue. */
  hasWaiters(name: string): boolean {
    return this.#waiters.has(name);
  }

  has(waiter: Waiter): boolean {
    return this.#waiters.get(waiter.claim.name)?.has(waiter) === true;
  }

  /** Returns true if a waiter has to let an earlier one find a place first. */
  isBehindAnother(waiter: Waiter): boolean {
    return this.has(waiter) && this.#first(waiter.claim.name) !== waiter;
  }

  /** Adds a waiter at the back, unless it already has a position. */
  add(waiter: Waiter): void {
    const { name } = waiter.claim;
    this.#waiters.set(name, (this.#waiters.get(name) ?? new Set<Waiter>()).add(waiter));
  }

  /** Removes a waiter. If it was the first, this wakes the next one. */
  delete(waiter: Waiter): void {
    const { name } = waiter.claim;
    const waiters = this.#waiters.get(name);
    const wasFirst = this.#first(name) === waiter;
    waiters?.delete(waiter);
    if (waiters?.size === 0) {
      this.#waiters.delete(name);
    } else if (wasFirst) {
      this.#first(name)?.retryNow();
    }
  }

  #first(name: string): Waiter | undefined {
    return this.#waiters.get(name)?.values().next().value;
  }
}
