// The part of a node that survives a stop: term, vote, snapshot and log. Writes take no time.
import { emptyState } from "@quorate/core";
import type { Entry, EntryId, HardState, LogRead, LogWrite, RestoredState } from "@quorate/core";
import { initialState, type State } from "./state-machine.ts";

/** The state after the entry with this index and term. */
export interface Snapshot extends EntryId {
  readonly state: State;
}

export class Disk {
  hardState: HardState = emptyState.hardState;
  snapshot: Snapshot = { index: 0, term: 0, state: initialState };
  /** The entries after the snapshot. */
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

  /** Returns the first requested entry, and as many further entries as fit into `maxBytes`. */
  read({ firstIndex, lastIndex, maxBytes }: LogRead): readonly Entry[] {
    let bytes = 0;
    const requested = this.entries.filter(({ index }) => index >= firstIndex && index <= lastIndex);
    return requested.filter(({ index, data }) => {
      bytes += data.length;
      return index === firstIndex || bytes <= maxBytes;
    });
  }

  /** Replaces the entries up to the snapshot. Later entries stay only if they continue it. */
  saveSnapshot(snapshot: Snapshot): void {
    if (snapshot.index <= this.snapshot.index) return;
    const isContinued = this.entryAt(snapshot.index)?.term === snapshot.term;
    this.entries = this.entries.filter(({ index }) => isContinued && index > snapshot.index);
    this.snapshot = snapshot;
  }

  /** Returns the state with which the core restarts. */
  restore(): RestoredState {
    const base = { index: this.snapshot.index, term: this.snapshot.term };
    const firstOfTerms = this.entries.filter(({ term }, at) => term !== this.entries[at - 1]?.term);
    const termRuns = firstOfTerms.map(({ index, term }) => ({ firstIndex: index, term }));
    const log = { base, lastIndex: this.lastIndex, termRuns };
    return { hardState: this.hardState, log, configurations: [], applied: base.index };
  }
}
