// Reads the segments of a log at the start, and decides where the log ends.
//
// A crash can tear the last write, which was never acknowledged and may be dropped. Any other
// invalid data is corruption, and is rejected: dropping it could lose acknowledged entries.
// `measureTornWrite` tells the two apart. This file only reads; file-log-storage.ts repairs.

import { formatUnsupported, logCorrupt } from "@quorate/contracts/adapter-kit";
import { type FilePart, numbersIn, type Place, readFile } from "../disk/file-system.ts";
import { viewOf } from "../bytes.ts";
import {
  batchKinds,
  decodeSegmentHeader,
  FORMAT_VERSION,
  getBatchHeader,
  SEGMENT_HEADER_BYTES,
} from "./format.ts";
import { LogReplay } from "./log-replay.ts";
import { type Segment, segmentName, segmentPath } from "./segment-files.ts";
import {
  endOfContent,
  findProofOfDurability,
  type SegmentScan,
  scanSegment,
} from "./segment-scan.ts";
import type { LogEnd } from "./write-group.ts";

export type RecoveredLog = {
  readonly logId: Uint8Array;
  /** The oldest existing segment. */
  readonly firstSegmentId: number;
  readonly replay: LogReplay;
  readonly end: SegmentScan;
  /** The last group that was written. Only this group may still be unsynced after a crash. */
  readonly lastGroup: FilePart | undefined;
  /** The next segment, if its file exists. */
  readonly spare: Segment | undefined;
  /** Number of bytes that a torn write left after the end of the log. */
  readonly tornBytes: number;
};

type OpenedSegment = {
  readonly segment: Segment;
  readonly logId: Uint8Array;
  readonly bytes: Uint8Array;
};

/**
 * One pass over the segments of a directory. If `run` finds corruption, the fields describe the log
 * up to the corruption.
 */
export class Recovery {
  readonly replay: LogReplay = new LogReplay();
  /** The ids of all segment files, ascending. */
  readonly segmentIds: readonly number[];
  /**
   * The segments that were read, by id. A spare segment was created ahead of time and is unused.
   */
  readonly segments: Map<
    number,
    { sizeBytes: number; usedBytes: number; state: "used" | "spare" }
  > = new Map();
  readonly #place: Place;

  constructor(place: Place, names: readonly string[]) {
    this.#place = place;
    this.segmentIds = numbersIn(names, segmentName);
  }

  /**
   * Replays all segments. Returns undefined if there are none, and throws `QUORATE_LOG_CORRUPT` if
   * the log is corrupted. `slotBaseIndex` is the index of the newest slot's `base`.
   */
  async run(slotBaseIndex = 0): Promise<RecoveredLog | undefined> {
    const { replay, segmentIds } = this;
    const [firstSegmentId = 1] = segmentIds;
    let logId: Uint8Array | undefined;
    let end: SegmentScan | undefined;
    let lastGroup: FilePart | undefined;
    let spare: Segment | undefined;
    let tornBytes = 0;
    for (const [position, segmentId] of segmentIds.entries()) {
      if (segmentId !== firstSegmentId + position) {
        throw this.#missing(firstSegmentId + position, `segment ${segmentId}`);
      }
      const opened = await this.#open(segmentId, logId);
      const { segment, bytes } = opened;
      const { sizeBytes } = segment;
      logId = opened.logId;
      if (end !== undefined && end.lastKind !== batchKinds.end) {
        this.segments.set(segmentId, {
          sizeBytes,
          usedBytes: SEGMENT_HEADER_BYTES,
          state: "spare",
        });
        // A segment is used only after the previous segment's end batch is durable. So if this
        // segment has content, no crash explains the missing end batch.
        const isUsed = endOfContent(bytes, SEGMENT_HEADER_BYTES) > SEGMENT_HEADER_BYTES;
        if (isUsed) {
          throw corruptionAt(
            end,
            `${end.problem}, although segment ${segmentId} continues the log`,
          );
        }
        // A long queue may have created several spare segments. Only the first spare is reused.
        spare ??= segment;
        continue;
      }
      const { crc, sequence } = end ?? this.#begin(opened);
      end = scanSegment(bytes, { segment, offset: SEGMENT_HEADER_BYTES, crc, sequence }, replay);
      this.segments.set(segmentId, { sizeBytes, usedBytes: end.offset, state: "used" });
      const { groupOffset: at, offset } = end;
      if (at !== undefined) {
        lastGroup = { path: segment.path, position: at, bytes: bytes.subarray(at, offset) };
      }
      if (end.lastKind !== batchKinds.end) tornBytes = measureTornWrite(bytes, end);
      if (replay.adopts !== undefined) throw checkpointMissing(segment, end.problem ?? "none");
    }
    if (logId === undefined || end === undefined) return undefined;
    if (end.lastKind === batchKinds.end) {
      throw this.#missing(end.segment.segmentId + 1, "the end of the log");
    }
    // A segment is deleted only after a compaction of all its entries is durable, in the log or in
    // the slots. If neither has such a compaction, the segment was lost.
    const { base, readableBase } = replay.index;
    if (readableBase.index > base.index && readableBase.index >= slotBaseIndex) {
      throw this.#missing(
        firstSegmentId - 1,
        `a log that begins with entry ${base.index + 1}, without it`,
      );
    }
    return { logId, firstSegmentId, replay, end, lastGroup, spare, tornBytes };
  }

  /**
   * Returns the checksum and the batch number that the first existing segment continues.
   *
   * If earlier segments were deleted, this segment must begin with a valid checkpoint. No crash can
   * have torn the checkpoint, because it was durable before the deletion.
   */
  #begin({ segment, bytes }: OpenedSegment): Pick<LogEnd, "crc" | "sequence"> {
    if (segment.segmentId === 1) return { crc: 0, sequence: 0 };
    const found = getBatchHeader({ bytes, view: viewOf(bytes), at: SEGMENT_HEADER_BYTES }, segment);
    if ("problem" in found) throw checkpointMissing(segment, "none");
    this.replay.adopts = "base";
    return { crc: found.header.previousCrc, sequence: found.header.sequence - 1 };
  }

  async #open(segmentId: number, logId: Uint8Array | undefined): Promise<OpenedSegment> {
    const path = segmentPath(this.#place, segmentId);
    const bytes = await readFile(this.#place.fileSystem, path);
    const corrupt = (expected: string, found: string) =>
      logCorrupt({ file: path, offset: 0, expected, found });
    const decoded = decodeSegmentHeader(bytes);
    if ("problem" in decoded) throw corrupt("a segment header", decoded.problem);
    const { header, seed } = decoded;
    const { version, sizeBytes } = header;
    if (version !== FORMAT_VERSION) {
      throw formatUnsupported({ file: path, version, supported: FORMAT_VERSION });
    }
    if (header.segmentId !== segmentId) {
      throw corrupt(`segment ${segmentId}`, `segment ${header.segmentId}`);
    }
    if (logId !== undefined && Buffer.compare(header.logId, logId) !== 0) {
      throw corrupt("a segment of the same log as the one before", "a segment of another log");
    }
    if (bytes.length !== sizeBytes) {
      throw corrupt(`a file of ${sizeBytes} bytes`, `${bytes.length} bytes`);
    }
    return { segment: { segmentId, path, sizeBytes, seed }, logId: header.logId, bytes };
  }

  #missing(segmentId: number, found: string): Error {
    const file = segmentPath(this.#place, segmentId);
    return logCorrupt({
      file,
      offset: 0,
      expected: `segment ${segmentId}`,
      found: `${found}: the file is missing`,
    });
  }
}

/**
 * Returns the number of bytes that a torn write left after the last valid batch. Throws
 * `QUORATE_LOG_CORRUPT` if the bytes there are corruption and not a torn write.
 *
 * Each batch header names the last batch that was durable when it was written. Suppose batch 7 is
 * invalid. If a later header says that batch 7 was durable, no crash can have torn it, and its
 * write may have been acknowledged. Without such a header, batch 7 counts as part of the last
 * group, which a crash may tear anywhere. A seal provides such a header for the last group.
 */
function measureTornWrite(bytes: Uint8Array, end: SegmentScan): number {
  // A crash cannot cause inconsistent content with correct checksums.
  if (end.isInconsistent === true) throw corruptionAt(end, `${end.problem}`);
  const proof = findProofOfDurability(bytes, end);
  if (proof === undefined) return endOfContent(bytes, end.offset) - end.offset;
  const { sequence, offset } = proof;
  throw corruptionAt(
    end,
    `${end.problem}, and batch ${sequence} at offset ${offset} proves that it was durable`,
  );
}

function corruptionAt({ segment, offset, sequence }: LogEnd, found: string): Error {
  return logCorrupt({ file: segment.path, offset, expected: `batch ${sequence + 1}`, found });
}

function checkpointMissing({ path }: Segment, found: string): Error {
  const expected = "a checkpoint, because no segment before this one is there";
  return logCorrupt({ file: path, offset: SEGMENT_HEADER_BYTES, expected, found });
}
