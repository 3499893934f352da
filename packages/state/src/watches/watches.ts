// The watches of one node, and the entry to this folder. A watched query runs again when a key
// that it has read is written.
//
//   table-watches.ts connects the watches to the tables
//   read-set.ts      the keys that one run has read
//   read-index.ts    finds the watches that have read a written key
//   shared-watch.ts  runs one query, and delivers its results of all equal watches
//   work-queue.ts    limits the time that watches use in each turn of the event loop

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

/** The watches on one state. */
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

  /** The number of open watches. Equal watches count separately. */
  get size(): number {
    return this.#subscriptions.size;
  }

  /**
   * Starts a watch, and returns the function that ends it. The first result comes in a later turn,
   * and includes every write that is applied now. Throws `QUORATE_INPUT_INVALID/notPlainData` if
   * the input is not plain data.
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
   * Reports that an applied effect batch has set or deleted a key. No query runs during this call.
   */
  written(table: string, key: string): void {
    this.#context.readers.written(table, key);
  }

  /** Reports that any key may have changed, as after the installation of a snapshot. */
  replaced(): void {
    for (const watch of this.#byCall.values()) watch.runSoon();
  }

  /** Ends all watches without calling their watchers, and cancels all timers. */
  close(): void {
    this.#isClosed = true;
    for (const subscription of this.#subscriptions) subscription.end();
  }
}

/** Returns a string that is equal for equal calls, and only for them. */
function nameOf(call: Call): string {
  return Array.from(encodeBody(call), (byte) => String.fromCharCode(byte)).join("");
}
