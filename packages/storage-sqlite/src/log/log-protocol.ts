// The messages exchanged between the log storage and its worker.
//
// Entry data is packed into a single buffer and transferred. We can't send entries as they are,
// because their data may be a view into a much larger buffer, all of which `postMessage` would
// copy.

import type {
  Entry,
  EntryId,
  EntryKind,
  LogRange,
  LogWrite,
  StoreIdentity,
} from "@quorate/contracts";

/**
 * Entries packed into two flat arrays. Cloning an object per entry would take longer than writing
 * the entry to the database.
 */
export type PackedEntries = {
  /** Four numbers per entry: index, term, kind and data length. */
  readonly heads: Float64Array;
  /** Every entry's data, concatenated in order. */
  readonly bytes: Uint8Array<ArrayBuffer>;
};

/** An operation for the worker to run. The main thread has already validated it against the log. */
export type LogOperation =
  | ({ readonly type: "write"; readonly entries: PackedEntries } & Omit<LogWrite, "entries">)
  | { readonly type: "compact"; readonly base: EntryId; readonly keepsEntries: boolean }
  | { readonly type: "initialise"; readonly identity: StoreIdentity }
  | { readonly type: "metadata"; readonly metadata: string }
  | ({ readonly type: "read" } & LogRange)
  /** Checkpoints the write-ahead log into the database file. */
  | { readonly type: "seal" }
  /** Deletes the next batch of compacted rows. */
  | { readonly type: "collect" };

const headNumbers = 4;
const kinds: readonly EntryKind[] = ["empty", "command", "configuration"];

/** Copies entries into newly allocated buffers, which are safe to transfer. */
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

/** Unpacks entries without copying. Each entry's data is a view into the shared buffer. */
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
