// Simulates a node's persistent state: its term, vote, snapshot and log. Writes complete instantly.
import { emptyState } from "@quorate/core";
import type { Entry, EntryId, HardState, LogRead, LogWrite, RestoredState } from "@quorate/core";
import { initialState, type State } from "./state-machine.ts";

/** The state machine's state after applying the entry with this index and term. */
export interface Snapshot extends EntryId {
  readonly state: State;
}

export class Disk {
  hardState: HardState = emptyState.hardState;
  snapshot: Snapshot = { index: 0, term: 0, state: initialState };
  /** The log entries that follow the snapshot. */
  entries: readonly Entry[] = [];

  get lastIndex(): number {
    return this.entries.at(-1)?.index ?? this.snapshot.index;
  }

  write({ hardState, truncateFrom = Infinity, entries }: LogWrite): void {
    this.hardState = hardState ?? this.hardState;
    const kept = this.entries.filter(({ index }) => index < truncateFrom);
    this.entries = [...kept, ...entries];
  }

  entryAt(index: number): Entry | undefined {
    return this.entries[index - this.snapshot.index - 1];
  }

  /** Returns as many of the requested entries as fit in `maxBytes`, but always at least one. */
  read({ firstIndex, lastIndex, maxBytes }: LogRead): readonly Entry[] {
    let bytes = 0;
    const requested = this.entries.filter(({ index }) => index >= firstIndex && index <= lastIndex);
    return requested.filter(({ index, data }) => {
      bytes += data.length;
      return index === firstIndex || bytes <= maxBytes;
    });
  }

  /**
   * Saves a snapshot and discards the entries it covers. Later entries are only kept if the log
   * matches the snapshot's last index and term.
   */
  saveSnapshot(snapshot: Snapshot): void {
    if (snapshot.index <= this.snapshot.index) return;
    const isContinued = this.entryAt(snapshot.index)?.term === snapshot.term;
    this.entries = this.entries.filter(({ index }) => isContinued && index > snapshot.index);
    this.snapshot = snapshot;
  }

  /** Returns the persisted state that the Raft core needs on restart. */
  restore(): RestoredState {
    const base = { index: this.snapshot.index, term: this.snapshot.term };
    const firstOfTerms = this.entries.filter(({ term }, at) => term !== this.entries[at - 1]?.term);
    const termRuns = firstOfTerms.map(({ index, term }) => ({ firstIndex: index, term }));
    const log = { base, lastIndex: this.lastIndex, termRuns };
    return { hardState: this.hardState, log, configurations: [], applied: base.index };
  }
}
