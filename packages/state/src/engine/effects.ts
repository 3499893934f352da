// Defines the binary format of effects, which the leader appends to the log and every node commits.
//
//   effects   item … · undefined · checksum of the state after the items · feedBytes
//   item      revision · number of writes · write …
//   write     table · key · deadline or undefined · block with the value, empty for a deletion
//
// Each item holds the writes from one call. The change feed stores items in this same format.

import type { Decoder } from "../data/decoder.ts";
import type { Encoder } from "../data/encoder.ts";
import type { Checksum, StoredRecord } from "../store/record-store.ts";

/** A write to a single key. */
export type Write = {
  readonly table: string;
  readonly key: string;
  /** The encoded value, or undefined for a deletion. */
  readonly value: Uint8Array | undefined;
  readonly deadlineMs: number | undefined;
};

/**
 * The trailer that ends a batch of effects. It includes the leader's `feedBytes` limit so that
 * every node trims its change feed to the same point.
 */
export type Trailer = { readonly checksum: Checksum; readonly feedBytes: number };

const DELETED = new Uint8Array(0);

/** The leader's in-memory form of a write. `record` is undefined for a deletion. */
type NewWrite = {
  readonly table: { readonly name: string };
  readonly key: string;
  readonly record: Pick<StoredRecord, "value" | "deadlineMs"> | undefined;
};

export function writeItem(writer: Encoder, revision: number, writes: readonly NewWrite[]): void {
  writer.value(revision);
  writer.value(writes.length);
  for (const { table, key, record } of writes) {
    writer.value(table.name);
    writer.value(key);
    writer.value(record?.deadlineMs);
    writer.block(record?.value ?? DELETED);
  }
}

/** Reads the next item's revision, or returns undefined on reaching the trailer. */
export function readRevision(reader: Decoder): number | undefined {
  return readOptionalNumber(reader);
}

/** Reads one write. The value is a view of the decoder's buffer, not a copy. */
export function readWrite(reader: Decoder): Write {
  const table = reader.name();
  const key = reader.string();
  const deadlineMs = readOptionalNumber(reader);
  const value = reader.block();
  return { table, key, value: value.length === 0 ? undefined : value, deadlineMs };
}

/** Skips a write and returns its table name. */
export function skipWrite(reader: Decoder): string {
  const table = reader.name();
  reader.skip();
  reader.skip();
  reader.skipBlock();
  return table;
}

export function writeTrailer(writer: Encoder, { checksum, feedBytes }: Trailer): void {
  writer.value(undefined);
  writeChecksum(writer, checksum);
  writer.value(feedBytes);
}

/** Reads the trailer. Call this once `readRevision` has returned undefined. */
export function readTrailer(reader: Decoder): Trailer {
  const trailer = { checksum: readChecksum(reader), feedBytes: reader.wholeNumber(0) };
  reader.end();
  return trailer;
}

export function writeChecksum(writer: Encoder, checksum: Checksum): void {
  writer.value(checksum[0] | 0);
  writer.value(checksum[1] | 0);
}

export function readChecksum(reader: Decoder): Checksum {
  return [reader.wholeNumber(-(2 ** 31)), reader.wholeNumber(-(2 ** 31))];
}

/** Formats a checksum as 16 hex digits. */
export function describeChecksum(checksum: Checksum): string {
  return checksum.map((lane) => (lane >>> 0).toString(16).padStart(8, "0")).join("");
}

function readOptionalNumber(reader: Decoder): number | undefined {
  const value = reader.value();
  if (value === undefined || typeof value === "number") return value;
  return reader.fail(`expected a number, found ${typeof value}`);
}
