// A cache of the addresses of recently found records. On the leader, a write looks up its key
// twice: when the command runs, and when it commits. Each search in the tree compares 10 to 25
// records.

import { Hash } from "../data/hash.ts";
import { type Address, NONE } from "./pages.ts";

const PLACES = 4096;

/**
 * A direct-mapped cache. Different keys share a place, so the caller must compare the key of the
 * record that it gets.
 */
export class RecentRecords {
  readonly #addresses = new Int32Array(PLACES);
  /** The epoch in which each address was stored. Only addresses of the current epoch are valid. */
  readonly #epochs = new Float64Array(PLACES);
  #epoch = 1;

  /** Returns the address of some record that exists, or `NONE`. */
  get(place: number): Address {
    return this.#epochs[place] === this.#epoch ? (this.#addresses[place] ?? NONE) : NONE;
  }

  set(place: number, record: Address): void {
    this.#addresses[place] = record;
    this.#epochs[place] = this.#epoch;
  }

  /**
   * Invalidates all addresses. Call it when a record is freed, because that may move any other
   * record.
   */
  clear(): void {
    this.#epoch += 1;
  }
}

/** Returns the place of a key in the cache. A collision only costs a search in the tree. */
export function placeOf(tableId: number, key: string): number {
  const hash = new Hash();
  hash.add(tableId);
  hash.addString(key);
  return hash.finish()[0] & (PLACES - 1);
}
