// The reads of one run of a query, in bounded memory. A read set may cover more than the query
// read, which costs a needless run. It never covers less, which would hide a change.

import type { ReadObserver } from "./read-observer.ts";

/** One key, or all keys with a prefix. */
export type Read = { readonly table: string; readonly text: string; readonly isPrefix: boolean };

type TableReads = {
  readonly keys: Set<string>;
  readonly prefixes: Set<string>;
  /** Replaces keys and prefixes when they become too many: the prefix that they all have. */
  sharedPrefix: string | undefined;
};

/** The most keys and prefixes that are kept for one table. */
export const maxReadsPerTable = 1024;
/** A longer key or prefix is cut. This also bounds the lookups for one written key. */
const MAX_TEXT_LENGTH = 256;

/** Collects the reads of one run. */
export class ReadSet implements ReadObserver {
  /** The number of lookups, repeated ones included. */
  lookups = 0;
  scans = 0;
  readsTime = false;
  readonly #tables = new Map<string, TableReads>();

  onKey(table: string, key: string): void {
    this.lookups += 1;
    this.#add({ table, text: key, isPrefix: key.length > MAX_TEXT_LENGTH });
  }

  onScan(table: string, prefix: string): void {
    this.scans += 1;
    this.#add({ table, text: prefix, isPrefix: true });
  }

  onTime(): void {
    this.readsTime = true;
  }

  /** Returns keys and prefixes that cover every read. */
  list(): Read[] {
    const reads: Read[] = [];
    for (const [table, { keys, prefixes, sharedPrefix }] of this.#tables) {
      for (const text of keys) reads.push({ table, text, isPrefix: false });
      for (const text of prefixes) reads.push({ table, text, isPrefix: true });
      if (sharedPrefix !== undefined) reads.push({ table, text: sharedPrefix, isPrefix: true });
    }
    return reads;
  }

  #add(read: Read): void {
    const reads = this.#readsOf(read.table);
    const text = read.text.slice(0, MAX_TEXT_LENGTH);
    if (reads.sharedPrefix !== undefined) {
      reads.sharedPrefix = commonPrefix(reads.sharedPrefix, text);
      return;
    }
    const { keys, prefixes } = reads;
    if (read.isPrefix) prefixes.add(text);
    else keys.add(text);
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
