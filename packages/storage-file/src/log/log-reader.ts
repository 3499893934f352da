// Reads entries from the segments, or from the writer's queue if they are not on disk yet.
//
// Each record is verified against its checksum and the index. Otherwise a leader would replicate
// data that the disk has corrupted since `load`.

import type { Entry, LogRange } from "@quorate/contracts";
import { checkRange, logCorrupt } from "@quorate/contracts/adapter-kit";
import type { EntryIndex, EntryLocation } from "./entry-index.ts";
import { failedTo, type Place, readBytes, withFile } from "../disk/file-system.ts";
import { CRC_BYTES, viewOf } from "../bytes.ts";
import { entryKinds, getRecord, RECORD_OVERHEAD_BYTES } from "./format.ts";
import type { LogWriter } from "./log-writer.ts";
import { segmentPath } from "./segment-files.ts";
import type { WriteGroup } from "./write-group.ts";

/** Entries at most this many bytes apart are read in one operation. */
const readThroughBytes = 4096;

/** A log, with its writer if it is open. */
type Source = { readonly place: Place; readonly index: EntryIndex; readonly writer?: LogWriter };

/** Entries that lie close together in one segment, and are read in one operation. */
type Span = {
  readonly segmentId: number;
  readonly firstIndex: number;
  readonly locations: EntryLocation[];
  readonly start: number;
  end: number;
  // The queued group that holds the entries. Undefined if they are on disk.
  readonly group: WriteGroup | undefined;
};

/** Returns the entries of a range, as of the time of the call. */
export async function readEntries(source: Source, range: LogRange): Promise<readonly Entry[]> {
  checkRange(source.index, range);
  // Locate the entries and copy the queued bytes before the first await. After it, a write may have
  // truncated the index or reused a group's buffer.
  const spans = findSpans(source, range);
  const queued = spans.map(({ group, start, end }) =>
    group?.bytes.slice(start - group.start, end - group.start),
  );
  const entries: Entry[] = [];
  for (const [position, span] of spans.entries()) {
    const path = segmentPath(source.place, span.segmentId);
    const bytes = queued[position] ?? (await readSpan(source.place, path, span));
    decodeSpan({ span, bytes, path }, entries);
  }
  return entries;
}

function findSpans({ index, writer }: Source, range: LogRange): readonly Span[] {
  const spans: Span[] = [];
  let dataBytes = 0;
  for (let at = range.firstIndex; at <= range.lastIndex; at += 1) {
    const location = index.locationOf(at);
    dataBytes += location.dataBytes;
    if (dataBytes > range.maxBytes && at > range.firstIndex) break;
    const end = location.offset + RECORD_OVERHEAD_BYTES + location.dataBytes;
    const group = writer?.findGroup(location);
    const span = spans.at(-1);
    const isNear =
      span?.segmentId === location.segmentId && location.offset - span.end <= readThroughBytes;
    if (span !== undefined && isNear && span.group === group) {
      span.locations.push(location);
      span.end = end;
    } else {
      // Include the four bytes before the record: its checksum continues the checksum stored there.
      const start = location.offset - CRC_BYTES;
      spans.push({
        segmentId: location.segmentId,
        firstIndex: at,
        locations: [location],
        start,
        end,
        group,
      });
    }
  }
  return spans;
}

function readSpan({ fileSystem }: Place, path: string, { start, end }: Span): Promise<Uint8Array> {
  const span = { position: start, length: end - start };
  const reading = withFile(fileSystem, { path, mode: "read" }, (file) => readBytes(file, span));
  return reading.catch(failedTo({ action: "read", path }));
}

function decodeSpan(
  { span, bytes, path }: { readonly span: Span; readonly bytes: Uint8Array; readonly path: string },
  entries: Entry[],
): void {
  const view = viewOf(bytes);
  for (const [position, { term, offset, dataBytes }] of span.locations.entries()) {
    const index = span.firstIndex + position;
    const record = getRecord({ bytes, view, at: offset - span.start }, bytes.length);
    const kind = record && entryKinds[record.kind];
    if (
      kind === undefined ||
      record?.index !== index ||
      record.term !== term ||
      record.data.length !== dataBytes
    ) {
      const expected = `entry ${index} of term ${term} with ${dataBytes} bytes of data`;
      throw logCorrupt({
        file: path,
        offset,
        expected,
        found: "another record, or one with a wrong checksum",
      });
    }
    entries.push({ index, term, kind, data: record.data });
  }
}
