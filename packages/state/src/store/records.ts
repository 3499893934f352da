// Reads and writes records in slots, and compares their keys. See `layout.ts` for the byte layout.

import type { Checksum } from "./checksum.ts";
import { CHUNK_BYTES, Chunks, chunkCount, tailBytes } from "./chunks.ts";
import { readKey, SearchKey, writeKey } from "./keys.ts";
import { field, headerBytesOf, recordSlotBytes, SHORT_HEADER_BYTES } from "./layout.ts";
import { type Address, type BlockPool, Pages, startOf } from "./pages.ts";
import { type OnMove, Slots } from "./slots.ts";
import type { Order } from "./tree.ts";

export type RecordContent = {
  readonly key: string;
  /** May be a view into the store's memory, in which case it's only valid until the next write. */
  readonly value: Uint8Array;
  readonly deadlineMs: number | undefined;
  readonly checksum: Checksum;
};

export type StoredRecord = RecordContent & { readonly sizeBytes: number };

const searchKey = new SearchKey();

export class Records {
  readonly pages: Pages;
  readonly #slots: Slots;
  readonly #chunks: Chunks;

  constructor(pool: BlockPool, onMove: OnMove) {
    this.pages = new Pages(pool);
    this.#chunks = new Chunks(this.pages);
    this.#slots = new Slots(this.pages, (from, to) => {
      this.#chunks.adopt(to);
      onMove(from, to);
    });
  }

  /** Stores a record without indexing it. This never moves other records. */
  create(tableId: number, content: RecordContent): Address {
    const { key, value, deadlineMs } = content;
    const hasDeadline = deadlineMs !== undefined;
    const record = this.#slots.allocate(recordSlotBytes(key, value.length, hasDeadline));
    const page = this.pages.of(record);
    const start = startOf(page, record);
    const keyStart = start + headerBytesOf(hasDeadline);
    const keyEnd = writeKey(page.bytes, keyStart, key);
    page.view.setInt32(start + field.tableId, tableId, true);
    page.view.setUint16(start + field.keyBytes, keyEnd - keyStart, true);
    page.view.setUint8(start + field.headerBytes, keyStart - start);
    this.#chunks.write(record, value);
    this.overwrite(record, content);
    return record;
  }

  /**
   * Returns true if the record can be updated in place, which requires the new content to have the
   * same slot layout and neither value to use chunks.
   */
  canOverwrite(record: Address, { key, value, deadlineMs }: RecordContent): boolean {
    const hasDeadline = deadlineMs !== undefined;
    return (
      chunkCount(Math.max(value.length, this.pages.get(record, field.valueBytes))) === 0 &&
      hasDeadline === (this.deadlineOf(record) !== undefined) &&
      recordSlotBytes(key, value.length, hasDeadline) === this.pages.of(record).slotBytes
    );
  }

  /**
   * Writes the checksum, deadline and value tail in place, leaving the key and any chunks
   * untouched.
   */
  overwrite(record: Address, { value, deadlineMs, checksum }: RecordContent): void {
    const page = this.pages.of(record);
    const start = startOf(page, record);
    const chunkedBytes = value.length - tailBytes(value.length);
    page.bytes.set(chunkedBytes === 0 ? value : value.subarray(chunkedBytes), this.#keyEnd(record));
    page.view.setInt32(start + field.valueBytes, value.length, true);
    page.view.setInt32(start + field.checksum, checksum[0], true);
    page.view.setInt32(start + field.checksum + 4, checksum[1], true);
    if (deadlineMs !== undefined) page.view.setFloat64(start + field.deadlineMs, deadlineMs, true);
  }

  /**
   * Frees a record, which must already have been removed from the indexes. This may move any other
   * record.
   */
  free(record: Address): void {
    this.#chunks.free(record);
    this.#slots.free(record);
  }

  /** Reads a record. Pass `key` if it's already known, to avoid decoding it again. */
  read(record: Address, key: string = this.keyOf(record)): StoredRecord {
    return {
      key,
      value: this.#valueOf(record),
      deadlineMs: this.deadlineOf(record),
      sizeBytes: this.sizeOf(record),
      checksum: this.checksumOf(record),
    };
  }

  keyOf(record: Address): string {
    return readKey(this.pages.of(record).bytes, this.#keyStart(record), this.#keyEnd(record));
  }

  tableIdOf(record: Address): number {
    return this.pages.get(record, field.tableId);
  }

  deadlineOf(record: Address): number | undefined {
    const page = this.pages.of(record);
    const start = startOf(page, record);
    if (page.view.getUint8(start + field.headerBytes) === SHORT_HEADER_BYTES) return undefined;
    return page.view.getFloat64(start + field.deadlineMs, true);
  }

  sizeOf(record: Address): number {
    const chunks = chunkCount(this.pages.get(record, field.valueBytes));
    return this.pages.of(record).slotBytes + chunks * CHUNK_BYTES;
  }

  checksumOf(record: Address): Checksum {
    return [this.pages.get(record, field.checksum), this.pages.get(record, field.checksum + 4)];
  }

  /**
   * Returns a comparator for finding `key` in a tree. All stores share a single search key buffer,
   * so the comparator is only valid until the next call to `atKey` or `atKeyOf`.
   */
  atKey(key: string): Order {
    searchKey.set(key);
    return this.#compareWithSearchKey;
  }

  /** Like `atKey`, but takes the key from an existing record. */
  atKeyOf(record: Address): Order {
    const { bytes } = this.pages.of(record);
    searchKey.copy(bytes.subarray(this.#keyStart(record), this.#keyEnd(record)));
    return this.#compareWithSearchKey;
  }

  readonly #compareWithSearchKey: Order = (record) => {
    const page = this.pages.of(record);
    const start = startOf(page, record);
    const keyStart = start + page.view.getUint8(start + field.headerBytes);
    const keyBytes = page.view.getUint16(start + field.keyBytes, true);
    return searchKey.compare(page.view, keyStart, keyBytes);
  };

  #valueOf(record: Address): Uint8Array {
    const valueBytes = this.pages.get(record, field.valueBytes);
    const tailStart = this.#keyEnd(record);
    const tail = this.pages.of(record).bytes.subarray(tailStart, tailStart + tailBytes(valueBytes));
    if (tail.length === valueBytes) return tail;
    const value = new Uint8Array(valueBytes);
    this.#chunks.read(record, value);
    value.set(tail, valueBytes - tail.length);
    return value;
  }

  #keyStart(record: Address): number {
    const page = this.pages.of(record);
    const start = startOf(page, record);
    return start + page.view.getUint8(start + field.headerBytes);
  }

  #keyEnd(record: Address): number {
    const page = this.pages.of(record);
    const keyBytes = page.view.getUint16(startOf(page, record) + field.keyBytes, true);
    return this.#keyStart(record) + keyBytes;
  }
}
