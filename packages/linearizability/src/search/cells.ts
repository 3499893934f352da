// Array and bit set helpers for the search. Out-of-range access throws, so that a bug in the search
// can't silently produce a wrong verdict.

/** Returns the number at `index`, or throws if the index is out of range. */
export function at(cells: Int32Array | Uint32Array | readonly number[], index: number): number {
  const value = cells[index];
  if (value === undefined) {
    throw new RangeError(`index ${index} is out of range for length ${cells.length}`);
  }
  return value;
}

/**
 * Returns the object at `index`, or throws if the index is out of range. This is kept separate from
 * `at` so that V8 can optimize `at` for numbers.
 */
export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined) {
    throw new RangeError(`index ${index} is out of range for length ${items.length}`);
  }
  return item;
}

export function hasBit(words: Uint32Array, bit: number): boolean {
  return (at(words, bit >>> 5) & (1 << (bit & 31))) !== 0;
}

export function flipBit(words: Uint32Array, bit: number): void {
  words[bit >>> 5] = at(words, bit >>> 5) ^ (1 << (bit & 31));
}

/** Creates an empty bit set large enough to hold `bits` bits. */
export function bitWords(bits: number): Uint32Array {
  return new Uint32Array(Math.max(1, (bits + 31) >>> 5));
}

/**
 * Hashes an integer to 32 bits. XORing these hashes together gives a good hash for a set of
 * integers.
 */
export function scramble(number: number): number {
  let bits = Math.imul(number ^ 0x9e3779b9, 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  bits = Math.imul(bits ^ (bits >>> 16), 0x27d4eb2f);
  return bits ^ (bits >>> 15);
}
