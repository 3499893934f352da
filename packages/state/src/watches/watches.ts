// Manages a node's watches, and is the entry point for this directory. A watched query is rerun
// whenever there's a write to a key that it read.
//
//   table-watches.ts connects watches to tables
//   read-set.ts      records the keys read during a run
//   read-index.ts    finds the watches affected by a write
//   shared-watch.ts  runs a query once on behalf of all identical watches
//   work-queue.ts    limits the time spent on watches in each event loop turn

import { type Call, copyCall, encodeBody } from "../protocol/call.ts";
import { ReadIndex } from "./read-index.ts";
import {
  SharedWatch,
  type Subscription,
  type WatchContext,
  type WatchedState,
  type Watcher,
} from "./shared-watch.ts";
import { WorkQueue } from "./work-queue.ts";

/** Manages all watches on a single `WatchedState`. */
export class Watches {
  readonly #context: WatchContext;
  readonly #byCall = new Map<string, SharedWatch>();
  readonly #subscriptions = new Set<Subscription>();
  #isClosed = false;

  constructor(state: WatchedState) {
    const { clock } = state;
    this.#context = {
      state,
      readers: new ReadIndex((watch) => watch.invalidate()),
      queues: {
        new: new WorkQueue(clock),
        cheap: new WorkQueue(clock),
        expensive: new WorkQueue(clock),
      },
    };
  }

  /** The number of open watches. Identical watches are counted separately. */
  get size(): number {
    return this.#subscriptions.size;
  }

  /**
   * Starts a watch and returns a function that stops it. The first result is delivered in a later
   * event loop turn, and reflects every write applied before this call. Throws
   * `QUORATE_INPUT_INVALID/notPlainData` if the input isn't plain data.
   */
  add(call: Call, watcher: Watcher): () => void {
    if (this.#isClosed) return () => {};
    const name = nameOf(call);
    const watch = this.#byCall.get(name) ?? new SharedWatch(copyCall(call), this.#context);
    const end = (): void => {
      if (!this.#subscriptions.delete(subscription)) return;
      watch.delete(subscription);
      if (watch.isEmpty) this.#byCall.delete(name);
    };
    const subscription: Subscription = {
      isEncoded: watcher.isEncoded,
      onResult: (result, index) => watcher.onResult(result, index),
      onError: (error) => watcher.onError(error),
      end,
    };
    this.#byCall.set(name, watch);
    this.#subscriptions.add(subscription);
    watch.add(subscription);
    return end;
  }

  /**
   * Notifies watches that an applied effect batch has set or deleted a key. Affected queries are
   * rerun later, never during this call.
   */
  written(table: string, key: string): void {
    this.#context.readers.written(table, key);
  }

  /**
   * Notifies watches that any key may have changed, for example because a snapshot was installed.
   */
  replaced(): void {
    for (const watch of this.#byCall.values()) watch.runSoon();
  }

  /** Stops all watches without notifying their watchers, and cancels any pending timers. */
  close(): void {
    this.#isClosed = true;
    for (const subscription of this.#subscriptions) subscription.end();
  }
}

/** Returns a map key for a call. Two calls have the same key if and only if they're identical. */
function nameOf(call: Call): string {
  return Array.from(encodeBody(call), (byte) => String.fromCharCode(byte)).join("");
}
