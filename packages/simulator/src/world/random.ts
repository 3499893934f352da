// The only source of randomness in a simulation: generators that are derived from one seed.

/** A random number generator. The same seed gives the same sequence on every machine. */
export class SeededRandom {
  #a: number;
  #b: number;
  #c: number;
  #counter = 1;

  /** `seed` is any safe integer. */
  constructor(seed: number) {
    this.#a = seed | 0;
    this.#b = Math.floor(seed / 2 ** 32) | 0;
    this.#c = 0x9e3779b9 | 0;
    // Similar seeds give similar first outputs, so discard those outputs.
    for (let round = 0; round < 12; round++) this.#next32();
  }

  /** Returns a number from 0, inclusive, to 1, exclusive. */
  readonly next = (): number => this.#next32() / 2 ** 32;

  /** Returns true with this probability. */
  chance(probability: number): boolean {
    return probability > 0 && this.next() < probability;
  }

  /** Returns a number from `min`, inclusive, to `max`, exclusive. */
  between(min: number, max: number): number {
    return min + this.next() * (max - min);
  }

  /** Returns a whole number from 0 to `below - 1`. */
  integer(below: number): number {
    return Math.floor(this.next() * below);
  }

  /** Returns a random item. Throws if the list is empty. */
  pick<T>(list: readonly T[]): T {
    const picked = list[this.integer(list.length)];
    if (picked === undefined) throw new RangeError("cannot pick from an empty list");
    return picked;
  }

  /**
   * Returns a number with the median `typical` and a heavy tail up to `max`. It avoids `Math.log`
   * and `Math.pow`, whose results differ between JavaScript engines.
   */
  heavyTail(typical: number, max: number): number {
    return Math.min(max, (typical * 0.5) / (1 - this.next()));
  }

  /** Returns an independent generator, so that draws of one part do not change those of another. */
  fork(): SeededRandom {
    return new SeededRandom(this.#next32() * 2 ** 20 + (this.#next32() >>> 12));
  }

  /** The sfc32 generator. */
  #next32(): number {
    const sum = (this.#a + this.#b + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + sum) | 0;
    return sum >>> 0;
  }
}
