// The statements of a transaction that have not settled. A callback that forgets an `await` never
// sees the error of that statement, and would commit the other statements without it.

export class PendingStatements {
  readonly #pending = new Set<Promise<unknown>>();
  #previous: Promise<unknown> = Promise.resolve();

  /** Returns the promise for the caller. If nobody awaits it, its rejection is unhandled. */
  track<Value>(statement: Promise<Value>): Promise<Value> {
    // A wrong argument rejects at once, and would no longer be pending when the callback ends.
    const inOrder = this.#previous.then(() => statement);
    statement.catch(() => {});
    this.#previous = inOrder.catch(() => {});
    const tracked: Promise<Value> = inOrder.finally(() => this.#pending.delete(tracked));
    this.#pending.add(tracked);
    return tracked;
  }

  /** Resolves when no statement is pending. Rejects with the first error among them. */
  async finish(): Promise<void> {
    while (this.#pending.size > 0) await Promise.all(this.#pending);
  }

  /** Keeps the pending statements of a failed transaction from ending the process. */
  abandon(): void {
    for (const statement of this.#pending) statement.catch(() => {});
  }
}
