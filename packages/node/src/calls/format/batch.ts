// A batch: the effects of the calls that a leader has run in one turn, and its bytes.

import { DataReader, DataWriter } from "@quorate/state/internal";
import { CacheChanges } from "./cache-changes.ts";
import { type BatchName, encodeEntry, readName } from "./entries.ts";
import { split } from "./fragments.ts";

export type Batch = {
  readonly name: BatchName;
  /** The batch on whose writes the calls have run. */
  readonly predecessor: BatchName;
  /** The time of the leader when it sealed the batch. */
  readonly elapsedMs: number;
  /** The last revision that is used. */
  readonly revision: number;
  /** True if the batch has the effects of `onRestore`. */
  readonly endsRestore: boolean;
  readonly answers: CacheChanges;
  /** The effects of each engine, by its number. */
  readonly sections: readonly Uint8Array[];
};

const writer = new DataWriter();

/** Returns the entries of a batch. Each has at most `fragmentBytes` of the batch, and its name. */
export function encodeBatch(batch: Batch, fragmentBytes: number): Uint8Array[] {
  const { predecessor, elapsedMs, revision, endsRestore, answers, sections } = batch;
  writer.values(predecessor.term, predecessor.counter, elapsedMs, revision, endsRestore);
  answers.write(writer);
  writer.value(sections.length);
  for (const section of sections) writer.block(section);
  const entries = split(batch.name, writer.view(), fragmentBytes).map(encodeEntry);
  writer.clear();
  return entries;
}

export function decodeBatch(name: BatchName, bytes: Uint8Array): Batch {
  const reader = new DataReader(bytes);
  return {
    name,
    predecessor: readName(reader),
    elapsedMs: reader.wholeNumber(0),
    revision: reader.wholeNumber(0),
    endsRestore: reader.value() === true,
    answers: CacheChanges.read(reader),
    sections: reader.list(() => reader.block()),
  };
}
