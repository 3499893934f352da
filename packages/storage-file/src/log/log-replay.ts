// Replays records during recovery to rebuild the entry index, term, vote and configurations. Also
// checks that each record is consistent with the ones before it.

import type { Entry, EntryKind, HardState } from "@quorate/contracts";
import { EntryIndex } from "./entry-index.ts";
import { entryKinds, type LogRecord, recordKinds } from "./format.ts";

/** A record from a complete batch, along with its location and the batch's sequence number. */
export type ScannedRecord = LogRecord &
  Readonly<Record<"segmentId" | "offset" | "sequence", number>>;

export class LogReplay {
  readonly index: EntryIndex = new EntryIndex();
  hardState: HardState = { term: 0, votedFor: undefined };
  /** The sequence number of the last batch that contained a term and vote, or 0 if none did. */
  hardStateSequence = 0;
  configurations: Entry[] = [];
  /**
   * The checkpoint record we expect next. This is only set at the start of replay, and only if the
   * log's earliest segments have been deleted.
   */
  adopts: "base" | "tip" | undefined;

  /**
   * Replays the next record. Returns a description of the problem if the record is inconsistent
   * with earlier ones, or undefined on success.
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
          return (
            `a truncation from index ${index} in a log with entries ${base.index + 1} ` +
            `to ${lastIndex}`
          );
        }
        this.index.truncateFrom(index);
        this.configurations = this.configurations.filter((entry) => entry.index < index);
        return undefined;
      case recordKinds.compaction:
        if (index <= base.index) {
          return `a compaction to index ${index} after a compaction to index ${base.index}`;
        }
        this.index.compactTo({ index, term });
        this.configurations = this.configurations.filter((entry) => entry.index > index);
        return undefined;
      case recordKinds.base:
        if (index === base.index && term === base.term) return undefined;
        return `a checkpoint with base index ${index} instead of ${base.index}`;
      case recordKinds.tip:
        if (index === lastIndex && (isLastEntryDeleted ? term >= lastTerm : term === lastTerm)) {
          return undefined;
        }
        return (
          `a checkpoint with last entry ${index} (term ${term}) that doesn't match the log, ` +
          `which ends at entry ${lastIndex}`
        );
      default:
        return `a record of unknown kind ${kind}`;
    }
  }

  /**
   * Initializes the base and tip from the checkpoint in the oldest remaining segment. We have to
   * trust these values, because the earlier segments we'd verify them against have been deleted.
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
    if (term < lastTerm) return `an entry from term ${term} after one from term ${lastTerm}`;
    this.index.append({ term, segmentId, offset, dataBytes: data.length });
    // Copy the data so that we don't keep the whole segment's buffer alive.
    if (kind === "configuration") {
      this.configurations.push({ index, term, kind, data: data.slice() });
    }
    return undefined;
  }
}
