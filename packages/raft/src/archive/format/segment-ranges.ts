// Processes long segment listings without using much memory. A week of uploads produces 600,000
// segments, but they collapse into a few *segment ranges*: runs of consecutive segments from the
// same leader, each represented as one large segment.

import type { Archive } from "@quorate/contracts";
import { type Listed, objectsFrom } from "./keys.ts";

/** Yields the segments that end at or after `index`, in key order. */
export async function* segmentsFrom(
  archive: Archive,
  clusterId: string,
  index: number,
): AsyncIterable<Listed> {
  const from = { clusterId, folder: "log", index } as const;
  let reachedIndex = index;
  for await (const segment of objectsFrom(archive, from)) {
    // A listing can skip a segment that's uploaded concurrently. List the gap again so that the
    // segment isn't mistaken for a lost one.
    if (segment.firstIndex > reachedIndex + 1) {
      for await (const missed of objectsFrom(archive, { ...from, index: reachedIndex + 1 })) {
        if (missed.key >= segment.key) break;
        yield missed;
      }
    }
    yield segment;
    reachedIndex = segment.index;
  }
}

/**
 * Adds an object to `ranges`, merging it into the last range if possible. A range has the key of
 * its last segment and the combined size of all its segments.
 */
export function addToRanges(ranges: Listed[], object: Listed): void {
  const range = ranges.at(-1);
  if (range === undefined || !continues(range, object)) {
    ranges.push(object);
    return;
  }
  const { firstIndex, firstMs } = range;
  const sizeBytes = range.sizeBytes + object.sizeBytes;
  ranges[ranges.length - 1] = { ...object, firstIndex, firstMs, sizeBytes };
}

function continues(range: Listed, next: Listed): boolean {
  if (range.folder !== "log" || next.folder !== "log") return false;
  const isSameWriter = range.writer.id === next.writer.id && range.writer.term === next.writer.term;
  return isSameWriter && next.firstIndex === range.index + 1 && next.firstMs >= range.lastMs;
}
