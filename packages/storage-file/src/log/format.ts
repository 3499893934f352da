// Encodes and decodes segment headers, batches and records, as
// docs/reference/log-format.md describes them. This file does no IO. All numbers are
// little-endian.
//
// The checksum of each record continues the checksum before it. So a record is valid only at its
// own position in its own log, and bytes left over from a torn write cannot pass as a new record.

import { crc32 } from "node:zlib";
import type { EntryKind } from "@quorate/contracts";
import { beginsWith, CRC_BYTES, getUint53, setUint53, viewOf } from "../bytes.ts";

export const FORMAT_VERSION = 2;

/** The header has a page of its own, so that a torn write of a batch cannot corrupt the header. */
export const SEGMENT_HEADER_BYTES = 4096;
export const BATCH_HEADER_BYTES = 52;
const RECORD_HEADER_BYTES = 24;
/** Bytes of a record without its data. */
export const RECORD_OVERHEAD_BYTES: number = RECORD_HEADER_BYTES + CRC_BYTES;
export const LOG_ID_BYTES = 16;

/** The kinds of batches. A `write` comes from a caller. The store adds the other kinds itself. */
export const batchKinds = { write: 1, seal: 2, end: 3, checkpoint: 4 } as const;

/** The kinds of records. The first three are entries. */
export const recordKinds = {
  empty: 1,
  command: 2,
  configuration: 3,
  /** The term; the data is the id of the candidate that received the vote. */
  vote: 16,
  /** A term without a vote. */
  noVote: 17,
  // Removes the entry at the record's index and all later entries.
  truncateFrom: 18,
  /** In a checkpoint: the entry that precedes the first entry of the log. */
  base: 19,
  /** In a checkpoint: the last entry of the log when the segment began. */
  tip: 20,
  /** Moves the base of the log to the record's index and term. */
  compaction: 21,
} as const;

/** The kind of entry in a record, by the kind of the record. Other records are not entries. */
export const entryKinds: Readonly<Record<number, EntryKind>> = {
  [recordKinds.empty]: "empty",
  [recordKinds.command]: "command",
  [recordKinds.configuration]: "configuration",
};

export type SegmentHeader = {
  readonly version: number;
  readonly segmentId: number;
  /** Size of the file, which is written completely before the segment is used. */
  readonly sizeBytes: number;
  /** A random id, chosen when the log is created. It exposes a segment copied from another log. */
  readonly logId: Uint8Array;
};

export type BatchHeader = {
  readonly kind: number;
  readonly recordCount: number;
  /** Size of the records that follow. */
  readonly bodyBytes: number;
  readonly segmentId: number;
  /** Offset of this header in the segment. */
  readonly offset: number;
  /** Final checksum of the previous batch; 0 for the first batch of a log. */
  readonly previousCrc: number;
  /** The number of the batch in the log, counted from 1. */
  readonly sequence: number;
  /**
   * The number of the last batch that was durable when this batch was written. If a batch up to
   * that number is invalid, the cause is corruption and not a crash.
   */
  readonly durableSequence: number;
};

export type LogRecord = {
  readonly kind: number;
  readonly index: number;
  readonly term: number;
  readonly data: Uint8Array;
};

/** A position in bytes. `view` covers the same bytes. */
type Cursor = { readonly bytes: Uint8Array; readonly view: DataView; readonly at: number };
// Describes the bytes that were found instead, for the field `found` of an error.
type Problem = { readonly problem: string };

const segmentMagic = Buffer.from("QUORATE\n");
/** The first four bytes of every batch. */
export const batchMagic: Uint8Array = Uint8Array.of(0x51, 0xba, 0x7c, 0x48);
const batchMagicNumber = 0x487cba51;
const segmentHeaderCrcAt = 48;
const batchHeaderCrcAt = BATCH_HEADER_BYTES - CRC_BYTES;

/** Returns the header of a segment, and the seed for the checksums of its batches. */
export function encodeSegmentHeader(header: SegmentHeader): {
  readonly bytes: Uint8Array;
  readonly seed: number;
} {
  const bytes = new Uint8Array(SEGMENT_HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  bytes.set(segmentMagic, 0);
  view.setUint32(8, header.version, true);
  view.setUint32(12, SEGMENT_HEADER_BYTES, true);
  setUint53(view, 16, header.segmentId);
  setUint53(view, 24, header.sizeBytes);
  bytes.set(header.logId, 32);
  const seed = crc32(bytes.subarray(0, segmentHeaderCrcAt));
  view.setUint32(segmentHeaderCrcAt, seed, true);
  return { bytes, seed };
}

/** Decodes the header of a segment and returns it with its seed, or returns the problem. */
export function decodeSegmentHeader(
  bytes: Uint8Array,
): { readonly header: SegmentHeader; readonly seed: number } | Problem {
  if (bytes.length < SEGMENT_HEADER_BYTES) return { problem: `${bytes.length} bytes` };
  if (!beginsWith(bytes, segmentMagic)) return { problem: "other leading bytes" };
  const view = viewOf(bytes);
  const seed = crc32(bytes.subarray(0, segmentHeaderCrcAt));
  if (view.getUint32(segmentHeaderCrcAt, true) !== seed) {
    return { problem: "a header that fails its checksum" };
  }
  const header = {
    version: view.getUint32(8, true),
    segmentId: getUint53(view, 16),
    sizeBytes: getUint53(view, 24),
    logId: bytes.slice(32, 32 + LOG_ID_BYTES),
  };
  return { header, seed };
}

/** Writes a batch header at `at`. Returns its checksum, which the first record continues. */
export function putBatchHeader(
  { bytes, view, at }: Cursor,
  header: BatchHeader,
  seed: number,
): number {
  view.setUint32(at, batchMagicNumber, true);
  view.setUint32(at + 4, header.kind, true);
  view.setUint32(at + 8, header.recordCount, true);
  view.setUint32(at + 12, header.bodyBytes, true);
  setUint53(view, at + 16, header.segmentId);
  view.setUint32(at + 24, header.offset, true);
  view.setUint32(at + 28, header.previousCrc, true);
  setUint53(view, at + 32, header.sequence);
  setUint53(view, at + 40, header.durableSequence);
  const crc = crc32(bytes.subarray(at, at + batchHeaderCrcAt), seed);
  view.setUint32(at + batchHeaderCrcAt, crc, true);
  return crc;
}

/**
 * Returns the batch header at `at` if it is valid at this position of this segment, or returns the
 * problem.
 */
export function getBatchHeader(
  { bytes, view, at }: Cursor,
  segment: { readonly segmentId: number; readonly seed: number },
): { readonly header: BatchHeader } | Problem {
  if (at + BATCH_HEADER_BYTES > bytes.length) return { problem: "the end of the file" };
  if (view.getUint32(at, true) !== batchMagicNumber) {
    return { problem: "bytes that do not begin a batch" };
  }
  const crc = crc32(bytes.subarray(at, at + batchHeaderCrcAt), segment.seed);
  if (view.getUint32(at + batchHeaderCrcAt, true) !== crc) {
    return { problem: "a batch header that fails its checksum" };
  }
  const header = {
    kind: view.getUint32(at + 4, true),
    recordCount: view.getUint32(at + 8, true),
    bodyBytes: view.getUint32(at + 12, true),
    segmentId: getUint53(view, at + 16),
    offset: view.getUint32(at + 24, true),
    previousCrc: view.getUint32(at + 28, true),
    sequence: getUint53(view, at + 32),
    durableSequence: getUint53(view, at + 40),
  };
  if (header.segmentId !== segment.segmentId || header.offset !== at) {
    return { problem: `a batch of segment ${header.segmentId}, offset ${header.offset}` };
  }
  return { header };
}

/** Writes a record at `at` and returns its checksum. */
export function putRecord(
  { bytes, view, at }: Cursor,
  record: LogRecord,
  previousCrc: number,
): number {
  const dataBytes = record.data.length;
  view.setUint32(at, dataBytes, true);
  view.setUint32(at + 4, record.kind, true);
  setUint53(view, at + 8, record.index);
  setUint53(view, at + 16, record.term);
  bytes.set(record.data, at + RECORD_HEADER_BYTES);
  const crcAt = at + RECORD_HEADER_BYTES + dataBytes;
  const crc = crc32(bytes.subarray(at, crcAt), previousCrc);
  view.setUint32(crcAt, crc, true);
  return crc;
}

/**
 * Returns the record at `at`, or undefined if it extends beyond `end` or fails its checksum.
 *
 * The four bytes before `at` must hold the previous checksum. The record's data is a view of
 * `bytes`, not a copy.
 */
export function getRecord({ bytes, view, at }: Cursor, end: number): LogRecord | undefined {
  if (at + RECORD_OVERHEAD_BYTES > end) return undefined;
  const crcAt = at + RECORD_HEADER_BYTES + view.getUint32(at, true);
  if (crcAt + CRC_BYTES > end) return undefined;
  const previousCrc = view.getUint32(at - CRC_BYTES, true);
  const crc = crc32(bytes.subarray(at, crcAt), previousCrc);
  if (view.getUint32(crcAt, true) !== crc) return undefined;
  const data = bytes.subarray(at + RECORD_HEADER_BYTES, crcAt);
  return {
    kind: view.getUint32(at + 4, true),
    index: getUint53(view, at + 8),
    term: getUint53(view, at + 16),
    data,
  };
}
