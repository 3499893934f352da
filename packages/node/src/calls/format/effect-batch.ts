// Defines and encodes effect batches. An effect batch holds the writes and results of the calls
// that the leader executed in one turn.

import { Decoder, Encoder } from "@quorate/state/internal";
import { CacheChanges } from "./cache-changes.ts";
import { type BatchName, encodeEntry, readName } from "./entries.ts";
import { split } from "./fragments.ts";
import { notesOf, readNotes, writeNotes } from "./key-notes.ts";

/** The engine number that identifies the database in requests, batches and snapshots. */
export const DATABASE = 1;

export type EffectBatch = {
  readonly name: BatchName;
  /** The previous batch, whose writes this batch's calls depend on. */
  readonly predecessor: BatchName;
  /** The cluster time at which the leader sealed the batch. */
  readonly elapsedMs: number;
  /** The latest revision once this batch has been applied. */
  readonly revision: number;
  /** True if the batch includes the effects of `onRestore`. */
  readonly endsRestore: boolean;
  readonly results: CacheChanges;
  /** Each engine's effects, indexed by engine number. */
  readonly sections: readonly Uint8Array[];
};

const writer = new Encoder();

/** Encodes a batch as one or more log entries, each with at most `fragmentBytes` of payload. */
export function encodeEffectBatch(batch: EffectBatch, fragmentBytes: number): Uint8Array[] {
  const { predecessor, elapsedMs, revision, endsRestore, results, sections } = batch;
  writer.values(predecessor.term, predecessor.counter, elapsedMs, revision, endsRestore);
  results.write(writer);
  writer.value(sections.length);
  for (const section of sections) writer.block(section);
  writeNotes(writer, notesOf(results.keys));
  const entries = split(batch.name, writer.view(), fragmentBytes).map(encodeEntry);
  writer.clear();
  return entries;
}

export function decodeEffectBatch(name: BatchName, bytes: Uint8Array): EffectBatch {
  const reader = new Decoder(bytes);
  const batch = {
    name,
    predecessor: readName(reader),
    elapsedMs: reader.wholeNumber(0),
    revision: reader.wholeNumber(0),
    endsRestore: reader.value() === true,
    results: CacheChanges.read(reader),
    sections: reader.list(() => reader.block()),
  };
  for (const [key, note] of readNotes(reader)) {
    const result = batch.results.keys.get(key);
    if (result !== undefined) result.note = note;
  }
  return batch;
}
