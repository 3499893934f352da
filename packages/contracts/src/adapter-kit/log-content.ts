// Implements the rules that every log must follow. Log storage adapters validate their calls with
// the `check…` functions. Adapters that keep the log in memory can also delegate writes and reads
// to `changeLog` and `readLog`.

import type { Entry, EntryId, HardState } from "@quorate/core";
import * as schema from "./schema.ts";
import { isCount } from "./whole-number.ts";
import type { LogRange, LogWrite, StoredState, StoreIdentity } from "../log-storage.ts";
import { alreadyInitialised, outOfRange, writeRejected } from "./store-errors.ts";

const contentSchema = schema.object({ base: schema.anyObject, entries: schema.anyObject });

/** The complete contents of a log store. */
export type LogContent = {
  identity: StoreIdentity | undefined;
  hardState: HardState;
  /** The index and term immediately before the first entry in the log. */
  base: EntryId;
  readonly entries: Entry[];
  metadata: string | undefined;
};

/**
 * Describes one modification to the log, for `changeLog` to apply. The key is the name of a
 * `LogStorage` method and the value is its argument. See that method for the exact effect.
 */
export type LogChange =
  | { readonly initialise: StoreIdentity }
  | { readonly write: LogWrite }
  | { readonly writeMetadata: string }
  | { readonly compact: EntryId };

/** Returns the initial content for a new, empty store. */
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
 * Applies a change to `content` in place, following the `LogStorage` contract.
 *
 * @throws QuorateError `QUORATE_STORAGE_REJECTED/invalidWrite` or
 *   `QUORATE_STORAGE_REJECTED/alreadyInitialised`. In both cases, `content` is left unchanged.
 */
export function changeLog(content: LogContent, change: LogChange): void {
  schema.checkArgument(contentSchema, "content", content);
  schema.checkArgument(schema.anyObject, "change", change);
  if ("write" in change) applyWrite(content, change.write);
  else if ("compact" in change) applyCompaction(content, change.compact);
  else if ("writeMetadata" in change) content.metadata = change.writeMetadata;
  else applyIdentity(content, change.initialise);
}

function applyIdentity(content: LogContent, identity: StoreIdentity): void {
  const hasData = content.hardState.term > 0 || content.base.index + content.entries.length > 0;
  if (content.identity !== undefined && hasData) throw alreadyInitialised(content.identity);
  content.identity = identity;
}

/**
 * Returns the entries in `range`, following the `LogStorage.read` contract.
 *
 * @throws QuorateError `QUORATE_OUT_OF_RANGE` if any part of the range is outside the log.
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

/** Converts `content` into the state that `LogStorage.load` should return. */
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

/** The maximum length of `votedFor` in UTF-8 bytes. */
export const maxVotedForBytes = 512;

/**
 * The bounds of the log, taking into account all earlier calls, including those that aren't durable
 * yet.
 */
export type LogBounds = {
  readonly base: EntryId;
  readonly lastIndex: number;
  /**
   * Returns the term at `index`. Only called with indexes from `base.index` to `lastIndex`
   * inclusive.
   */
  termAt(index: number): number | undefined;
};

const boundsSchema = schema.port("a LogBounds object", "termAt");

/**
 * Checks that a write is a valid continuation of the log, and throws
 * `QUORATE_STORAGE_REJECTED/invalidWrite` if it isn't.
 */
export function checkWrite(log: LogBounds, write: LogWrite): void {
  schema.checkArgument(boundsSchema, "log", log);
  schema.checkArgument(schema.anyObject, "write", write);
  const { hardState, entries, truncateFrom = log.lastIndex + 1 } = write;
  if (
    !isCount(truncateFrom) ||
    truncateFrom <= log.base.index ||
    truncateFrom > log.lastIndex + 1
  ) {
    throw writeRejected(`cannot truncate from index ${truncateFrom} in ${describe(log)}`);
  }
  let last: EntryId = {
    index: truncateFrom - 1,
    term: log.termAt(truncateFrom - 1) ?? log.base.term,
  };
  for (const entry of entries) {
    const { index, term } = entry;
    if (index !== last.index + 1) {
      throw writeRejected(`entry ${index} cannot follow entry ${last.index}`);
    }
    if (!isCount(term) || term < last.term) {
      throw writeRejected(
        `entry ${index} with term ${term} cannot follow an entry with term ${last.term}`,
      );
    }
    last = entry;
  }
  if (hardState === undefined) return;
  if (!isCount(hardState.term)) throw writeRejected(`${hardState.term} is not a valid term`);
  const { length } = new TextEncoder().encode(hardState.votedFor ?? "");
  if (length > maxVotedForBytes) throw writeRejected(`\`votedFor\` is too long (${length} bytes)`);
}

/**
 * Checks that a log base's index and term are non-negative integers, and throws
 * `QUORATE_STORAGE_REJECTED/invalidWrite` if they aren't.
 */
export function checkBase(base: EntryId): void {
  schema.checkArgument(schema.anyObject, "base", base);
  const { index, term } = base;
  if (!isCount(index) || !isCount(term)) {
    throw writeRejected(`index ${index}, term ${term} is not a valid log base`);
  }
}

/** Throws `QUORATE_OUT_OF_RANGE` unless the log contains every entry in `range`. */
export function checkRange(log: LogBounds, range: LogRange): void {
  schema.checkArgument(boundsSchema, "log", log);
  schema.checkArgument(schema.anyObject, "range", range);
  const { firstIndex, lastIndex } = range;
  const isInside =
    firstIndex > log.base.index && firstIndex <= lastIndex && lastIndex <= log.lastIndex;
  if (isInside && isCount(firstIndex) && isCount(lastIndex)) return;
  throw outOfRange(`cannot read entries ${firstIndex} to ${lastIndex} from ${describe(log)}`);
}

function describe({ base, lastIndex }: LogBounds): string {
  return `a log with entries ${base.index + 1} to ${lastIndex}`;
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
