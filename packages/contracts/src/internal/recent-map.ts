// A map for pending requests: its keys are increasing numbers, and most values are removed soon after they were added.
//
// A `Map` would work too, but it reallocates its table frequently when entries are added and removed. An old table keeps its
// values and refers to the next table. Once the garbage collector has promoted one of them, all later tables survive until
// the next full collection. Measured at 50,000 answers a second: pauses of 12 ms instead of 1 or 2 ms.

const MIN_PLACES = 16;

/**
 * Maps whole numbers from 0 on to values. Optimised for increasing numbers whose values are removed soon. Values cannot be
 * `undefined`.
 */
export class RecentMap<Value extends object> {
  /** A number is stored at the place of its lowest bits; the number of places is a power of two. */
  #values: (Value | undefined)[] = Array.from({ length: MIN_PLACES });
  #numbers: number[] = Array.from({ length: MIN_PLACES }, () => 0);
  #inPlace = 0;
  /** Values whose place was needed by a later number. */
  readonly #displaced = new Map<number, Value>();

  get size(): number {
    return this.#inPlace + this.#displaced.size;
  }

  get(number: number): Value | undefined {
    const place = this.#placeOf(number);
    return this.#numbers[place] === number ? this.#values[place] : this.#displaced.get(number);
  }

  /** Stores a value; replaces the value with the same number. */
  set(number: number, value: Value): void {
    if (this.#displaced.size > 0 && this.#displaced.has(number)) {
      this.#displaced.set(number, value);
      return;
    }
    // Keep half of the places free, so that long-lived values displace few others.
    if (2 * this.#inPlace >= this.#values.length) this.#grow();
    this.#put(number, value);
  }

  delete(number: number): void {
    const place = this.#placeOf(number);
    if (this.#numbers[place] === number && this.#values[place] !== undefined) {
      this.#values[place] = undefined;
      this.#inPlace -= 1;
    } else if (this.#displaced.size > 0) this.#displaced.delete(number);
  }

  /** Returns a copy of all numbers with their values, in no particular order. The map may be changed during the iteration. */
  entries(): (readonly [number, Value])[] {
    if (this.size === 0) return [];
    const entries = [...this.#displaced];
    this.#values.forEach(
      (value, place) => value && entries.push([this.#numbers[place] ?? 0, value]),
    );
    return entries;
  }

  /** Returns a copy of all values, in no particular order. */
  values(): Value[] {
    return this.size === 0
      ? []
      : [...this.#displaced.values()].concat(this.#values.filter((value) => value !== undefined));
  }

  clear(): void {
    this.#displaced.clear();
    this.#values.fill(undefined);
    this.#inPlace = 0;
  }

  #placeOf(number: number): number {
    return number & (this.#values.length - 1);
  }

  #put(number: number, value: Value): void {
    const place = this.#placeOf(number);
    const before = this.#values[place];
    const numberBefore = this.#numbers[place];
    if (before === undefined) this.#inPlace += 1;
    else if (numberBefore !== undefined && numberBefore !== number)
      this.#displaced.set(numberBefore, before);
    this.#values[place] = value;
    this.#numbers[place] = number;
  }

  #grow(): void {
    const [values, numbers] = [this.#values, this.#numbers];
    this.#values = Array.from({ length: 2 * values.length });
    this.#numbers = Array.from({ length: 2 * values.length }, () => 0);
    this.#inPlace = 0;
    for (const [place, value] of values.entries()) {
      if (value !== undefined) this.#put(numbers[place] ?? 0, value);
    }
  }
}
