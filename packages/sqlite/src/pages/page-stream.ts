// The binary format of a snapshot that includes a database. All numbers are little-endian.
//
//   snapshot   header · records · snapshot of the call layer and tables
//   header     "QSQLITE1" · kind (4) · page count (4) · record count (4) · generation (8)
//   record     page number (4) · checksum (4) · page
//
// The engine writes `changes` snapshots to its local store. Reading from the store returns a
// `whole` snapshot, which is also the kind that the leader sends to other nodes.

import { QuorateError } from "@quorate/contracts";
import { PAGE_BYTES } from "./page.ts";

export type StreamHeader = {
  /**
   * - `changes`: only the pages that changed since the last checkpoint, in ascending order.
   * - `whole`: every page, in ascending order.
   */
  readonly kind: "changes" | "whole";
  /** The size of the database in pages. */
  readonly pageCount: number;
  readonly recordCount: number;
  /**
   * The generation of files that the changes apply to, or that the whole database was read from.
   */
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
 * Decodes the header, or returns undefined if the snapshot doesn't include a database. Throws
 * `QUORATE_SNAPSHOT_CORRUPT` if the header is inconsistent.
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
    const message = "the snapshot's database header is corrupted";
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
  }
  return { kind, pageCount, recordCount, generation };
}

/** Returns the offset of the first byte after the last record. */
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

/** Decodes a record without copying it, so the returned page shares memory with `record`. */
export function decodeRecord(record: Uint8Array): PageRecord {
  const bytes = bufferOf(record);
  const page = record.subarray(8, RECORD_BYTES);
  return { pageNumber: bytes.readUInt32LE(0), checksum: bytes.readUInt32LE(4), page };
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
