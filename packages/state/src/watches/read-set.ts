// Records what a single run of a query has read, using a bounded amount of memory. A read set may
// include keys that the query didn't read, which at worst causes an unnecessary rerun. It must
// never leave out a key that was read, or the watch would miss a change.

import type { ReadObserver } from "./read-observer.ts";

/** A read of a single key or, if `isPrefix` is true, of every key that starts with `key`. */
export type Read = { readonly table: string; readonly key: string; readonly isPrefix: boolean };

type TableReads = {
  readonly keys: Set<string>;
  readonly prefixes: Set<string>;
  /**
   * Once `keys` and `prefixes` grow too large, they're replaced by the common prefix of all reads.
   */
  sharedPrefix: string | undefined;
};

/** The maximum number of keys and prefixes tracked individually for each table. */
export const maxReadsPerTable = 1024;
/**
 * Keys and prefixes longer than this are truncated and treated as prefixes. This also bounds the
 * number of lookups that `ReadIndex` does for each write.
 */
const MAX_READ_LENGTH = 256;

/** Collects the reads made during a single run of a query. */
export class ReadSet implements ReadObserver {
  /** The number of key lookups, including repeated lookups of the same key. */
  lookups = 0;
  scans = 0;
  readsTime = false;
  readonly #tables = new Map<string, TableReads>();

  onKey(table: string, key: string): void {
    this.lookups += 1;
    this.#add({ table, key, isPrefix: key.length > MAX_READ_LENGTH });
  }

  onScan(table: string, prefix: string): void {
    this.scans += 1;
    this.#add({ table, key: prefix, isPrefix: true });
  }

  onTime(): void {
    this.readsTime = true;
  }

  /** Returns a list of keys and prefixes that together cover everything the query read. */
  list(): Read[] {
    const reads: Read[] = [];
    for (const [table, { keys, prefixes, sharedPrefix }] of this.#tables) {
      for (const key of keys) reads.push({ table, key, isPrefix: false });
      for (const key of prefixes) reads.push({ table, key, isPrefix: true });
      if (sharedPrefix !== undefined) reads.push({ table, key: sharedPrefix, isPrefix: true });
    }
    return reads;
  }

  #add(read: Read): void {
    const reads = this.#readsOf(read.table);
    const key = read.key.slice(0, MAX_READ_LENGTH);
    if (reads.sharedPrefix !== undefined) {
      reads.sharedPrefix = commonPrefix(reads.sharedPrefix, key);
      return;
    }
    const { keys, prefixes } = reads;
    if (read.isPrefix) {
      prefixes.add(key);
    } else {
      keys.add(key);
    }
    if (keys.size + prefixes.size <= maxReadsPerTable) return;
    reads.sharedPrefix = [...keys, ...prefixes].reduce(commonPrefix);
    keys.clear();
    prefixes.clear();
  }

  #readsOf(table: string): TableReads {
    return this.#tables.getOrInsertComputed(table, () => ({
      keys: new Set(),
      prefixes: new Set(),
      sharedPrefix: undefined,
    }));
  }
}

function commonPrefix(one: string, other: string): string {
  if (other.startsWith(one)) return one;
  let length = 0;
  while (one[length] === other[length]) length += 1;
  return one.slice(0, length);
}
