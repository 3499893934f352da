// The main thread's summary of the log: its range and the term of each index. It suffices to reject invalid calls
// immediately, in call order, while the worker is busy with earlier calls.

import type { EntryId, LogSummary, LogWrite, TermRun } from "@quorate/contracts";

export class LogOutline {
  base: EntryId;
  lastIndex: number;
  /** Ascending; the first may begin before the base. */
  #termRuns: TermRun[];

  constructor({ base, lastIndex, termRuns }: LogSummary) {
    this.base = base;
    this.lastIndex = lastIndex;
    this.#termRuns = [...termRuns];
  }

  /** Records a valid write. */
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

  /** Records a compaction to a later base. Returns whether the entries after it are kept. */
  compact(base: EntryId): boolean {
    const keepsEntries = base.index <= this.lastIndex && this.termAt(base.index) === base.term;
    this.base = base;
    if (!keepsEntries) this.lastIndex = base.index;
    // Terms ascend, and the run of the base may continue after it.
    this.#termRuns = keepsEntries ? this.#termRuns.filter(({ term }) => term >= base.term) : [];
    return keepsEntries;
  }

  termAt(index: number): number {
    if (index === this.base.index) return this.base.term;
    return this.#termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term ?? this.base.term;
  }
}
