// The reads of one run of a query, in bounded memory. A read set may cover more keys than the query
// has read, which only costs a needless run. It never covers fewer keys, because the watch would
// then miss a change.

import type { ReadObserver } from "./read-observer.ts";

/** A read of one key. If `isPrefix` is true, it covers all keys that begin with `key`. */
export type Read = { readonly table: string; readonly key: string; readonly isPrefix: boolean };

type TableReads = {
  readonly keys: Set<string>;
  readonly prefixes: Set<string>;
  /** The common prefix of all reads. It replaces both sets when they become too large. */
  sharedPrefix: string | undefined;
};

/** The most keys and prefixes that are kept for one table. */
export const maxReadsPerTable = 1024;
/**
 * A longer key or prefix is cut, and counts as a prefix. This also limits the lookups in
 * `ReadIndex` for one written key.
 */
const MAX_READ_LENGTH = 256;

/** Collects the reads of one run. */
export class ReadSet implements ReadObserver {
  /** The number of lookups, including repeated lookups. */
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

  /** Returns keys and prefixes that cover every read. */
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
    let reads = this.#tables.get(table);
    if (reads === undefined) {
      reads = { keys: new Set(), prefixes: new Set(), sharedPrefix: undefined };
      this.#tables.set(table, reads);
    }
    return reads;
  }
}

function commonPrefix(one: string, other: string): string {
  if (other.startsWith(one)) return one;
  let length = 0;
  while (one[length] === other[length]) length += 1;
  return one.slice(0, length);
}
