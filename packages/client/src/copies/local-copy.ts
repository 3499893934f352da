// The read-only map that `client.copy` returns. It's a view of a `CopyFeed`, which owns the records,
// so the application has no way to change them.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { CopyFeed } from "./copy-feed.ts";

/**
 * A read-only map of a table's records that keeps itself up to date. Reads never use the network,
 * and always show the records as they were in the cluster at a single point in time.
 *
 * Values are deeply frozen, except that a value with a byte array is copied on every read.
 * Iterators go through the keys in ascending order, and aren't affected by later updates.
 */
export class LocalCopy<Value> implements ReadonlyMap<string, Value>, AsyncDisposable {
  readonly #feed: CopyFeed;

  /**
   * Use `client.copy` instead of calling this constructor directly.
   *
   * @internal
   */
  constructor(feed: CopyFeed) {
    this.#feed = feed;
    // Without this, `console.log` in Node.js would make the copy look empty.
    const inspect = () => new Map(this);
    Object.defineProperty(this, Symbol.for("nodejs.util.inspect.custom"), { value: inspect });
  }

  /**
   * False during an outage, while the copy is catching up, and once it has stopped. You can still
   * read the records that it had when it was last current.
   */
  get isCurrent(): boolean {
    return this.#feed.isCurrent;
  }

  /** Aborted when the copy stops for good, with a `QuorateError` as the reason. */
  get signal(): AbortSignal {
    return this.#feed.signal;
  }

  /** Stops Vue from wrapping the copy in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "LocalCopy";
  }

  /** The number of records. */
  get size(): number {
    return this.#feed.records.size;
  }

  /** Returns true if the key exists. */
  has(key: string): boolean {
    return this.#feed.records.has(key);
  }

  /** Returns the value for a key, including its prefix, or undefined if the key doesn't exist. */
  get(key: string): Value | undefined {
    return this.#feed.records.get(key) as Value | undefined; // the table's value type
  }

  /** Iterates over the keys that exist now. */
  keys(): MapIterator<string> {
    return this.#feed.records.sortedKeys().values();
  }

  /** Iterates over the values as they are now. */
  values(): MapIterator<Value> {
    // Read them all at once, or a loop that awaits could see only part of a later update.
    return Array.from(this.keys(), (key) => this.get(key) as Value).values(); // the key exists
  }

  /** Iterates over the keys and values as they are now. */
  entries(): MapIterator<[string, Value]> {
    const entryOf = (key: string): [string, Value] => [key, this.get(key) as Value]; // it exists
    return Array.from(this.keys(), entryOf).values();
  }

  [Symbol.iterator](): MapIterator<[string, Value]> {
    return this.entries();
  }

  /** Calls `visit` for each record, like `Map.prototype.forEach`. */
  forEach(
    visit: (value: Value, key: string, map: ReadonlyMap<string, Value>) => void,
    thisArgument?: unknown,
  ): void {
    for (const [key, value] of this) visit.call(thisArgument, value, key, this);
  }

  /**
   * Calls `listener` after each update, with the keys that were written or deleted. An update may
   * combine several commands. Returns a function that removes the listener.
   *
   * If the listener throws or rejects, the error goes to `console.error` and the copy carries on.
   */
  onChange(listener: (keys: readonly string[]) => unknown): () => void {
    checkArgument(schema.callback, "listener", listener);
    const { listeners } = this.#feed;
    // Wrap the listener so that it can be added twice, and each one removed separately.
    const subscription = (keys: readonly string[]): unknown => listener(keys);
    listeners.add(subscription);
    return () => void listeners.delete(subscription);
  }

  /** Stops updating the copy. It's safe to call this more than once. */
  close(): void {
    this.#feed.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }
}
