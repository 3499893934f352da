// A hash of a whole database that is updated page by page: the XOR of one value for each page.

import { Hash } from "@quorate/state/internal";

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
    // Without the hash, equal changes of two pages would cancel each other.
    const hash = new Hash();
    hash.add(pageNumber);
    hash.add(checksum);
    const [high, low] = hash.finish();
    this.#high ^= high;
    this.#low ^= low;
  }

  /** Returns 16 hexadecimal digits. */
  toString(): string {
    return hexOf(this.#high) + hexOf(this.#low);
  }
}

function hexOf(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}
