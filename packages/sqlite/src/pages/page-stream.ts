// The bytes of a snapshot that includes a database. Numbers are little-endian.
//
//   snapshot   header · records · the snapshot of the call layer and the tables
//   header     "QSQLITE1" · kind (4) · page count (4) · record count (4) · generation (8)
//   record     page number (4) · checksum (4) · page
//
// The engine writes the kind `changes` to its own store. The store returns the kind `whole`, which
// is also what a node receives from its leader.

import { QuorateError } from "@quorate/contracts";
import { PAGE_BYTES } from "./page.ts";

export type StreamHeader = {
  /**
   * - `changes`: the pages that have changed since the last checkpoint, in ascending order.
   * - `whole`: every page, in ascending order.
   */
  readonly kind: "changes" | "whole";
  /** The size of the database. */
  readonly pageCount: number;
  readonly recordCount: number;
  /** The files that the changes belong to, or from which the whole database is read. */
  readonly generation: number;
};

export type PageRecord = {
  readonly pageNumber: number;
  readonly checksum: number;
  readonly page: Uint8Array;
};

export const HEADER_BYTES = 28;
export const RECORD_BYTES: number = 8 + PAGE_BYTES;

const MAGIC = "QSQLITE1";
const kinds = ["changes", "whole"] as const;

export function encodeHeader(header: StreamHeader): Uint8Array {
  const bytes = Buffer.alloc(HEADER_BYTES);
  bytes.write(MAGIC, 0, "latin1");
  bytes.writeUInt32LE(kinds.indexOf(header.kind), 8);
  bytes.writeUInt32LE(header.pageCount, 12);
  bytes.writeUInt32LE(header.recordCount, 16);
  bytes.writeDoubleLE(header.generation, 20);
  return bytes;
}

/**
 * Returns undefined for the snapshot of a node that has no database. Throws
 * `QUORATE_SNAPSHOT_CORRUPT` for a header that contradicts itself.
 */
export function decodeHeader(start: Uint8Array): StreamHeader | undefined {
  const bytes = bufferOf(start);
  if (bytes.length < HEADER_BYTES || bytes.toString("latin1", 0, 8) !== MAGIC) return undefined;
  const kind = kinds[bytes.readUInt32LE(8)];
  const pageCount = bytes.readUInt32LE(12);
  const recordCount = bytes.readUInt32LE(16);
  const generation = bytes.readDoubleLE(20);
  const hasRightCount = kind === "whole" ? recordCount === pageCount : recordCount <= pageCount;
  if (kind === undefined || pageCount === 0 || !hasRightCount) {
    const message = "the header of the database in a snapshot is corrupted";
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
  }
  return { kind, pageCount, recordCount, generation };
}

/** Returns the offset of the bytes that follow the last record. */
export function endOfRecords({ recordCount }: StreamHeader): number {
  return HEADER_BYTES + recordCount * RECORD_BYTES;
}

export function encodeRecord({ pageNumber, checksum, page }: PageRecord): Uint8Array {
  const bytes = Buffer.allocUnsafe(RECORD_BYTES);
  bytes.writeUInt32LE(pageNumber, 0);
  bytes.writeUInt32LE(checksum, 4);
  bytes.set(page, 8);
  return bytes;
}

/** The page of the result shares the memory of `record`. */
export function decodeRecord(record: Uint8Array): PageRecord {
  const bytes = bufferOf(record);
  const page = record.subarray(8, RECORD_BYTES);
  return { pageNumber: bytes.readUInt32LE(0), checksum: bytes.readUInt32LE(4), page };
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
