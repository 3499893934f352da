// Finds the item with a key: a hash table with chaining. Not a `Map`, because V8 enters each text that a `Map` is asked for in its own
// table of all texts. With a million keys, that second look-up and its upkeep cost more than the first.

/** An item of a `KeyTable`. The table sets `hash` and `next`. */
export type Chained<Item> = { readonly key: string; hash: number; next: Item | undefined };

const MIN_BUCKETS = 16;
/** Keeps callers from choosing keys that collide. It may differ between servers: the order of the buckets is never visible. */
const seed = (Math.random() * 2 ** 32) | 0;

/** A set of items with different keys. */
export class KeyTable<Item extends Chained<Item>> {
  size = 0;
  /** Their number is a power of two. Most are empty: each step along a chain misses the cache of the processor. */
  #buckets = emptyBuckets<Item>(MIN_BUCKETS);

  get(key: string): Item | undefined {
    const hash = hashOf(key);
    let item = this.#buckets[hash & (this.#buckets.length - 1)];
    while (item !== undefined && (item.hash !== hash || item.key !== key)) item = item.next;
    return item;
  }

  /** Adds an item whose key is not in the table. */
  add(item: Item): void {
    item.hash = hashOf(item.key);
    link(this.#buckets, item);
    this.size += 1;
    if (2 * this.size > this.#buckets.length) this.#resize(2 * this.#buckets.length);
  }

  /** Removes an item that was added. */
  remove(item: Item): void {
    const position = item.hash & (this.#buckets.length - 1);
    let previous = this.#buckets[position];
    if (previous === item) this.#buckets[position] = item.next;
    else {
      while (previous !== undefined && previous.next !== item) previous = previous.next;
      if (previous !== undefined) previous.next = item.next;
    }
    item.next = undefined;
    this.size -= 1;
    if (this.#buckets.length > Math.max(MIN_BUCKETS, 16 * this.size))
      this.#resize(this.#buckets.length / 2);
  }

  #resize(count: number): void {
    const buckets = emptyBuckets<Item>(count);
    for (let item of this.#buckets) {
      while (item !== undefined) {
        const { next } = item;
        link(buckets, item);
        item = next;
      }
    }
    this.#buckets = buckets;
  }
}

function link<Item extends Chained<Item>>(buckets: (Item | undefined)[], item: Item): void {
  const position = item.hash & (buckets.length - 1);
  item.next = buckets[position];
  buckets[position] = item;
}

function emptyBuckets<Item>(count: number): (Item | undefined)[] {
  // oxlint-disable-next-line unicorn/no-new-array -- a length; `Array.from` takes 30 times as long
  return new Array<Item | undefined>(count).fill(undefined);
}

/** Returns 30 bits, which every engine stores without allocating a number. */
function hashOf(key: string): number {
  let hash = seed;
  for (let at = 0; at < key.length; at += 1) {
    hash = Math.imul(hash ^ key.charCodeAt(at), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return Math.imul(hash, 0x85ebca6b) >>> 2;
}
