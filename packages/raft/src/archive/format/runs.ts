// Reads long lists of segments in little memory. A week has 600,000 segments, but few *runs*:
// consecutive segments of one leader. For periods and forks, a run counts like one segment.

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
    // The listing of a live archive may miss a new segment and show a later one, as after a loss.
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

/** Appends an object to `runs`. A run has the key of its last segment, and the size of all. */
export function addToRuns(runs: Listed[], object: Listed): void {
  const run = runs.at(-1);
  if (run === undefined || !continues(run, object)) {
    runs.push(object);
    return;
  }
  const { firstIndex, firstMs } = run;
  const sizeBytes = run.sizeBytes + object.sizeBytes;
  runs[runs.length - 1] = { ...object, firstIndex, firstMs, sizeBytes };
}

function continues(run: Listed, next: Listed): boolean {
  if (run.folder !== "log" || next.folder !== "log") return false;
  const isSameWriter = run.writer.id === next.writer.id && run.writer.term === next.writer.term;
  return isSameWriter && next.firstIndex === run.index + 1 && next.firstMs >= run.lastMs;
}
