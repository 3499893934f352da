// The main thread's summary of the log: its range and the term of each index. It includes the
// queued calls, so an invalid call is rejected at once, without asking the worker.

import type { EntryId, LogSummary, LogWrite, TermRun } from "@quorate/contracts";

export class LogOutline {
  base: EntryId;
  lastIndex: number;
  /** The runs of terms, ascending. The first run may begin before the base. */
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
    // Keep the run of the base's term too, because that run may continue after the base.
    this.#termRuns = keepsEntries ? this.#termRuns.filter(({ term }) => term >= base.term) : [];
    return keepsEntries;
  }

  termAt(index: number): number {
    if (index === this.base.index) return this.base.term;
    return this.#termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term ?? this.base.term;
  }
}
