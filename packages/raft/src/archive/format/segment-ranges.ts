// Reads long lists of segments in little memory. A week has 600,000 segments, but few *segment
// ranges*: consecutive segments of one leader, which are described like one large segment.

import type { Archive } from "@quorate/contracts";
import { type Listed, objectsFrom } from "./keys.ts";

/** Yields the segments that end at `index` or later, ascending by key. */
export async function* segmentsFrom(
  archive: Archive,
  clusterId: string,
  index: number,
): AsyncIterable<Listed> {
  const from = { clusterId, folder: "log", index } as const;
  let reachedIndex = index;
  for await (const segment of objectsFrom(archive, from)) {
    // A listing during uploads may skip a new segment. List again, or it would count as lost.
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

/** Appends an object to `ranges`. A range has the key of its last segment, and the size of all. */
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
