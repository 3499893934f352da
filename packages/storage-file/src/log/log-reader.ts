// Reads entries from the segment files, or from the write queue if they haven't reached the disk
// yet.
//
// Every record is checked against its checksum and the in-memory index, so that a leader never
// replicates data that was corrupted on disk after `load`.

import type { Entry, LogRange } from "@quorate/contracts";
import { checkRange, logCorrupt } from "@quorate/contracts/adapter-kit";
import type { EntryIndex, EntryLocation } from "./entry-index.ts";
import { failedTo, type Place, readBytes, withFile } from "../disk/file-system.ts";
import { CRC_BYTES, viewOf } from "../bytes.ts";
import { entryKinds, getRecord, RECORD_OVERHEAD_BYTES } from "./format.ts";
import type { LogWriter } from "./log-writer.ts";
import { segmentPath } from "./segment-files.ts";
import type { WriteGroup } from "./write-group.ts";

/** Entries separated by no more than this many bytes are fetched in a single read. */
const readThroughBytes = 4096;

/** The log to read from. `writer` is only set if the log is open for writing. */
type Source = { readonly place: Place; readonly index: EntryIndex; readonly writer?: LogWriter };

/** A range of entries that are close enough together in one segment to fetch in a single read. */
type Span = {
  readonly segmentId: number;
  readonly firstIndex: number;
  readonly locations: EntryLocation[];
  readonly start: number;
  end: number;
  // The queued write group containing these entries, or undefined if they're already on disk.
  readonly group: WriteGroup | undefined;
};

/** Returns the entries in `range` as they were at the time of the call. */
export async function readEntries(source: Source, range: LogRange): Promise<readonly Entry[]> {
  checkRange(source.index, range);
  // Locate the entries and copy any queued bytes before the first `await`, because a concurrent
  // write could then truncate the index or reuse a group's buffer.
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
      // Start four bytes early to pick up the previous checksum, which seeds this record's
      // checksum.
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
      const expected = `entry ${index} from term ${term} with ${dataBytes} bytes of data`;
      throw logCorrupt({
        file: path,
        offset,
        expected,
        found: "a different record or a bad checksum",
      });
    }
    entries.push({ index, term, kind, data: record.data });
  }
}
