// Validates the calls of a log storage against its log, before anything is changed.

import type { EntryId } from "@quorate/core";
import type { LogRange, LogWrite } from "./log-storage.ts";
import * as shape from "./shape.ts";
import { outOfRange, writeRefused } from "./store-errors.ts";
import { isCount } from "./whole-number.ts";

/** The maximum length of `votedFor` in UTF-8. */
export const MAX_VOTED_FOR_BYTES = 512;

/** The log after all preceding calls. `termAt` receives indexes from the base to the last one, inclusive. */
export type LogBounds = {
  readonly base: EntryId;
  readonly lastIndex: number;
  termAt(index: number): number | undefined;
};

const boundsShape = shape.port("the bounds of a log", "termAt");

/** Throws `QUORATE_WRITE_REFUSED` unless the write continues the log. */
export function checkWrite(log: LogBounds, write: LogWrite): void {
  shape.checkArgument(boundsShape, "log", log);
  shape.checkArgument(shape.anyObject, "write", write);
  const { hardState, entries, truncateFrom = log.lastIndex + 1 } = write;
  if (!isCount(truncateFrom) || truncateFrom <= log.base.index || truncateFrom > log.lastIndex + 1) {
    throw writeRefused(`a truncation from ${truncateFrom} in ${describe(log)}`);
  }
  let last: EntryId = { index: truncateFrom - 1, term: log.termAt(truncateFrom - 1) ?? log.base.term };
  for (const entry of entries) {
    const { index, term } = entry;
    if (index !== last.index + 1) throw writeRefused(`entry ${index} after entry ${last.index}`);
    if (!isCount(term) || term < last.term)
      throw writeRefused(`entry ${index} of term ${term} after one of term ${last.term}`);
    last = entry;
  }
  if (hardState === undefined) return;
  if (!isCount(hardState.term)) throw writeRefused(`term ${hardState.term}`);
  const { length } = new TextEncoder().encode(hardState.votedFor ?? "");
  if (length > MAX_VOTED_FOR_BYTES) throw writeRefused(`a vote for a name of ${length} bytes`);
}

/** Throws `QUORATE_WRITE_REFUSED` unless the base of a compaction is a position of a log. */
export function checkBase(base: EntryId): void {
  shape.checkArgument(shape.anyObject, "base", base);
  const { index, term } = base;
  if (!isCount(index) || !isCount(term)) throw writeRefused(`a base of index ${index} and term ${term}`);
}

/** Throws `QUORATE_OUT_OF_RANGE` unless the log has all entries of the range. */
export function checkRange(log: LogBounds, range: LogRange): void {
  shape.checkArgument(boundsShape, "log", log);
  shape.checkArgument(shape.anyObject, "range", range);
  const { firstIndex, lastIndex } = range;
  const isInside = firstIndex > log.base.index && firstIndex <= lastIndex && lastIndex <= log.lastIndex;
  if (isInside && isCount(firstIndex) && isCount(lastIndex)) return;
  throw outOfRange(`entries ${firstIndex} to ${lastIndex} of ${describe(log)}`);
}

function describe({ base, lastIndex }: LogBounds): string {
  return `a log of ${base.index + 1} to ${lastIndex}`;
}
