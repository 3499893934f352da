// An in-memory index of each log entry's term and location on disk. It's built during recovery,
// kept up to date by the writer, and used by the reader to find entries.
//
// Locations are stored in typed arrays, at eight bytes per entry, so that a long log doesn't add to
// garbage collection time.

import type { EntryId, LogSummary } from "@quorate/contracts";

const entriesPerChunk = 8192;
/** A placeholder ID for segments deleted by compaction. Real segment IDs start at 1. */
const deletedSegmentId = 0;

/**
 * A sequence of consecutive entries that share a term and a segment. Each run extends to the start
 * of the next one.
 */
export type Run = {
  readonly firstIndex: number;
  readonly term: number;
  readonly segmentId: number;
};

export type EntryLocation = {
  readonly term: number;
  readonly segmentId: number;
  /** The byte offset of the entry's record within the segment. */
  readonly offset: number;
  readonly dataBytes: number;
};

export class EntryIndex {
  /** Holds an (offset, data length) pair for each entry, in chunks of 8,192 entries. */
  readonly #chunks = new Map<number, Uint32Array>();
  #runs: Run[] = [];
  #base: EntryId = { index: 0, term: 0 };
  #lastIndex = 0;

  /** The entry just before the first entry in the log. */
  get base(): EntryId {
    return this.#base;
  }

  get lastIndex(): number {
    return this.#lastIndex;
  }

  /** The term of the last entry, or the base's term if the log is empty. */
  get lastTerm(): number {
    return this.#runs.at(-1)?.term ?? this.#base.term;
  }

  get summary(): LogSummary {
    const termRuns = this.#runs
      .filter(({ term }, position) => term !== this.#runs[position - 1]?.term)
      .map(({ firstIndex, term }) => ({ firstIndex, term }));
    return { base: this.#base, lastIndex: this.#lastIndex, termRuns };
  }

  /**
   * The segment containing the first entry, or undefined if the log is empty. Any earlier segments
   * are no longer needed.
   */
  get firstSegmentId(): number | undefined {
    return this.#runs[0]?.segmentId;
  }

  /** Returns the range of entries stored in a segment, or undefined if there aren't any. */
  entriesIn(
    segmentId: number,
  ): { readonly firstIndex: number; readonly lastIndex: number } | undefined {
    const run = this.#runs.find((each) => each.segmentId === segmentId);
    return run && { firstIndex: run.firstIndex, lastIndex: this.#lastIndexUpTo(segmentId) };
  }

  /** Returns the runs that start at or before `index`. */
  runsUpTo(index: number): readonly Run[] {
    return this.#runs.slice(0, this.#countRunsUpTo(index));
  }

  /**
   * The entry just before the first readable one. This is normally the same as `base`, but can be
   * later if segments were deleted and replay hasn't yet reached the compaction record that covers
   * them.
   */
  get readableBase(): EntryId {
    const index = this.#lastIndexUpTo(deletedSegmentId);
    return { index, term: this.termAt(index) };
  }

  /**
   * True if the last entry's segment has been deleted, in which case `lastTerm` is only a lower
   * bound.
   */
  get isLastEntryDeleted(): boolean {
    return this.#runs.at(-1)?.segmentId === deletedSegmentId;
  }

  append({ term, segmentId, offset, dataBytes }: EntryLocation): void {
    const index = this.#lastIndex + 1;
    const run = this.#runs.at(-1);
    if (run?.term !== term || run.segmentId !== segmentId) {
      this.#runs.push({ firstIndex: index, term, segmentId });
    }
    const number = chunkNumberOf(index);
    let chunk = this.#chunks.get(number);
    if (chunk === undefined) {
      chunk = new Uint32Array(2 * entriesPerChunk);
      this.#chunks.set(number, chunk);
    }
    const position = positionOf(index);
    chunk[position] = offset;
    chunk[position + 1] = dataBytes;
    this.#lastIndex = index;
  }

  /**
   * Fills an empty log with placeholders up to `tip`, for entries whose segments have been deleted.
   * Since we only know the term of `tip`, the earlier placeholders use the base's term as a lower
   * bound.
   */
  assumeUpTo(tip: EntryId): void {
    const firstIndex = this.#base.index + 1;
    if (tip.index < firstIndex) return;
    if (tip.index > firstIndex) {
      this.#runs.push({ firstIndex, term: this.#base.term, segmentId: deletedSegmentId });
    }
    this.#runs.push({ firstIndex: tip.index, term: tip.term, segmentId: deletedSegmentId });
    this.#lastIndex = tip.index;
  }

  /** Removes all entries from `index` onwards. `index` must be greater than the base index. */
  truncateFrom(index: number): void {
    this.#lastIndex = Math.min(this.#lastIndex, index - 1);
    this.#runs.length = this.#countRunsUpTo(index - 1);
    this.#dropUnusedChunks();
  }

  /**
   * Removes entries up to and including `base`. If that empties the log, the next entry appended
   * will follow `base`.
   */
  compactTo(base: EntryId): void {
    this.#base = base;
    this.#lastIndex = Math.max(this.#lastIndex, base.index);
    const firstIndex = base.index + 1;
    const isEmpty = this.#lastIndex < firstIndex;
    const [first, ...later] = isEmpty ? [] : this.#runs.slice(this.#countRunsUpTo(firstIndex) - 1);
    this.#runs = first === undefined ? [] : [{ ...first, firstIndex }, ...later];
    this.#dropUnusedChunks();
  }

  /** Returns the term at `index`, which must be in the log or be the base index. */
  termAt(index: number): number {
    return this.#runs[this.#countRunsUpTo(index) - 1]?.term ?? this.#base.term;
  }

  /** Returns true if the log contains an entry with this index and term. */
  has({ index, term }: EntryId): boolean {
    return index > this.#base.index && index <= this.#lastIndex && this.termAt(index) === term;
  }

  locationOf(index: number): EntryLocation {
    const chunk = this.#chunks.get(chunkNumberOf(index));
    const position = positionOf(index);
    const run = this.#runs[this.#countRunsUpTo(index) - 1];
    return {
      term: run?.term ?? this.#base.term,
      segmentId: run?.segmentId ?? deletedSegmentId,
      offset: chunk?.[position] ?? 0,
      dataBytes: chunk?.[position + 1] ?? 0,
    };
  }

  /** Returns the index of the last entry stored in this segment or an earlier one. */
  #lastIndexUpTo(segmentId: number): number {
    const later = this.#runs.find((run) => run.segmentId > segmentId);
    return later === undefined ? this.#lastIndex : later.firstIndex - 1;
  }

  /** Uses binary search to count the runs that start at or before `index`. */
  #countRunsUpTo(index: number): number {
    let low = 0;
    let high = this.#runs.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#runs[middle]?.firstIndex ?? 0) <= index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #dropUnusedChunks(): void {
    const first = chunkNumberOf(this.#base.index + 1);
    const last = chunkNumberOf(this.#lastIndex);
    for (const number of this.#chunks.keys()) {
      if (number < first || number > last) this.#chunks.delete(number);
    }
  }
}

function chunkNumberOf(index: number): number {
  return Math.floor((index - 1) / entriesPerChunk);
}

function positionOf(index: number): number {
  return 2 * ((index - 1) % entriesPerChunk);
}
