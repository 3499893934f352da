// Caches the addresses of records that were looked up recently. The leader looks up every written
// key twice, once when the command runs and again when it commits, and each tree search takes 10 to
// 25 key comparisons.

import { Hash } from "../data/hash.ts";
import { type Address, NONE } from "./pages.ts";

const PLACES = 4096;

/**
 * A direct-mapped cache. Different keys can map to the same entry, so the caller must check that
 * the returned record has the key it's looking for.
 */
export class RecentRecords {
  readonly #addresses = new Int32Array(PLACES);
  /** The epoch in which each address was cached. Addresses from earlier epochs are stale. */
  readonly #epochs = new Float64Array(PLACES);
  #epoch = 1;

  /** Returns `NONE` or the address of a live record, which may belong to a different key. */
  get(place: number): Address {
    return this.#epochs[place] === this.#epoch ? (this.#addresses[place] ?? NONE) : NONE;
  }

  set(place: number, record: Address): void {
    this.#addresses[place] = record;
    this.#epochs[place] = this.#epoch;
  }

  /**
   * Invalidates all cached addresses. Must be called whenever a record is freed, because freeing
   * can move any other record.
   */
  clear(): void {
    this.#epoch += 1;
  }
}

/**
 * Hashes a key to its cache entry. Collisions are harmless, since the lookup falls back to the
 * tree.
 */
export function bucketOf(tableId: number, key: string): number {
  const hash = new Hash();
  hash.add(tableId);
  hash.addString(key);
  return hash.finish()[0] & (PLACES - 1);
}
