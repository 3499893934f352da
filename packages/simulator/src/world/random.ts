// Random number generators derived from a single seed. These are the only source of randomness in a
// simulation.

/**
 * A pseudorandom number generator that produces the same sequence for a given seed on every
 * platform.
 */
export class SeededRandom {
  #a: number;
  #b: number;
  #c: number;
  #counter = 1;

  /** `seed` can be any safe integer. */
  constructor(seed: number) {
    this.#a = seed | 0;
    this.#b = Math.floor(seed / 2 ** 32) | 0;
    this.#c = 0x9e3779b9 | 0;
    // Discard the first few outputs, because they're similar for similar seeds.
    for (let round = 0; round < 12; round++) this.#next32();
  }

  /** Returns a number in the range [0, 1). */
  readonly next = (): number => this.#next32() / 2 ** 32;

  /** Returns true with the given probability. */
  chance(probability: number): boolean {
    return probability > 0 && this.next() < probability;
  }

  /** Returns a number in the range [`min`, `max`). */
  between(min: number, max: number): number {
    return min + this.next() * (max - min);
  }

  /** Returns an integer from 0 to `below - 1`, inclusive. */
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
   * Samples a heavy-tailed distribution with a median of `typical`, capped at `max`. We avoid
   * `Math.log` and `Math.pow` because their results differ between JavaScript engines.
   */
  heavyTail(typical: number, max: number): number {
    return Math.min(max, (typical * 0.5) / (1 - this.next()));
  }

  /**
   * Returns an independent generator, so that drawing numbers in one part of the simulation doesn't
   * affect the numbers drawn in another.
   */
  fork(): SeededRandom {
    return new SeededRandom(this.#next32() * 2 ** 20 + (this.#next32() >>> 12));
  }

  /** Returns the next 32 bits, using the sfc32 algorithm. */
  #next32(): number {
    const sum = (this.#a + this.#b + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + sum) | 0;
    return sum >>> 0;
  }
}
