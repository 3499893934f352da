// A map for tracking pending requests, which have increasing keys and are removed soon after
// they're added.
//
// With this access pattern, a built-in `Map` keeps reallocating its hash table. Each old table
// retains its values and points to its replacement, so once the garbage collector promotes one
// table, all later ones survive until the next full collection. At 50,000 responses per second,
// that increased GC pauses from 1–2 ms to 12 ms.

const MIN_SLOTS = 16;
/**
 * Tables never shrink below this size. Under steady load, each batch adds and deletes a few
 * thousand values, which would otherwise cause constant reallocation.
 */
const KEPT_SLOTS = 16_384;
/**
 * Marks a slot that has never been used. It must not be a valid key, or `get` would miss that key's
 * value in the displaced map.
 */
const NO_KEY = -1;

/**
 * Maps non-negative integers to objects. Optimized for increasing keys that are deleted soon after
 * being added.
 */
export class RecentMap<Value extends object> {
  /** The number of slots is always a power of two, so a key's low bits determine its slot. */
  #values: (Value | undefined)[] = Array.from({ length: MIN_SLOTS });
  #keys: number[] = Array.from({ length: MIN_SLOTS }, () => NO_KEY);
  #usedSlots = 0;
  /** Holds values that were evicted from their slot by a later key. */
  readonly #displaced = new Map<number, Value>();

  get size(): number {
    return this.#usedSlots + this.#displaced.size;
  }

  /** The number of slots, which determines memory use and how long a full scan takes. */
  get capacity(): number {
    return this.#values.length;
  }

  get(key: number): Value | undefined {
    const slot = this.#slotOf(key);
    return this.#keys[slot] === key ? this.#values[slot] : this.#displaced.get(key);
  }

  set(key: number, value: Value): void {
    if (this.#displaced.size > 0 && this.#displaced.has(key)) {
      this.#displaced.set(key, value);
      return;
    }
    // Keep at least half of the slots free so that collisions are rare.
    if (2 * this.#usedSlots >= this.capacity) this.#resize(2 * this.capacity);
    this.#put(key, value);
  }

  delete(key: number): void {
    const slot = this.#slotOf(key);
    if (this.#keys[slot] === key && this.#values[slot] !== undefined) {
      this.#values[slot] = undefined;
      this.#usedSlots -= 1;
      this.#shrinkIfSparse();
    } else if (this.#displaced.size > 0) this.#displaced.delete(key);
  }

  /**
   * Returns all entries in no particular order. The result is a copy, so it's safe to modify the
   * map while iterating over it.
   */
  entries(): (readonly [number, Value])[] {
    if (this.size === 0) return [];
    const entries = [...this.#displaced];
    for (let slot = 0; slot < this.capacity; slot += 1) {
      const value = this.#values[slot];
      if (value !== undefined) entries.push([this.#keys[slot] ?? 0, value]);
    }
    return entries;
  }

  /** Returns a copy of all values, in no particular order. */
  values(): Value[] {
    if (this.size === 0) return [];
    const inSlots = this.#values.filter((value) => value !== undefined);
    return [...this.#displaced.values(), ...inSlots];
  }

  clear(): void {
    this.#displaced.clear();
    this.#allocate(MIN_SLOTS);
  }

  #slotOf(key: number): number {
    return key & (this.capacity - 1);
  }

  #put(key: number, value: Value): void {
    const slot = this.#slotOf(key);
    const before = this.#values[slot];
    const keyBefore = this.#keys[slot];
    if (before === undefined) this.#usedSlots += 1;
    else if (keyBefore !== undefined && keyBefore !== key) {
      this.#displaced.set(keyBefore, before);
    }
    this.#values[slot] = value;
    this.#keys[slot] = key;
  }

  /**
   * Shrinks the table after a burst, so that later deadline scans don't have to visit lots of empty
   * slots.
   */
  #shrinkIfSparse(): void {
    const isSparse = 8 * this.#usedSlots < this.capacity;
    if (isSparse && this.capacity > KEPT_SLOTS) this.#resize(this.capacity / 2);
  }

  #resize(capacity: number): void {
    const values = this.#values;
    const keys = this.#keys;
    this.#allocate(capacity);
    for (let slot = 0; slot < values.length; slot += 1) {
      const value = values[slot];
      if (value !== undefined) this.#put(keys[slot] ?? 0, value);
    }
  }

  #allocate(capacity: number): void {
    // `Array(n).fill` is several times faster than `Array.from`.
    this.#values = Array<Value | undefined>(capacity).fill(undefined);
    this.#keys = Array<number>(capacity).fill(NO_KEY);
    this.#usedSlots = 0;
  }
}
