// The replicated log of one server: the terms of all entries, and the recent entries themselves.
// Older entries are only in storage.

import { assert } from "../data/errors.ts";
import { ENTRY_OVERHEAD_BYTES } from "../data/message.ts";
import type { Entry, EntryId, LogSummary, TermRun } from "../data/types.ts";

/** Returns the size of an entry as counted by all byte limits. */
export function sizeOf(entry: Entry): number {
  return entry.data.byteLength + ENTRY_OVERHEAD_BYTES;
}

/**
 * Returns the entries from position `start` to `end` (exclusive): as many as fit in `maxBytes`, but
 * at least one.
 */
export function entriesWithin(
  entries: readonly Entry[],
  { start, end, maxBytes }: Readonly<Record<"start" | "end" | "maxBytes", number>>,
): readonly Entry[] {
  let position = start;
  let bytes = 0;
  for (; position < end; position++) {
    const entry = entries[position];
    if (entry === undefined) break;
    bytes += sizeOf(entry);
    if (bytes > maxBytes && position > start) break;
  }
  return entries.slice(start, position);
}

/** The log of one server. The entries up to `base` were compacted. */
export class RaftLog {
  #base: EntryId;
  /** The terms of all entries, ascending. A log has few terms, so this list stays short. */
  #runs: TermRun[];
  #lastIndex: number;
  /** The newest entries, consecutive up to `lastIndex`. Earlier entries were evicted. */
  #cache: Entry[] = [];
  #cacheBytes = 0;

  constructor(summary: LogSummary) {
    this.#base = summary.base;
    this.#runs = [...summary.termRuns];
    this.#lastIndex = summary.lastIndex;
  }

  get base(): EntryId {
    return this.#base;
  }

  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#lastIndex;
  }

  /** The entries that are in memory. */
  get cached(): readonly Entry[] {
    return this.#cache;
  }

  get lastTerm(): number {
    return this.#runs.at(-1)?.term ?? this.#base.term;
  }

  /** Returns the term of the entry at `index`, which may be the base. Undefined outside the log. */
  termAt(index: number): number | undefined {
    if (index < this.#base.index || index > this.#lastIndex) return undefined;
    for (let position = this.#runs.length - 1; position >= 0; position--) {
      const run = this.#runs[position];
      if (run !== undefined && run.firstIndex <= index) return run.term;
    }
    return this.#base.term;
  }

  /** True if this log has this entry, and so all before it (Log Matching). Thesis 3.5. */
  contains(position: EntryId): boolean {
    return this.termAt(position.index) === position.term;
  }

  /** True if a log that ends with `candidate` is at least as up to date. Thesis 3.6.1. */
  isAtMostAsUpToDateAs(candidate: EntryId): boolean {
    if (candidate.term !== this.lastTerm) return candidate.term > this.lastTerm;
    return candidate.index >= this.#lastIndex;
  }

  /**
   * Returns the last position that may match a log that contains `position`. That is the largest
   * index ≤ `position.index` whose term is ≤ `position.term`. Thesis 3.5, last paragraph.
   */
  lastPositionAtMost(position: EntryId): EntryId {
    let index = Math.min(position.index, this.#lastIndex);
    for (let at = this.#runs.length - 1; at >= 0; at--) {
      const run = this.#runs[at];
      if (run === undefined || run.firstIndex > index) continue;
      if (run.term <= position.term) return { index, term: run.term };
      index = run.firstIndex - 1;
    }
    return this.#base;
  }

  /** Adds entries at the end of the log. */
  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      assert(
        entry.index === this.#lastIndex + 1,
        () => `append of index ${entry.index} after ${this.#lastIndex}`,
      );
      assert(
        entry.term >= this.lastTerm,
        () => `append of term ${entry.term} after term ${this.lastTerm}`,
      );
      if (entry.term !== this.#runs.at(-1)?.term) {
        this.#runs.push({ firstIndex: entry.index, term: entry.term });
      }
      this.#cache.push(entry);
      this.#cacheBytes += sizeOf(entry);
      this.#lastIndex = entry.index;
    }
  }

  /** Removes the entry at `index` and all after it. */
  truncateFrom(index: number): void {
    assert(
      index > this.#base.index,
      () => `truncation from ${index}, but the log begins at ${this.firstIndex}`,
    );
    const kept = Math.max(0, this.#cache.length - (this.#lastIndex - index + 1));
    for (const entry of this.#cache.splice(kept)) this.#cacheBytes -= sizeOf(entry);
    this.#runs = this.#runs.filter(({ firstIndex }) => firstIndex < index);
    this.#lastIndex = index - 1;
  }

  /** Removes the entries up to `base`. Removes all entries if `base` is not in this log. */
  rebase(base: EntryId): void {
    const hasBase = this.contains(base);
    const firstKept = this.#runs.findLastIndex(({ firstIndex }) => firstIndex <= base.index + 1);
    const kept = hasBase ? this.#runs.slice(Math.max(0, firstKept)) : [];
    this.#runs = kept
      .map(({ firstIndex, term }) => ({ firstIndex: Math.max(firstIndex, base.index + 1), term }))
      .filter(({ firstIndex }) => firstIndex <= this.#lastIndex);
    const dropped = hasBase ? Math.max(0, base.index + 1 - this.#cacheStart) : this.#cache.length;
    for (const entry of this.#cache.slice(0, dropped)) this.#cacheBytes -= sizeOf(entry);
    this.#cache = this.#cache.slice(dropped);
    this.#lastIndex = hasBase ? this.#lastIndex : base.index;
    this.#base = base;
  }

  /**
   * Returns the entries from `firstIndex` to `lastIndex` (inclusive): as many as fit in `maxBytes`,
   * but at least one. Returns undefined if the first entry is not in memory.
   */
  slice(firstIndex: number, lastIndex: number, maxBytes: number): readonly Entry[] | undefined {
    const start = firstIndex - this.#cacheStart;
    if (start < 0) return undefined;
    return entriesWithin(this.#cache, { start, end: lastIndex + 1 - this.#cacheStart, maxBytes });
  }

  /** Evicts the oldest entries up to `index` from memory while more than `keepBytes` remain. */
  evict(index: number, keepBytes: number): void {
    // Removal copies the array, so wait until many entries can be removed at once.
    if (this.#cacheBytes <= 2 * keepBytes || index < this.#cacheStart) return;
    let count = 0;
    for (const entry of this.#cache) {
      if (entry.index > index || this.#cacheBytes <= keepBytes) break;
      this.#cacheBytes -= sizeOf(entry);
      count += 1;
    }
    this.#cache = this.#cache.slice(count);
  }

  get #cacheStart(): number {
    return this.#lastIndex - this.#cache.length + 1;
  }
}
