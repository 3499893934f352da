// Defines and encodes *key notes*, which say how a result that's cached under an idempotency key
// relates to its HTTP request. See docs/reference/state-format.md.
//
// Notes follow the other fields of an effect batch or a snapshot's position. Releases without notes
// stop reading before them, so they can still apply the log and load the snapshots.

import type { Decoder, Encoder } from "@quorate/state/internal";
import type { CallOrigin } from "@quorate/state/protocol";
import { versionUnknown } from "./entries.ts";

export type KeyNote = CallOrigin & {
  /** True if the result is one of Quorate's own refusals. See leader/refused-keys.ts. */
  readonly isRefusal?: boolean | undefined;
};

type NotedKey = readonly [key: string, note: KeyNote];

const VERSION = 1;

/** Lists the notes of the results that have one, along with their keys. */
export function notesOf(
  results: Iterable<readonly [string, { readonly note?: KeyNote | undefined }]>,
): readonly NotedKey[] {
  const notes: NotedKey[] = [];
  for (const [key, { note }] of results) {
    if (note !== undefined) notes.push([key, note]);
  }
  return notes;
}

/** Writes the notes with their keys, or nothing at all if there aren't any. */
export function writeNotes(writer: Encoder, notes: readonly NotedKey[]): void {
  if (notes.length === 0) return;
  writer.values(VERSION, notes.length);
  for (const [key, note] of notes) {
    writer.values(key, note.isRefusal === true);
    writeOrigin(writer, note);
  }
}

/** Throws `QUORATE_VERSION_MISMATCH/log` if the notes were written by a newer version. */
export function readNotes(reader: Decoder): readonly NotedKey[] {
  if (reader.isAtEnd) return [];
  const version = reader.wholeNumber(1);
  if (version !== VERSION) throw versionUnknown(`key notes in format ${version}`);
  return reader.list(() => {
    const key = reader.string();
    const isRefusal = reader.value() === true;
    return [key, { isRefusal, ...readOrigin(reader) }] as const;
  });
}

export function writeOrigin(writer: Encoder, origin: CallOrigin): void {
  writer.values(origin.targetHash, origin.bodyHash, origin.firstKey);
}

export function readOrigin(reader: Decoder): CallOrigin {
  const targetHash = reader.value();
  const bodyHash = reader.value();
  const firstKey = reader.value();
  return {
    targetHash: typeof targetHash === "number" ? targetHash : undefined,
    bodyHash: typeof bodyHash === "number" ? bodyHash : undefined,
    firstKey: typeof firstKey === "string" ? firstKey : undefined,
  };
}
