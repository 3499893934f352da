// Measures the growth of the log, which decides when a snapshot is due and how far the log is
// compacted. Thesis 5.1.2.

import type { Entry } from "@quorate/core";

const MiB = 2 ** 20;

/** A snapshot is due when the log since the previous snapshot has this many times its size. */
const GROWTH_FACTOR = 2;
/**
 * A small state gets a larger factor, because fewer snapshots slow the writes less. A log of up to
 * `maxBytes` is still applied quickly after a restart.
 */
const SMALL_GROWTH = { factor: 4, maxBytes: 64 * MiB };
/** Prevents constant snapshots of a small state. */
const MIN_GROWTH_BYTES = 16 * MiB;
/** Limits the log that is applied again after a restart. */
const MAX_GROWTH_BYTES = 1024 * MiB;
/** Added for each entry, so that the limits in bytes also limit the number of small entries. */
const ENTRY_OVERHEAD_BYTES = 64;
/**
 * A few large values reach the limits above within a second, so snapshots would take a fifth of the
 * time. Such a log may grow to `maxBytes`, which is below the default of `pinnedBytes`. That needs
 * ample free space, because a log that has filled its disk leaves no room for the snapshot.
 */
const SHORT_LOG = { maxEntries: 1000, maxBytes: 192 * MiB, minFreeBytes: 4096 * MiB };

type Growth = {
  readonly entries: number;
  readonly bytes: number;
  /** The free space of the log's disk. A log in memory has none. */
  readonly freeBytes?: number | undefined;
};

/**
 * Returns true if the log since a snapshot of `sizeBytes` is large enough for the next snapshot.
 */
export function hasOutgrown(log: Growth, sizeBytes: number): boolean {
  const isShort = log.entries < SHORT_LOG.maxEntries && log.bytes < SHORT_LOG.maxBytes;
  if (isShort && (log.freeBytes ?? 0) >= SHORT_LOG.minFreeBytes) return false;
  const ofSmallState = Math.min(SMALL_GROWTH.factor * sizeBytes, SMALL_GROWTH.maxBytes);
  const growthBytes = Math.max(MIN_GROWTH_BYTES, ofSmallState, GROWTH_FACTOR * sizeBytes);
  const wantedBytes = Math.min(MAX_GROWTH_BYTES, growthBytes);
  return log.bytes + log.entries * ENTRY_OVERHEAD_BYTES >= wantedBytes;
}

/** An index, and the bytes of all entries that were applied up to it since the start. */
export type Mark = { readonly index: number; readonly totalBytes: number };

/** The entries that were applied before the start, and are still in the log. */
type Uncounted = { readonly afterIndex: number; readonly count: number };

/** The distance between two marks. A mark for each entry would need too much memory. */
const MARK_BYTES = 64 * 1024;

/**
 * Counts the bytes of the entries applied since the start, to find the index from which the log has
 * a given size.
 */
export class LogVolume {
  #totalBytes = 0;
  #count = 0;
  /** Oldest first. */
  #marks: Mark[] = [];
  readonly #uncounted: Uncounted;

  constructor(uncounted: Uncounted = { afterIndex: 0, count: 0 }) {
    this.#uncounted = uncounted;
  }

  get totalBytes(): number {
    return this.#totalBytes;
  }

  /** Counts entries that were applied. */
  add(entries: readonly Entry[]): void {
    for (const { index, data } of entries) {
      const { totalBytes = Number.NEGATIVE_INFINITY } = this.#marks.at(-1) ?? {};
      if (this.#totalBytes - totalBytes >= MARK_BYTES) {
        this.#marks.push({ index: index - 1, totalBytes: this.#totalBytes });
      }
      this.#totalBytes += data.byteLength;
    }
    this.#count += entries.length;
  }

  /** Estimates the bytes after `index`. An uncounted entry has the mean size of the others. */
  bytesAfter(index: number): number {
    const { afterIndex, count } = this.#uncounted;
    const uncounted = Math.max(0, afterIndex + count - index);
    const meanBytes = this.#totalBytes / Math.max(1, this.#count);
    const before = this.#marks.findLast((mark) => mark.index <= index)?.totalBytes ?? 0;
    return this.#totalBytes - before + uncounted * meanBytes;
  }

  /**
   * Returns the lowest index after which the entries up to `upTo` have at most `bytes`. The result
   * may be too high by the distance between two marks. Among the uncounted entries it is an
   * estimate.
   */
  reach(upTo: number, bytes: number): number {
    const end = this.#marks.find(({ index }) => index >= upTo)?.totalBytes ?? this.#totalBytes;
    const position = this.#marks.findIndex(({ totalBytes }) => end - totalBytes <= bytes);
    if (position === 0) return this.#reachUncounted(end / Math.max(1, bytes));
    return Math.min(upTo, this.#marks[position]?.index ?? upTo);
  }

  /** Drops the marks that a compaction up to `index` has made useless. */
  forget(index: number): void {
    const position = this.#marks.findLastIndex((mark) => mark.index <= index);
    this.#marks = this.#marks.slice(Math.max(0, position));
  }

  /**
   * Assumes that the uncounted entries fill the limit, of which the counted entries take `share`.
   * Otherwise the log of a node that restarts often would never reach its limit in bytes.
   */
  #reachUncounted(share: number): number {
    const { afterIndex, count } = this.#uncounted;
    return afterIndex + Math.floor(count * Math.min(1, share));
  }
}
