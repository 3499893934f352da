// Tracks the statements in a transaction whose results the callback hasn't received yet. Without
// this, a callback that forgot an `await` would miss that statement's error and commit the rest of
// the transaction without it.

import { rethrowAtCaller } from "@quorate/contracts/internal";

export class PendingStatements {
  readonly #pending = new Set<Promise<unknown>>();
  #previous: Promise<unknown> = Promise.resolve();

  /**
   * Tracks a statement and returns the promise to give to the caller. That promise never triggers
   * an unhandled rejection.
   */
  track<Value>(statement: Promise<Value>): Promise<Value> {
    // Settle statements in order. Otherwise a statement with an invalid argument would reject
    // immediately, and no longer be pending when the callback returns.
    const inOrder = this.#previous.then(() => statement);
    statement.catch(() => {});
    this.#previous = inOrder.catch(() => {});
    this.#pending.add(inOrder);
    const forget = () => void this.#pending.delete(inOrder);
    inOrder.then(forget, () => {});
    return ObservedPromise.of(inOrder, () => void inOrder.catch(forget));
  }

  /**
   * Waits for all pending statements. Rejects with the first error that the callback didn't
   * receive.
   */
  async finish(): Promise<void> {
    while (this.#pending.size > 0) await Promise.all(this.#pending);
  }
}

/**
 * A promise that reports whenever its result is used. This has to be a subclass, because `await`
 * doesn't call `then` on a native `Promise`.
 */
class ObservedPromise<Value> extends Promise<Value> {
  #use: (() => Promise<Value>) | undefined;

  static of<Value>(source: Promise<Value>, onUse: () => void): Promise<Value> {
    const promise = new ObservedPromise<Value>((resolve) => resolve(source));
    promise.catch(() => {});
    promise.#use = () => {
      onUse();
      return source.catch(rethrowAtCaller);
    };
    return promise;
  }

  // oxlint-disable-next-line unicorn/no-thenable
  override then<Fulfilled = Value, Rejected = never>(
    onFulfilled?: ((value: Value) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    if (this.#use === undefined) return super.then(onFulfilled, onRejected);
    return this.#use().then(onFulfilled, onRejected);
  }
}
