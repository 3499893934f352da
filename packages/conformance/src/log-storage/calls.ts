// Represents log storage calls as plain data, so that tests can apply the same call to both the
// store and the model, and print it if something fails.

import type { LogStorage, LogWrite, StoreIdentity } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Entry, EntryId, EntryKind } from "@quorate/core";
import { range } from "../harness.ts";

const { object, port, text } = schema;

/** Describes a `LogStorage` call that modifies the store. */
export type StorageCall =
  | { readonly type: "write"; readonly write: LogWrite }
  | { readonly type: "compact"; readonly base: EntryId }
  | { readonly type: "initialise"; readonly identity: StoreIdentity }
  | { readonly type: "writeMetadata"; readonly metadata: string };

/** Invokes the store method that corresponds to `call`. */
export function callStorage(store: LogStorage, call: StorageCall): Promise<void> {
  checkArgument(port("a log storage", "write"), "store", store);
  checkArgument(object({ type: text }), "call", call);
  if (call.type === "write") return store.write(call.write);
  if (call.type === "compact") return store.compact(call.base);
  if (call.type === "writeMetadata") return store.writeMetadata(call.metadata);
  return store.initialise(call.identity);
}

/** Returns a short description of the call for use in failure messages. */
export function describeCall(call: StorageCall): string {
  if (call.type === "initialise" || call.type === "writeMetadata") return call.type;
  if (call.type === "compact") {
    return `compact to index ${call.base.index} in term ${call.base.term}`;
  }
  const { hardState, truncateFrom, entries: appended } = call.write;
  const [first] = appended;
  const parts: string[] = [];
  if (hardState !== undefined) {
    const voted = hardState.votedFor === undefined ? "no vote" : "a vote";
    parts.push(`term ${hardState.term} with ${voted}`);
  }
  if (truncateFrom !== undefined) parts.push(`truncation from index ${truncateFrom}`);
  if (first !== undefined) {
    parts.push(`entries ${first.index} to ${appended.at(-1)?.index} in term ${first.term}`);
  }
  return `write ${parts.join(", ") || "nothing"}`;
}

/** An inclusive range of log indexes. */
export type Span = readonly [number, number];

/**
 * Creates an entry with `content` as its data. The kind defaults to `command`, or to `empty` if
 * there's no content.
 */
export function entry(index: number, term: number, content = "", kind?: EntryKind): Entry {
  return {
    index,
    term,
    kind: kind ?? (content === "" ? "empty" : "command"),
    data: new TextEncoder().encode(content),
  };
}

/** Creates a range of entries in the same term, each with different data. */
export function entries(span: Span, term: number): readonly Entry[] {
  return range(...span).map((index) => entry(index, term, `t${term}-i${index}`));
}

/** Builds a write that appends entries, and can also truncate the log or update the hard state. */
export function append(
  appended: readonly Entry[],
  parts: Omit<LogWrite, "entries"> = {},
): StorageCall {
  return { type: "write", write: { ...parts, entries: appended } };
}

/** Builds a write that truncates the log and then optionally appends entries. */
export function truncate(truncateFrom: number, appended: readonly Entry[] = []): StorageCall {
  return append(appended, { truncateFrom });
}

/** Builds a write that sets the term and vote, and optionally appends entries. */
export function vote(
  term: number,
  votedFor: string | undefined,
  appended: readonly Entry[] = [],
): StorageCall {
  return append(appended, { hardState: { term, votedFor } });
}

export function compact(index: number, term: number): StorageCall {
  return { type: "compact", base: { index, term } };
}

export function metadata(content: string): StorageCall {
  return { type: "writeMetadata", metadata: content };
}

export const someIdentity: StoreIdentity = {
  clusterName: "cluster-1",
  nodeId: "n1",
  incarnation: "incarnation-1",
};

export const initialise: StorageCall = { type: "initialise", identity: someIdentity };

/** A sequence that exercises every kind of write. */
export const scriptedWrites: readonly StorageCall[] = [
  vote(1, "n1"),
  append([entry(1, 1), entry(2, 1, "n1,n2,n3", "configuration")]),
  vote(2, undefined, [entry(3, 2, "three")]),
  append(entries([4, 9], 2)),
  truncate(7),
  append([entry(6, 4, "six")], { hardState: { term: 4, votedFor: "n3" }, truncateFrom: 6 }),
  truncate(2, [entry(2, 4, "n1", "configuration"), entry(3, 4, "three")]),
  append([]),
  truncate(1),
  append([entry(1, 6, "one")]),
];
