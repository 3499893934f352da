// An effect batch contains the effects and results of the calls that a leader has run in one turn.
// This file defines the batch and its bytes.

import { Decoder, Encoder } from "@quorate/state/internal";
import { CacheChanges } from "./cache-changes.ts";
import { type BatchName, encodeEntry, readName } from "./entries.ts";
import { split } from "./fragments.ts";

/** The number of the database's engine in requests, batches and snapshots. */
export const DATABASE = 1;

export type EffectBatch = {
  readonly name: BatchName;
  /** The batch on whose writes the calls have run. */
  readonly predecessor: BatchName;
  /** The time of the cluster when the leader sealed the batch. */
  readonly elapsedMs: number;
  /** The highest revision after the calls of this batch. */
  readonly revision: number;
  /** True if the batch has the effects of `onRestore`. */
  readonly endsRestore: boolean;
  readonly results: CacheChanges;
  /** The effects of each engine, by its number. */
  readonly sections: readonly Uint8Array[];
};

const writer = new Encoder();

/** Returns the log entries of a batch. Each carries at most `fragmentBytes` of the batch. */
export function encodeEffectBatch(batch: EffectBatch, fragmentBytes: number): Uint8Array[] {
  const { predecessor, elapsedMs, revision, endsRestore, results, sections } = batch;
  writer.values(predecessor.term, predecessor.counter, elapsedMs, revision, endsRestore);
  results.write(writer);
  writer.value(sections.length);
  for (const section of sections) writer.block(section);
  const entries = split(batch.name, writer.view(), fragmentBytes).map(encodeEntry);
  writer.clear();
  return entries;
}

export function decodeEffectBatch(name: BatchName, bytes: Uint8Array): EffectBatch {
  const reader = new Decoder(bytes);
  return {
    name,
    predecessor: readName(reader),
    elapsedMs: reader.wholeNumber(0),
    revision: reader.wholeNumber(0),
    endsRestore: reader.value() === true,
    results: CacheChanges.read(reader),
    sections: reader.list(() => reader.block()),
  };
}
