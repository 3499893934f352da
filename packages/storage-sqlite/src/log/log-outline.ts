// The main thread's summary of the log: its index range and each entry's term. The summary already
// reflects queued calls, so invalid calls can be rejected immediately without a round trip to the
// worker.

import type { EntryId, LogSummary, LogWrite, TermRun } from "@quorate/contracts";

export class LogOutline {
  base: EntryId;
  lastIndex: number;
  /** Term runs in ascending order. The first one may start before the base. */
  #termRuns: TermRun[];

  constructor({ base, lastIndex, termRuns }: LogSummary) {
    this.base = base;
    this.lastIndex = lastIndex;
    this.#termRuns = [...termRuns];
  }

  /** Applies a write that has already been validated. */
  write({ truncateFrom, entries }: LogWrite): void {
    if (truncateFrom !== undefined && truncateFrom <= this.lastIndex) {
      this.lastIndex = truncateFrom - 1;
      this.#termRuns = this.#termRuns.filter(({ firstIndex }) => firstIndex < truncateFrom);
    }
    for (const { index, term } of entries) {
      if (term !== this.#termRuns.at(-1)?.term) this.#termRuns.push({ firstIndex: index, term });
      this.lastIndex = index;
    }
  }

  /**
   * Applies a compaction to a later base. Returns true if the entries after the new base are kept.
   */
  compact(base: EntryId): boolean {
    const keepsEntries = base.index <= this.lastIndex && this.termAt(base.index) === base.term;
    this.base = base;
    if (!keepsEntries) this.lastIndex = base.index;
    // Keep the run for the base's own term, since it may extend past the base.
    this.#termRuns = keepsEntries ? this.#termRuns.filter(({ term }) => term >= base.term) : [];
    return keepsEntries;
  }

  termAt(index: number): number {
    if (index === this.base.index) return this.base.term;
    return this.#termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term ?? this.base.term;
  }
}
