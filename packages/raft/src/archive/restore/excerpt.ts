// Lists the part of a cluster that a restore needs. Its size depends on the distance between two
// snapshots, and not on the retention.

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

/** Returns all objects that a restore to any index of the range needs. */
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
      // Without one later segment, a lost object would look like the end of the archive.
      objects.push(segment);
      // Keys sort by their last index, so a long segment that closes a gap may still follow.
      const [period] = periodsOf(objects);
      if (period !== undefined && period.last.index >= lastIndex) break;
    }
  }
  // No snapshot is uploaded after a divergence, so the segments after the latest one show it.
  const divergence = findDivergence([...snapshots, ...objects, ...tail]);
  return { ...scope, clusterId, periods: periodsOf(objects), divergence };
}
