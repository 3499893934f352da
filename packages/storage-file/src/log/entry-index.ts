// The in-memory index of the log: the term of each entry and its location on disk. Recovery builds
// the index, the writer updates it, and the reader looks entries up in it.
//
// An entry takes eight bytes in a typed array, so a long log causes no work for the garbage
// collector.

import type { EntryId, LogSummary } from "@quorate/contracts";

const entriesPerChunk = 8192;
/** Stands for a segment that compaction has deleted. The ids of real segments begin at 1. */
const deletedSegmentId = 0;

/**
 * Consecutive entries with the same term in the same segment. A run ends where the next run begins.
 */
export type Run = {
  readonly firstIndex: number;
  readonly term: number;
  readonly segmentId: number;
};

/** An entry and its location on disk. */
export type EntryLocation = {
  readonly term: number;
  readonly segmentId: number;
  /** Offset of the entry's record in the segment. */
  readonly offset: number;
  readonly dataBytes: number;
};

export class EntryIndex {
  /** Two numbers for each entry, its offset and its data length, in chunks of 8,192 entries. */
  readonly #chunks = new Map<number, Uint32Array>();
  #runs: Run[] = [];
  #base: EntryId = { index: 0, term: 0 };
  #lastIndex = 0;

  /** The entry that precedes the first entry of the log. */
  get base(): EntryId {
    return this.#base;
  }

  get lastIndex(): number {
    return this.#lastIndex;
  }

  /** Term of the last entry, or of the base if the log is empty. */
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
   * The segment of the first entry, or undefined if the log is empty. Earlier segments are no
   * longer needed.
   */
  get firstSegmentId(): number | undefined {
    return this.#runs[0]?.segmentId;
  }

  /** Returns the range of entries in a segment, or undefined if it has none. */
  entriesIn(
    segmentId: number,
  ): { readonly firstIndex: number; readonly lastIndex: number } | undefined {
    const run = this.#runs.find((each) => each.segmentId === segmentId);
    return run && { firstIndex: run.firstIndex, lastIndex: this.#lastIndexUpTo(segmentId) };
  }

  /** Returns the runs that begin at or before an index. */
  runsUpTo(index: number): readonly Run[] {
    return this.#runs.slice(0, this.#countRunsUpTo(index));
  }

  /**
   * The entry that precedes the first readable entry. It is after `base` only if segments were
   * deleted and no replayed record has compacted their entries yet.
   */
  get readableBase(): EntryId {
    const index = this.#lastIndexUpTo(deletedSegmentId);
    return { index, term: this.termAt(index) };
  }

  /** Whether the last entry was in a deleted segment. If so, `lastTerm` is only a lower bound. */
  get isLastEntryDeleted(): boolean {
    return this.#runs.at(-1)?.segmentId === deletedSegmentId;
  }

  /** Adds the entry after the last one. */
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
   * Extends an empty log up to `tip` with entries whose segments were deleted. Only the term of
   * `tip` is known, so the entries before `tip` get the term of the base as a lower bound.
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

  /** Removes the entry at this index and all after it. The index must be higher than the base. */
  truncateFrom(index: number): void {
    this.#lastIndex = Math.min(this.#lastIndex, index - 1);
    this.#runs.length = this.#countRunsUpTo(index - 1);
    this.#dropUnusedChunks();
  }

  /**
   * Removes the entries up to and including `base`. If none remains, the log continues after
   * `base`.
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

  /** Returns the term of an entry of the log, or of the base. */
  termAt(index: number): number {
    return this.#runs[this.#countRunsUpTo(index) - 1]?.term ?? this.#base.term;
  }

  /** Returns whether the log contains an entry with this index and term. */
  has({ index, term }: EntryId): boolean {
    return index > this.#base.index && index <= this.#lastIndex && this.termAt(index) === term;
  }

  /** Returns the location of an entry of the log. */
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

  /** Returns the index of the last entry in this segment or in an earlier segment. */
  #lastIndexUpTo(segmentId: number): number {
    const later = this.#runs.find((run) => run.segmentId > segmentId);
    return later === undefined ? this.#lastIndex : later.firstIndex - 1;
  }

  /** Counts the runs that begin at or before an index, by binary search. */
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
