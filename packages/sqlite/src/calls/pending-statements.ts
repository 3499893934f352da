// The statements of a transaction whose results its callback has not received. A callback that
// forgets an `await` never sees the error of that statement, and would commit the other statements
// without it.

import { rethrowAtCaller } from "@quorate/contracts/internal";

export class PendingStatements {
  readonly #pending = new Set<Promise<unknown>>();
  #previous: Promise<unknown> = Promise.resolve();

  /** Returns the promise for the caller. Its rejection never counts as unhandled. */
  track<Value>(statement: Promise<Value>): Promise<Value> {
    // A wrong argument rejects at once, and would no longer be pending when the callback ends.
    const inOrder = this.#previous.then(() => statement);
    statement.catch(() => {});
    this.#previous = inOrder.catch(() => {});
    this.#pending.add(inOrder);
    const forget = () => void this.#pending.delete(inOrder);
    inOrder.then(forget, () => {});
    return ObservedPromise.of(inOrder, () => void inOrder.catch(forget));
  }

  /** Resolves when no statement is pending. Rejects with the first error that was not received. */
  async finish(): Promise<void> {
    while (this.#pending.size > 0) await Promise.all(this.#pending);
  }
}

/** Reports each use of its result. `await` calls `then` only for a subclass of `Promise`. */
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
