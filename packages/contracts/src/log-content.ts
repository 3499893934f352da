// The content of a log storage, and the rules by which calls change it: for adapters that keep the log in memory too.

import type { Entry, EntryId, HardState } from "@quorate/core";
import { checkBase, checkRange, checkWrite, type LogBounds } from "./log-checks.ts";
import type { LogRange, LogWrite, StoredState, StoreIdentity } from "./log-storage.ts";
import * as shape from "./shape.ts";
import { alreadyInitialised } from "./store-errors.ts";

const contentShape = shape.object({ base: shape.anyObject, entries: shape.anyObject });

/** Everything that a log storage stores. */
export type LogContent = {
  identity: StoreIdentity | undefined;
  hardState: HardState;
  /** The position before the first entry. */
  base: EntryId;
  readonly entries: Entry[];
  notes: string | undefined;
};

/** A call that changes the content, by the name of its method. */
export type LogChange =
  | { readonly initialise: StoreIdentity }
  | { readonly write: LogWrite }
  | { readonly writeNotes: string }
  | { readonly compact: EntryId };

/** Returns the content of a new store. */
export function emptyLog(): LogContent {
  const hardState = { term: 0, votedFor: undefined };
  return { identity: undefined, hardState, base: { index: 0, term: 0 }, entries: [], notes: undefined };
}

/**
 * Changes the content as the port requires.
 *
 * @throws QuorateError `QUORATE_WRITE_REFUSED` or `QUORATE_ALREADY_INITIALISED`. The content is unchanged then.
 */
export function changeLog(content: LogContent, change: LogChange): void {
  shape.checkArgument(contentShape, "content", content);
  shape.checkArgument(shape.anyObject, "change", change);
  if ("write" in change) write(content, change.write);
  else if ("compact" in change) compact(content, change.compact);
  else if ("writeNotes" in change) content.notes = change.writeNotes;
  else if (content.identity === undefined) content.identity = change.initialise;
  else throw alreadyInitialised(content.identity);
}

/**
 * Returns the entries of a range, as `read` of the port.
 *
 * @throws QuorateError `QUORATE_OUT_OF_RANGE`
 */
export function readLog(content: LogContent, range: LogRange): readonly Entry[] {
  shape.checkArgument(contentShape, "content", content);
  shape.checkArgument(shape.anyObject, "range", range);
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

/** Returns the result of `load`. */
export function storedStateOf(content: LogContent): StoredState {
  shape.checkArgument(contentShape, "content", content);
  const { identity, hardState, base, entries, notes } = content;
  const termRuns = entries
    .filter((entry, position) => entry.term !== entries[position - 1]?.term)
    .map((entry) => ({ firstIndex: entry.index, term: entry.term }));
  const configurations = entries.filter((entry) => entry.kind === "configuration");
  return {
    identity,
    hardState,
    log: { base, lastIndex: base.index + entries.length, termRuns },
    configurations,
    notes,
  };
}

function write(content: LogContent, change: LogWrite): void {
  const { base, entries } = content;
  checkWrite(boundsOf(content), change);
  if (change.truncateFrom !== undefined) entries.length = change.truncateFrom - base.index - 1;
  for (const entry of change.entries) entries.push(entry);
  content.hardState = change.hardState ?? content.hardState;
}

function compact(content: LogContent, base: EntryId): void {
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
