// The messages between the log storage and its worker.
//
// The data of all entries is joined in one buffer, which is transferred. An entry's data may be a
// view of a much larger buffer, and `postMessage` would copy that whole buffer.

import type {
  Entry,
  EntryId,
  EntryKind,
  LogRange,
  LogWrite,
  StoreIdentity,
} from "@quorate/contracts";

/**
 * Entries in a message. They are packed because cloning an object for each entry would cost more
 * than writing the entry.
 */
export type PackedEntries = {
  /** Four numbers for each entry: index, term, kind, and the length of its data. */
  readonly heads: Float64Array;
  /** The data of all entries, in order. */
  readonly bytes: Uint8Array<ArrayBuffer>;
};

/** A call for the worker. The main thread has already checked that it fits the log. */
export type LogOperation =
  | ({ readonly type: "write"; readonly entries: PackedEntries } & Omit<LogWrite, "entries">)
  | { readonly type: "compact"; readonly base: EntryId; readonly keepsEntries: boolean }
  | { readonly type: "initialise"; readonly identity: StoreIdentity }
  | { readonly type: "metadata"; readonly metadata: string }
  | ({ readonly type: "read" } & LogRange)
  /** Moves the contents of the write-ahead log into the database. */
  | { readonly type: "seal" }
  /** Deletes some of the compacted rows. */
  | { readonly type: "collect" };

const headNumbers = 4;
const kinds: readonly EntryKind[] = ["empty", "command", "configuration"];

/** Packs entries into new buffers. */
export function packEntries(entries: readonly Entry[]): PackedEntries {
  const size = entries.reduce((sum, { data }) => sum + data.length, 0);
  const heads = new Float64Array(entries.length * headNumbers);
  const bytes = new Uint8Array(size);
  let at = 0;
  let head = 0;
  for (const { index, term, kind, data } of entries) {
    heads[head] = index;
    heads[head + 1] = term;
    heads[head + 2] = kinds.indexOf(kind);
    heads[head + 3] = data.length;
    head += headNumbers;
    bytes.set(data, at);
    at += data.length;
  }
  return { heads, bytes };
}

/** Unpacks entries. Their data are views of one buffer. */
export function unpackEntries({ heads, bytes }: PackedEntries): readonly Entry[] {
  const entries: Entry[] = [];
  const number = (position: number): number => heads[position] ?? 0;
  let at = 0;
  for (let head = 0; head < heads.length; head += headNumbers) {
    const end = at + number(head + 3);
    const kind = kinds[number(head + 2)] ?? "empty";
    entries.push({
      index: number(head),
      term: number(head + 1),
      kind,
      data: bytes.subarray(at, end),
    });
    at = end;
  }
  return entries;
}
