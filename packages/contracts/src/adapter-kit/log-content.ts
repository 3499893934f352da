// The rules of a log. Every log storage validates its calls with the `check…` functions. A storage
// that keeps its log in memory can also leave changes and reads to `changeLog` and `readLog`.

import type { Entry, EntryId, HardState } from "@quorate/core";
import * as schema from "./schema.ts";
import { isCount } from "./whole-number.ts";
import type { LogRange, LogWrite, StoredState, StoreIdentity } from "../log-storage.ts";
import { alreadyInitialised, outOfRange, writeRejected } from "./store-errors.ts";

const contentSchema = schema.object({ base: schema.anyObject, entries: schema.anyObject });

/** Everything that a log storage stores. */
export type LogContent = {
  identity: StoreIdentity | undefined;
  hardState: HardState;
  /** The position before the first entry. */
  base: EntryId;
  readonly entries: Entry[];
  metadata: string | undefined;
};

/**
 * A call that changes the content. The key is the name of the method of `LogStorage`, and the value
 * is its argument. That method describes the effect, and `changeLog` applies it.
 */
export type LogChange =
  | { readonly initialise: StoreIdentity }
  | { readonly write: LogWrite }
  | { readonly writeMetadata: string }
  | { readonly compact: EntryId };

/** Returns the content of a new store. */
export function emptyLog(): LogContent {
  const hardState = { term: 0, votedFor: undefined };
  return {
    identity: undefined,
    hardState,
    base: { index: 0, term: 0 },
    entries: [],
    metadata: undefined,
  };
}

/**
 * Applies a change to the content, as `LogStorage` specifies it.
 *
 * @throws QuorateError `QUORATE_STORAGE_REJECTED/invalidWrite` or
 * `QUORATE_STORAGE_REJECTED/alreadyInitialised`, without changing
 *   the content.
 */
export function changeLog(content: LogContent, change: LogChange): void {
  schema.checkArgument(contentSchema, "content", content);
  schema.checkArgument(schema.anyObject, "change", change);
  if ("write" in change) applyWrite(content, change.write);
  else if ("compact" in change) applyCompaction(content, change.compact);
  else if ("writeMetadata" in change) content.metadata = change.writeMetadata;
  else if (content.identity === undefined) content.identity = change.initialise;
  else throw alreadyInitialised(content.identity);
}

/**
 * Returns the entries of a range, as `LogStorage.read` specifies it.
 *
 * @throws QuorateError `QUORATE_OUT_OF_RANGE` if the range is not inside the log.
 */
export function readLog(content: LogContent, range: LogRange): readonly Entry[] {
  schema.checkArgument(contentSchema, "content", content);
  schema.checkArgument(schema.anyObject, "range", range);
  const { base, entries } = content;
  const { firstIndex, lastIndex, maxBytes } = range;
  checkRange(boundsOf(content), range);
  const found: Entry[] = [];
  let bytes = 0;
  for (const entry of entries.slice(firstIndex - base.index - 1, lastIndex - base.index)) {
    bytes += entry.data.length;
    if (found.length > 0 && bytes > maxBytes) break;
    found.push(entry);
  }
  return found;
}

/** Returns the result of `LogStorage.load` for this content. */
export function storedStateOf(content: LogContent): StoredState {
  schema.checkArgument(contentSchema, "content", content);
  const { identity, hardState, base, entries, metadata } = content;
  const termRuns = entries
    .filter((entry, position) => entry.term !== entries[position - 1]?.term)
    .map((entry) => ({ firstIndex: entry.index, term: entry.term }));
  const configurations = entries.filter((entry) => entry.kind === "configuration");
  const log = { base, lastIndex: base.index + entries.length, termRuns };
  return { identity, hardState, log, configurations, metadata };
}

/** The maximum size of `votedFor`, in bytes of UTF-8. */
export const maxVotedForBytes = 512;

/** The extent of the log after all earlier calls, durable or not. */
export type LogBounds = {
  readonly base: EntryId;
  readonly lastIndex: number;
  /** Receives only indexes from `base.index` to `lastIndex`, both inclusive. */
  termAt(index: number): number | undefined;
};

const boundsSchema = schema.port("the bounds of a log", "termAt");

/** Throws `QUORATE_STORAGE_REJECTED/invalidWrite` unless the write continues the log. */
export function checkWrite(log: LogBounds, write: LogWrite): void {
  schema.checkArgument(boundsSchema, "log", log);
  schema.checkArgument(schema.anyObject, "write", write);
  const { hardState, entries, truncateFrom = log.lastIndex + 1 } = write;
  if (
    !isCount(truncateFrom) ||
    truncateFrom <= log.base.index ||
    truncateFrom > log.lastIndex + 1
  ) {
    throw writeRejected(`a truncation from ${truncateFrom} in ${describe(log)}`);
  }
  let last: EntryId = {
    index: truncateFrom - 1,
    term: log.termAt(truncateFrom - 1) ?? log.base.term,
  };
  for (const entry of entries) {
    const { index, term } = entry;
    if (index !== last.index + 1) throw writeRejected(`entry ${index} after entry ${last.index}`);
    if (!isCount(term) || term < last.term) {
      throw writeRejected(`entry ${index} of term ${term} after one of term ${last.term}`);
    }
    last = entry;
  }
  if (hardState === undefined) return;
  if (!isCount(hardState.term)) throw writeRejected(`term ${hardState.term}`);
  const { length } = new TextEncoder().encode(hardState.votedFor ?? "");
  if (length > maxVotedForBytes) throw writeRejected(`a vote for a name of ${length} bytes`);
}

/**
 * Throws `QUORATE_STORAGE_REJECTED/invalidWrite` unless the index and term of a base are whole
 * numbers, 0 or more.
 */
export function checkBase(base: EntryId): void {
  schema.checkArgument(schema.anyObject, "base", base);
  const { index, term } = base;
  if (!isCount(index) || !isCount(term)) {
    throw writeRejected(`a base of index ${index} and term ${term}`);
  }
}

/** Throws `QUORATE_OUT_OF_RANGE` unless the log has all entries of the range. */
export function checkRange(log: LogBounds, range: LogRange): void {
  schema.checkArgument(boundsSchema, "log", log);
  schema.checkArgument(schema.anyObject, "range", range);
  const { firstIndex, lastIndex } = range;
  const isInside =
    firstIndex > log.base.index && firstIndex <= lastIndex && lastIndex <= log.lastIndex;
  if (isInside && isCount(firstIndex) && isCount(lastIndex)) return;
  throw outOfRange(`entries ${firstIndex} to ${lastIndex} of ${describe(log)}`);
}

function describe({ base, lastIndex }: LogBounds): string {
  return `a log of ${base.index + 1} to ${lastIndex}`;
}

function applyWrite(content: LogContent, change: LogWrite): void {
  const { base, entries } = content;
  checkWrite(boundsOf(content), change);
  if (change.truncateFrom !== undefined) entries.length = change.truncateFrom - base.index - 1;
  for (const entry of change.entries) entries.push(entry);
  content.hardState = change.hardState ?? content.hardState;
}

function applyCompaction(content: LogContent, base: EntryId): void {
  const { base: before, entries } = content;
  checkBase(base);
  if (base.index <= before.index) return;
  const position = base.index - before.index - 1;
  const isInLog = entries[position]?.term === base.term;
  entries.splice(0, isInLog ? position + 1 : entries.length);
  content.base = base;
}

function boundsOf({ base, entries }: LogContent): LogBounds {
  const termAt = (index: number): number => (entries[index - base.index - 1] ?? base).term;
  return { base, lastIndex: base.index + entries.length, termAt };
}
