// A map for pending requests, whose keys increase and whose values are soon removed.
//
// A `Map` reallocates its table often under this load. Each old table keeps its values and refers
// to the next table. Once the garbage collector has promoted one table, all later tables survive
// until the next full collection. At 50,000 responses a second, pauses took 12 ms instead of 1 or 2
// ms.

const MIN_SLOTS = 16;
/**
 * A table of up to this size does not shrink. Under a steady load, each batch adds and deletes a
 * few thousand values, and would otherwise allocate new tables.
 */
const KEPT_SLOTS = 16_384;
/** The key of a slot that was never used. A valid key there would hide its displaced value. */
const NO_KEY = -1;

/**
 * Maps whole numbers, 0 or more, to objects. Optimised for increasing keys that are soon deleted.
 */
export class RecentMap<Value extends object> {
  /** The lowest bits of a key select its slot. The number of slots is a power of two. */
  #values: (Value | undefined)[] = Array.from({ length: MIN_SLOTS });
  #keys: number[] = Array.from({ length: MIN_SLOTS }, () => NO_KEY);
  #usedSlots = 0;
  /** The values whose slot was taken by a later key. */
  readonly #displaced = new Map<number, Value>();

  get size(): number {
    return this.#usedSlots + this.#displaced.size;
  }

  /** The number of slots, which determines the memory and the duration of a scan. */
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
    // Keep half of the slots free, so that few values are displaced.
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
   * Returns a copy of all entries, in no particular order. The caller may change the map while it
   * iterates over the copy.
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

  /** Without this, each scan for deadlines would visit the slots of the largest burst. */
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
    // `Array.from` takes several times as long.
    this.#values = Array<Value | undefined>(capacity).fill(undefined);
    this.#keys = Array<number>(capacity).fill(NO_KEY);
    this.#usedSlots = 0;
  }
}
