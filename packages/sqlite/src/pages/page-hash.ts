// An incremental hash of the whole database. It's the XOR of a hash of each page, so it can be
// updated one page at a time.

import { Hash } from "@quorate/state/internal";

export class PageHash {
  #high: number;
  #low: number;

  /** Restores a hash from the output of `toString`. */
  constructor(digits = "0000000000000000") {
    this.#high = Number.parseInt(digits.slice(0, 8), 16);
    this.#low = Number.parseInt(digits.slice(8), 16);
  }

  /**
   * Adds a page version to the hash, or removes it if it was already added. All-zero pages don't
   * affect the hash.
   */
  toggle(pageNumber: number, checksum: number): void {
    if (checksum === 0) return;
    // Hash the page number together with the checksum. Otherwise identical changes to two pages
    // would cancel each other out.
    const hash = new Hash();
    hash.add(pageNumber);
    hash.add(checksum);
    const [high, low] = hash.finish();
    this.#high ^= high;
    this.#low ^= low;
  }

  /** Returns the hash as 16 hexadecimal digits. */
  toString(): string {
    return hexOf(this.#high) + hexOf(this.#low);
  }
}

function hexOf(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}
