// Sorts the objects of one cluster into periods. A *period* is a snapshot, or the empty state of a
// new cluster, with all the entries that follow it without a gap. Any index in it can be restored.

import type { Listed } from "./keys.ts";

export type Period = {
  /** The first snapshot, or the segment with entry 1. */
  readonly first: Listed;
  /** The object with the highest index. */
  last: Listed;
  readonly snapshots: Listed[];
  /** Each segment continues the previous segment. It may repeat some of its entries. */
  readonly segments: Listed[];
  /**
   * The first segment that follows this period, but belongs to no period. A leader uploads a
   * segment only after its predecessor, so such a segment shows that an object was lost.
   */
  afterLoss?: Listed;
};

/** Segments before the first period are ignored: an interrupted retention leaves them behind. */
export function periodsOf(objects: readonly Listed[]): readonly Period[] {
  const periods: Period[] = [];
  const snapshots = objects.filter(({ folder }) => folder === "snapshots");
  const segments = objects.filter(({ folder }) => folder === "log");
  snapshots.sort((one, other) => one.index - other.index);
  segments.sort((one, other) => one.firstIndex - other.firstIndex || other.index - one.index);
  const starts = segments[0]?.firstIndex === 1 ? [segments[0], ...snapshots] : snapshots;
  let position = 0;
  for (const start of starts) {
    const previous = periods.at(-1);
    if (previous !== undefined && start.index <= previous.last.index) {
      previous.snapshots.push(start);
      continue;
    }
    const period: Period = { first: start, last: start, snapshots: [], segments: [] };
    (start.folder === "log" ? period.segments : period.snapshots).push(start);
    periods.push(period);
    position = extend(period, segments, position);
    const next = segments[position];
    const nextStart = snapshots.find(({ index }) => index > period.last.index)?.index ?? Infinity;
    if (next !== undefined && next.firstIndex <= nextStart) period.afterLoss = next;
  }
  return periods;
}

/** Adds the segments that continue the period. Returns the position of the first other segment. */
function extend(period: Period, segments: readonly Listed[], fromPosition: number): number {
  for (let position = fromPosition; ; position += 1) {
    const segment = segments[position];
    if (segment === undefined || segment.firstIndex > period.last.index + 1) return position;
    if (segment.index <= period.last.index) continue;
    period.segments.push(segment);
    period.last = segment;
  }
}
