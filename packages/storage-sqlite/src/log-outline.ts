// The main thread's summary of the log: its range and the term of each index. It suffices to reject invalid calls
// immediately, in call order, while the worker is busy with earlier calls.

import type { EntryId, LogSummary, LogWrite, TermRun } from "@quorate/contracts";

export class LogOutline {
  base: EntryId;
  lastIndex: number;
  /** Ascending; the first may begin before the base. */
  #termRuns: readonly TermRun[];

  constructor({ base, lastIndex, termRuns }: LogSummary) {
    this.base = base;
    this.lastIndex = lastIndex;
    this.#termRuns = termRuns;
  }

  /** Records a valid write. */
  write({ truncateFrom, entries }: LogWrite): void {
    if (truncateFrom !== undefined && truncateFrom <= this.lastIndex) {
      this.lastIndex = truncateFrom - 1;
      this.#termRuns = this.#termRuns.filter(({ firstIndex }) => firstIndex < truncateFrom);
    }
    let lastTerm = this.termAt(this.lastIndex);
    const begun: TermRun[] = [];
    for (const { index, term } of entries) {
      if (term !== lastTerm || index === this.base.index + 1) begun.push({ firstIndex: index, term });
      lastTerm = term;
      this.lastIndex = index;
    }
    if (begun.length > 0) this.#termRuns = [...this.#termRuns, ...begun];
  }

  /**
   * Records a compaction. Returns `ignored` if the log begins at or after `base`; otherwise whether the entries after it are
   * kept.
   */
  compact(base: EntryId): "ignored" | "keeps" | "empties" {
    if (base.index <= this.base.index) return "ignored";
    const keeps = base.index <= this.lastIndex && this.termAt(base.index) === base.term;
    this.base = base;
    if (keeps) {
      // The last run that begins at or before the base may continue after it.
      const reaching = this.#termRuns.findLastIndex(({ firstIndex }) => firstIndex <= base.index);
      this.#termRuns = this.#termRuns.slice(Math.max(0, reaching));
      return "keeps";
    }
    this.lastIndex = base.index;
    this.#termRuns = [];
    return "empties";
  }

  termAt(index: number): number {
    if (index === this.base.index) return this.base.term;
    return this.#termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term ?? this.base.term;
  }
}
