// Lists just the objects that a restore needs, so that the cost depends on the snapshot interval
// rather than the retention period.

import type { Cluster } from "../format/clusters.ts";
import { findDivergence, type Divergence } from "../format/diverged-histories.ts";
import type { Listed } from "../format/keys.ts";
import { type Period, periodsOf } from "../format/periods.ts";
import { segmentsFrom } from "../format/segment-ranges.ts";
import type { Scope } from "./contents.ts";

export type Excerpt = Scope & {
  readonly clusterId: string;
  readonly periods: readonly Period[];
  readonly divergence: Divergence | undefined;
};

export type IndexRange = { readonly firstIndex: number; readonly lastIndex: number };

/** Returns the objects needed to restore to any index in the given range. */
export async function excerptOf(
  scope: Scope,
  { clusterId, snapshots, tail }: Cluster,
  { firstIndex, lastIndex }: IndexRange,
): Promise<Excerpt> {
  const baseIndex = snapshots.findLast(({ index }) => index <= firstIndex)?.index ?? 0;
  const objects: Listed[] = snapshots.filter(({ index }) => index >= baseIndex);
  let hasPassedRange = false;
  for await (const segment of segmentsFrom(scope.archive, clusterId, baseIndex)) {
    if (segment.firstIndex <= lastIndex) {
      objects.push(segment);
    } else if (!hasPassedRange) {
      hasPassedRange = true;
      // Include one segment beyond the range. Otherwise a lost object would look like the end of
      // the archive.
      objects.push(segment);
      // Keys are sorted by last index, so a long segment that fills a gap could still appear later
      // in the listing.
      const [period] = periodsOf(objects);
      if (period !== undefined && period.last.index >= lastIndex) break;
    }
  }
  // Leaders move to another branch once histories diverge, so any divergence is visible in the
  // segments after the latest snapshot.
  const divergence = findDivergence([...snapshots, ...objects, ...tail]);
  return { ...scope, clusterId, periods: periodsOf(objects), divergence };
}
