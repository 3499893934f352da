// Defines the format of snapshot chunks. Each chunk is a sequence of items, the first of which must
// be a table.
//
//   table:   tag 1, name
//   record:  tag 2, checksum (8 bytes), key, value
//            tag 3, deadline (8 bytes), checksum (8 bytes), key, value
//
// A record belongs to the most recent table item. Names, keys and values are prefixed with their
// byte length as a 4-byte integer. Numbers are big-endian, and strings are encoded as described in
// `keys.ts`.

import { QuorateError } from "@quorate/contracts";
import { maxKeyLength } from "../definition/table.ts";
import { type Checksum, isSameChecksum, recordChecksum } from "./checksum.ts";
import { keyBytesOf, readKey, writeKey } from "./keys.ts";
import type { RecordContent } from "./records.ts";

/** Target chunk size. Records aren't split, so the last record can take a chunk over this size. */
const CHUNK_BYTES = 64 * 1024;
/** Extra room for the last record, so that the buffer rarely has to be reallocated. */
const SPARE_BYTES = 1024;
const MAX_RECORD_OVERHEAD_BYTES = 25;
const tag = { table: 1, record: 2, recordWithDeadline: 3 } as const;

export class ChunkWriter {
  #bytes = new Uint8Array(CHUNK_BYTES + SPARE_BYTES);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;
  #table: string | undefined;

  get isFull(): boolean {
    return this.#length >= CHUNK_BYTES;
  }

  add(table: string, { key, value, deadlineMs, checksum }: RecordContent): void {
    if (table !== this.#table) {
      this.#table = table;
      this.#reserve(5 + keyBytesOf(table));
      this.#bytes[this.#length++] = tag.table;
      this.#string(table);
    }
    this.#reserve(MAX_RECORD_OVERHEAD_BYTES + 3 * key.length + value.length);
    this.#bytes[this.#length++] = deadlineMs === undefined ? tag.record : tag.recordWithDeadline;
    if (deadlineMs !== undefined) {
      this.#view.setFloat64(this.#length, deadlineMs);
      this.#length += 8;
    }
    this.#integer(checksum[0]);
    this.#integer(checksum[1]);
    this.#string(key);
    this.#integer(value.length);
    this.#bytes.set(value, this.#length);
    this.#length += value.length;
  }

  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  #integer(value: number): void {
    this.#view.setInt32(this.#length, value);
    this.#length += 4;
  }

  #string(value: string): void {
    const start = this.#length + 4;
    const end = writeKey(this.#bytes, start, value);
    this.#integer(end - start);
    this.#length = end;
  }

  #reserve(sizeBytes: number): void {
    if (this.#length + sizeBytes <= this.#bytes.length) return;
    const larger = new Uint8Array(this.#length + sizeBytes);
    larger.set(this.finish());
    this.#bytes = larger;
    this.#view = new DataView(larger.buffer);
  }
}

/**
 * Verifies each record in a chunk and passes it to `onRecord`. Throws `QUORATE_SNAPSHOT_CORRUPT` if
 * the chunk is malformed or a checksum doesn't match.
 */
export function readChunk(
  chunk: Uint8Array,
  onRecord: (table: string, record: RecordContent) => void,
): void {
  const reader = new ChunkReader(chunk);
  let table: string | undefined;
  while (!reader.isAtEnd) {
    const itemTag = reader.byte();
    if (itemTag === tag.table) {
      table = reader.string();
      continue;
    }
    if (itemTag !== tag.record && itemTag !== tag.recordWithDeadline) {
      throw corruptSnapshot(`unknown item tag ${itemTag}`);
    }
    if (table === undefined) throw corruptSnapshot("a chunk doesn't start with a table name");
    const deadlineMs = itemTag === tag.record ? undefined : reader.float();
    const checksum: Checksum = [reader.integer(), reader.integer()];
    const key = reader.string();
    const value = reader.bytes();
    if (key.length > maxKeyLength) throw corruptSnapshot("a key is too long");
    if (!isSameChecksum(checksum, recordChecksum(table, key, value, deadlineMs))) {
      throw corruptSnapshot("record checksum mismatch");
    }
    onRecord(table, { key, value, deadlineMs, checksum });
  }
}

export function corruptSnapshot(reason: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: `the snapshot's table data is corrupted: ${reason}`,
    hint:
      "move the data directory aside while a majority of nodes is running, or restore from a " +
      "backup, which loses all writes made since the backup",
  });
}

class ChunkReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #offset = 0;

  constructor(chunk: Uint8Array) {
    this.#bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    this.#view = new DataView(chunk.buffer, chunk.byteOffset, chunk.length);
  }

  get isAtEnd(): boolean {
    return this.#offset === this.#bytes.length;
  }

  byte(): number {
    return this.#view.getUint8(this.#advance(1));
  }

  integer(): number {
    return this.#view.getInt32(this.#advance(4));
  }

  float(): number {
    return this.#view.getFloat64(this.#advance(8));
  }

  string(): string {
    const start = this.#advance(this.integer());
    return readKey(this.#bytes, start, this.#offset);
  }

  bytes(): Uint8Array {
    const start = this.#advance(this.integer());
    return this.#bytes.subarray(start, this.#offset);
  }

  /** Consumes `sizeBytes` bytes and returns their starting offset. */
  #advance(sizeBytes: number): number {
    const start = this.#offset;
    if (sizeBytes < 0 || start + sizeBytes > this.#bytes.length) {
      throw corruptSnapshot("an item extends past the end of its chunk");
    }
    this.#offset += sizeBytes;
    return start;
  }
}
