// A hash of a whole database that is updated page by page: the XOR of one value for each page.

export class PageHash {
  #high: number;
  #low: number;

  /** Continues from the result of `toString`. */
  constructor(digits = "0000000000000000") {
    this.#high = Number.parseInt(digits.slice(0, 8), 16);
    this.#low = Number.parseInt(digits.slice(8), 16);
  }

  /** Adds a version of a page, or removes it again. A page of zeros changes nothing. */
  toggle(pageNumber: number, checksum: number): void {
    if (checksum === 0) return;
    const mixed = mix(checksum ^ mix(pageNumber));
    this.#high ^= mixed;
    this.#low ^= mix(mixed + pageNumber);
  }

  /** Returns 16 hexadecimal digits. */
  toString(): string {
    return hexOf(this.#high) + hexOf(this.#low);
  }
}

/** The finalizer of MurmurHash3. Without it, equal changes of two pages would cancel each other. */
function mix(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

function hexOf(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}
