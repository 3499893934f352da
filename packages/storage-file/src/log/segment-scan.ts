// Scans a single segment to find where its valid batches end. It's up to recovery.ts to decide
// whether anything after that point is a torn write or corruption.

import { CRC_BYTES, viewOf } from "../bytes.ts";
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchKinds,
  batchMagic,
  getBatchHeader,
  getRecord,
  RECORD_OVERHEAD_BYTES,
} from "./format.ts";
import type { LogReplay, ScannedRecord } from "./log-replay.ts";
import type { LogEnd } from "./write-group.ts";

const zeros = new Uint8Array(4096);

/** Describes where a segment's valid batches end, and why the scan stopped there. */
export type SegmentScan = LogEnd & {
  /** The kind of the last valid batch in this segment, if any. */
  readonly lastKind?: number;
  /** The starting offset of the last group that contains a valid batch, if any. */
  readonly groupOffset?: number;
  /**
   * Why the bytes at `offset` aren't a valid next batch. Undefined if the scan reached an end
   * batch.
   */
  readonly problem?: string;
  /** True if the next batch has valid checksums but contradicts the log so far. */
  readonly isInconsistent?: boolean;
};

/**
 * Replays a segment's batches, stopping after the end batch or at the first batch that's invalid or
 * contradicts the log.
 */
export function scanSegment(bytes: Uint8Array, start: LogEnd, replay: LogReplay): SegmentScan {
  let scan: SegmentScan = start;
  while (scan.lastKind !== batchKinds.end) {
    const batch = readBatch(bytes, scan);
    if ("problem" in batch) return { ...scan, problem: batch.problem };
    for (const record of batch.records) {
      const problem = replay.take(record);
      if (problem !== undefined) return { ...scan, problem, isInconsistent: true };
    }
    scan = batch.after;
  }
  return scan;
}

/**
 * Looks past `end` for a batch header proving that the invalid batch at `end` was once durable. We
 * scan for the magic number because the invalid batch's length field can't be trusted.
 */
export function findProofOfDurability(bytes: Uint8Array, end: LogEnd): BatchHeader | undefined {
  const view = viewOf(bytes);
  const haystack = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (
    let at = haystack.indexOf(batchMagic, end.offset);
    at >= 0;
    at = haystack.indexOf(batchMagic, at + 1)
  ) {
    const found = getBatchHeader({ bytes, view, at }, end.segment);
    if ("header" in found && found.header.durableSequence > end.sequence) return found.header;
  }
  return undefined;
}

/**
 * Returns the offset just past the last nonzero byte, or `from` if the rest of the buffer is zeros.
 */
export function endOfContent(bytes: Uint8Array, from: number): number {
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let end = bytes.length;
  // Most of the segment may be empty, so skip trailing zeros a page at a time.
  for (let page = end - zeros.length; page >= from; page = end - zeros.length) {
    if (all.compare(zeros, 0, zeros.length, page, end) !== 0) break;
    end = page;
  }
  while (end > from && bytes[end - 1] === 0) end -= 1;
  return end;
}

/**
 * Reads the batch at `before.offset`. Returns a problem if the batch is incomplete or doesn't
 * follow on from the previous one.
 */
function readBatch(
  bytes: Uint8Array,
  before: SegmentScan,
):
  | { readonly records: readonly ScannedRecord[]; readonly after: SegmentScan }
  | { readonly problem: string } {
  const view = viewOf(bytes);
  const found = getBatchHeader({ bytes, view, at: before.offset }, before.segment);
  if ("problem" in found) return found;
  const {
    kind: lastKind,
    segmentId,
    sequence,
    durableSequence,
    previousCrc,
    recordCount,
    bodyBytes,
  } = found.header;
  if (sequence !== before.sequence + 1) return { problem: `batch ${sequence}` };
  if (previousCrc !== before.crc) {
    return { problem: `batch ${sequence} from a different log` };
  }
  let offset = before.offset + BATCH_HEADER_BYTES;
  const end = offset + bodyBytes;
  if (end > bytes.length) return { problem: "a batch that extends past the end of the file" };
  const records: ScannedRecord[] = [];
  for (let count = 1; count <= recordCount; count += 1) {
    const record = getRecord({ bytes, view, at: offset }, end);
    if (record === undefined) {
      return { problem: `a batch with a bad checksum in record ${count} of ${recordCount}` };
    }
    records.push({ segmentId, offset, sequence, ...record });
    offset += RECORD_OVERHEAD_BYTES + record.data.length;
  }
  if (offset !== end) {
    return { problem: `a batch whose records end at offset ${offset} instead of ${end}` };
  }
  const crc = view.getUint32(end - CRC_BYTES, true);
  const beginsGroup = durableSequence === before.sequence;
  const groupOffset = beginsGroup ? before.offset : (before.groupOffset ?? before.offset);
  return {
    records,
    after: { segment: before.segment, offset, crc, sequence, lastKind, groupOffset },
  };
}
