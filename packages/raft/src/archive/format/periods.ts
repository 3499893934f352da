// Groups a cluster's objects into periods. A *period* starts with a snapshot (or a new cluster's
// empty state) and includes every entry up to the next gap. Any index within a period can be
// restored.

import type { Listed } from "./keys.ts";

export type Period = {
  /** The period's first snapshot, or the segment containing entry 1. */
  readonly first: Listed;
  /** The object with the highest index. */
  last: Listed;
  readonly snapshots: Listed[];
  /** Each segment picks up where the previous one ends, although they may overlap. */
  readonly segments: Listed[];
  /**
   * The first segment after this period that isn't part of any period. Leaders upload segments in
   * order, so an orphaned segment means that an object has been lost.
   */
  afterLoss?: Listed;
};

/**
 * Groups objects into periods. Segments before the first period are ignored, because they can be
 * left over from an interrupted retention pass.
 */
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

/**
 * Extends the period with contiguous segments, and returns the position of the first segment that
 * doesn't fit.
 */
function extend(period: Period, segments: readonly Listed[], fromPosition: number): number {
  for (let position = fromPosition; ; position += 1) {
    const segment = segments[position];
    if (segment === undefined || segment.firstIndex > period.last.index + 1) return position;
    if (segment.index <= period.last.index) continue;
    period.segments.push(segment);
    period.last = segment;
  }
}
