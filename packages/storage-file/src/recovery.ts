// Recovers the state from the segments of a log. A torn write that was never acknowledged is removed. All other damage is
// rejected.

import { join } from "node:path";
import type { Entry, HardState } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, storageFailed } from "@quorate/contracts/adapter-kit";
import { EntryIndex } from "./entry-index.ts";
import { type FileSystem, type Place, readBytes } from "./file-system.ts";
import { batchKinds, decodeSegmentHeader, FORMAT_VERSION, SEGMENT_HEADER_BYTES } from "./format.ts";
import { LogReplay } from "./log-replay.ts";
import { type Segment, segmentFileName } from "./segment-files.ts";
import {
  endOfContent,
  findProofOfDurability,
  findStateBefore,
  type ScanState,
  type SegmentScan,
  scanSegment,
} from "./segment-scan.ts";

export type RecoveredLog = {
  readonly logId: Uint8Array;
  /** The oldest existing segment. */
  readonly firstSegmentId: number;
  readonly index: EntryIndex;
  readonly hardState: HardState;
  /** Number of the last batch with term and vote, or 0. */
  readonly hardStateSequence: number;
  readonly configurations: readonly Entry[];
  /** The segment of the log's end. */
  readonly segment: Segment;
  readonly offset: number;
  readonly crc: number;
  readonly sequence: number;
  readonly isSealed: boolean;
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
/** The state after reading a segment up to its end or its first invalid batch. */
export type ReadSegment = {
  readonly segment: Segment;
  readonly logId: Uint8Array;
  /** The end of the valid batches. */
  readonly offset: number;
  readonly sequence: number;
  /** Whether the segment was created ahead of time and has not been used. */
  readonly isSpare: boolean;
  readonly replay: LogReplay;
};

type ScannedSegment = { readonly segment: Segment; readonly scan: SegmentScan; readonly tornBytes: number };

/**
 * Reads the segments with these ascending ids; undefined if the list is empty. Changes nothing. Calls `onRead` for each segment
 * before a problem with it is classified.
 */
export async function recoverLog(
  place: Place,
  segmentIds: readonly number[],
  onRead: (read: ReadSegment) => void = () => {},
): Promise<RecoveredLog | undefined> {
  const firstSegmentId = segmentIds[0] ?? 1;
  const replay = new LogReplay(new EntryIndex(), { hasFirstSegment: firstSegmentId === 1 });
  let logId: Uint8Array | undefined;
  let last: ScannedSegment | undefined;
  let spare: Segment | undefined;
  for (const [position, segmentId] of segmentIds.entries()) {
    const expectedId = firstSegmentId + position;
    if (segmentId !== expectedId) throw segmentMissing(place, expectedId, `segment ${segmentId}`);
    const opened = await openSegment(place, { segmentId, logId });
    logId = opened.logId;
    if (last !== undefined && last.scan.lastKind !== batchKinds.end) {
      onRead({ ...opened, ...unused(last), isSpare: true, replay });
      refuseUsed(place, opened, last);
      // A long queue may have created several segments ahead of time. Only the first is reused; the others are created again.
      spare ??= opened.segment;
      continue;
    }
    last = scanOpened(place, { opened, state: last?.scan ?? stateBefore(place, opened), replay, onRead });
    if (!replay.hasBeginning) throw checkpointMissing(place, segmentId, last.scan.problem);
  }
  if (logId === undefined || last === undefined) return undefined;
  const { segment, scan, tornBytes } = last;
  if (scan.lastKind === batchKinds.end) throw segmentMissing(place, segment.segmentId + 1, "the end of the log");
  refuseMissingEntries(place, { firstSegmentId, index: replay.index });
  return {
    logId,
    firstSegmentId,
    index: replay.index,
    hardState: replay.hardState,
    hardStateSequence: replay.hardStateSequence,
    configurations: replay.configurations,
    segment,
    offset: scan.offset,
    crc: scan.crc,
    sequence: scan.sequence,
    isSealed: scan.lastKind === batchKinds.seal,
    spare,
    tornBytes,
  };
}

/** Returns the state before the first existing segment. Earlier segments are deleted only after its checkpoint is durable. */
function stateBefore(place: Place, opened: OpenedSegment): ScanState {
  const { segmentId } = opened.segment;
  if (segmentId === 1) return { crc: 0, sequence: 0 };
  const state = findStateBefore(opened);
  if (state !== undefined) return state;
  throw checkpointMissing(place, segmentId, "none");
}

function checkpointMissing(place: Place, segmentId: number, found: string): Error {
  const file = join(place.directory, segmentFileName(segmentId));
  const expected = "a checkpoint, because no segment before this one is there";
  return logCorrupt({ file, offset: SEGMENT_HEADER_BYTES, expected, found });
}

/** Throws if entries of the log are missing. Compaction deletes a segment only if the base is at or after its last entry. */
function refuseMissingEntries(
  place: Place,
  { firstSegmentId, index }: { readonly firstSegmentId: number; readonly index: EntryIndex },
): void {
  if (!index.hasEntriesWithoutPlace) return;
  throw segmentMissing(place, firstSegmentId - 1, `a log that begins with entry ${index.base.index + 1}, without it`);
}

async function openSegment(
  place: Place,
  expected: { readonly segmentId: number; readonly logId: Uint8Array | undefined },
): Promise<OpenedSegment> {
  const { segmentId } = expected;
  const path = join(place.directory, segmentFileName(segmentId));
  const bytes = await readWhole(place.fileSystem, path);
  const refuse = (what: string, found: string): never => {
    throw logCorrupt({ file: path, offset: 0, expected: what, found });
  };
  const decoded = decodeSegmentHeader(bytes);
  if ("problem" in decoded) return refuse("a segment header", decoded.problem);
  const { header, seed } = decoded;
  const { version } = header;
  if (version !== FORMAT_VERSION) throw formatUnsupported({ file: path, version, supported: FORMAT_VERSION });
  if (header.segmentId !== segmentId) return refuse(`segment ${segmentId}`, `segment ${header.segmentId}`);
  if (expected.logId !== undefined && Buffer.compare(header.logId, expected.logId) !== 0) {
    return refuse("a segment of the same log as the one before", "a segment of another log");
  }
  if (bytes.length !== header.sizeBytes) return refuse(`a file of ${header.sizeBytes} bytes`, `${bytes.length} bytes`);
  return { segment: { segmentId, sizeBytes: header.sizeBytes, seed }, logId: header.logId, bytes };
}

// Distinguishes a torn write from damage. Only one group of batches is written at a time, and each batch has the number of
// the last batch that was durable before its group. An invalid batch n is therefore damage if a valid header with a
// durableSequence of n or more follows it, or if a later segment has been used. Otherwise it belongs to the last group, which
// a crash may tear anywhere. A seal, written when the log is idle or closed, is such a header for the last group.
function scanOpened(
  place: Place,
  {
    opened,
    state,
    replay,
    onRead,
  }: {
    readonly opened: OpenedSegment;
    readonly state: ScanState;
    readonly replay: LogReplay;
    readonly onRead: (read: ReadSegment) => void;
  },
): ScannedSegment {
  const { bytes, segment } = opened;
  const file = join(place.directory, segmentFileName(segment.segmentId));
  const scan = scanSegment({ bytes, segment, state }, (record) => replay.take(record));
  onRead({ ...opened, offset: scan.offset, sequence: scan.sequence, isSpare: false, replay });
  if (scan.lastKind === batchKinds.end) return { segment, scan, tornBytes: 0 };
  const expected = `batch ${scan.sequence + 1}`;
  // The checksums are correct but the content is inconsistent. A crash cannot cause this.
  if (replay.problem !== undefined) {
    throw logCorrupt({ file, offset: scan.offset, expected, found: replay.problem });
  }
  const proof = findProofOfDurability(opened, { from: scan.offset, sequence: scan.sequence + 1 });
  if (proof !== undefined) {
    const found = `${scan.problem}, and batch ${proof.sequence} at offset ${proof.offset} proves that it was durable`;
    throw logCorrupt({ file, offset: scan.offset, expected, found });
  }
  return { segment, scan, tornBytes: endOfContent(bytes, scan.offset) - scan.offset };
}

function unused({ scan }: ScannedSegment): { readonly offset: number; readonly sequence: number } {
  return { offset: SEGMENT_HEADER_BYTES, sequence: scan.sequence };
}

/** Throws if a later segment was used. A segment is used only after the end batch of the previous one is durable. */
function refuseUsed(place: Place, { bytes, segment }: OpenedSegment, last: ScannedSegment): void {
  if (endOfContent(bytes, SEGMENT_HEADER_BYTES) === SEGMENT_HEADER_BYTES) return;
  throw logCorrupt({
    file: join(place.directory, segmentFileName(last.segment.segmentId)),
    offset: last.scan.offset,
    expected: `batch ${last.scan.sequence + 1}`,
    found: `${last.scan.problem}, although segment ${segment.segmentId} continues the log`,
  });
}

function segmentMissing(place: Place, segmentId: number, found: string): Error {
  const file = join(place.directory, segmentFileName(segmentId));
  return logCorrupt({ file, offset: 0, expected: `segment ${segmentId}`, found: `${found}: the file is missing` });
}

async function readWhole(fileSystem: FileSystem, path: string): Promise<Uint8Array> {
  try {
    return await readBytes(fileSystem, { path, position: 0 });
  } catch (cause) {
    throw storageFailed({ action: "read", path, cause });
  }
}
