// Rebuilds the state of a log from its records during recovery: the index of the entries, term,
// vote and configurations. Each record is also checked against the records before it.

import type { Entry, EntryKind, HardState } from "@quorate/contracts";
import { EntryIndex } from "./entry-index.ts";
import { entryKinds, type LogRecord, recordKinds } from "./format.ts";

/** A record of a complete batch, with its location and the number of its batch. */
export type ScannedRecord = LogRecord &
  Readonly<Record<"segmentId" | "offset" | "sequence", number>>;

export class LogReplay {
  readonly index: EntryIndex = new EntryIndex();
  hardState: HardState = { term: 0, votedFor: undefined };
  /** Number of the last batch with term and vote, or 0. */
  hardStateSequence = 0;
  configurations: Entry[] = [];
  /**
   * The checkpoint record that must come next. Set only at the start of a log whose first segments
   * were deleted.
   */
  adopts: "base" | "tip" | undefined;

  /**
   * Replays the next record. Returns a problem if it is inconsistent with the preceding ones,
   * otherwise undefined.
   */
  take(record: ScannedRecord): string | undefined {
    if (this.adopts !== undefined) return this.#adopt(record);
    const { kind, index, term, data } = record;
    const entryKind = entryKinds[kind];
    if (entryKind !== undefined) return this.#takeEntry(record, entryKind);
    const { base, lastIndex, lastTerm, isLastEntryDeleted } = this.index;
    switch (kind) {
      case recordKinds.vote:
      case recordKinds.noVote:
        this.hardState = {
          term,
          votedFor: kind === recordKinds.vote ? new TextDecoder().decode(data) : undefined,
        };
        this.hardStateSequence = record.sequence;
        return undefined;
      case recordKinds.truncateFrom:
        if (index <= base.index || index > lastIndex) {
          return `a truncation from ${index} in a log of ${base.index + 1} to ${lastIndex}`;
        }
        this.index.truncateFrom(index);
        this.configurations = this.configurations.filter((entry) => entry.index < index);
        return undefined;
      case recordKinds.compaction:
        if (index <= base.index) return `a compaction to ${index} after one to ${base.index}`;
        this.index.compactTo({ index, term });
        this.configurations = this.configurations.filter((entry) => entry.index > index);
        return undefined;
      case recordKinds.base:
        if (index === base.index && term === base.term) return undefined;
        return `a segment of a log that begins after entry ${index}, not after ${base.index}`;
      case recordKinds.tip:
        if (index === lastIndex && (isLastEntryDeleted ? term >= lastTerm : term === lastTerm)) {
          return undefined;
        }
        return `a segment that continues entry ${index} of term ${term} after entry ${lastIndex}`;
      default:
        return `a record of kind ${kind}`;
    }
  }

  /**
   * Takes base and tip from the checkpoint of the first remaining segment. They are not checked,
   * because the segments that they could be compared with were deleted.
   */
  #adopt({ kind, index, term }: ScannedRecord): string | undefined {
    if (this.adopts === "base" && kind === recordKinds.base) {
      this.index.compactTo({ index, term });
      this.adopts = "tip";
      return undefined;
    }
    if (this.adopts === "tip" && kind === recordKinds.tip) {
      this.index.assumeUpTo({ index, term });
      this.adopts = undefined;
      return undefined;
    }
    return `a record of kind ${kind} instead of a checkpoint`;
  }

  #takeEntry(
    { index, term, segmentId, offset, data }: ScannedRecord,
    kind: EntryKind,
  ): string | undefined {
    const { lastIndex, lastTerm } = this.index;
    if (index !== lastIndex + 1) return `entry ${index} after entry ${lastIndex}`;
    if (term < lastTerm) return `an entry of term ${term} after one of term ${lastTerm}`;
    this.index.append({ term, segmentId, offset, dataBytes: data.length });
    // Copy the data, so that the segment's bytes can be freed.
    if (kind === "configuration") {
      this.configurations.push({ index, term, kind, data: data.slice() });
    }
    return undefined;
  }
}
