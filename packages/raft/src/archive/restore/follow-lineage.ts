// Finds the cluster of a lineage that has a requested index or time.

import type { Cluster } from "../format/clusters.ts";
import { firstIn } from "../format/keys.ts";
import { findCluster } from "../format/lineage.ts";
import { choicesIn, formatTime, notRestorable } from "./choices.ts";
import type { Scope } from "./contents.ts";
import { excerptOf } from "./excerpt.ts";
import { findTime, rangeAround, TOLERATED_SLACK_MS } from "./find-time.ts";

export type Place = { readonly cluster: Cluster; readonly index: number };

/** A restored entry that a cluster has not uploaded is read from the cluster that it came from. */
export async function placeOfIndex(
  lineage: Scope,
  cluster: Cluster,
  index: number,
): Promise<Place> {
  const { clusterId, descent, snapshots, last } = cluster;
  const source = findCluster(ancestorsOf(lineage, cluster), descent?.sourceId);
  if (source === undefined || index > (descent?.index ?? 0)) return { cluster, index };
  const segment = await firstIn(lineage.archive, { clusterId, folder: "log" });
  const firstIndex = segment?.firstIndex === 1 ? 1 : (snapshots[0]?.index ?? Infinity);
  const isUploaded = firstIndex <= index && index <= last.index;
  return isUploaded ? { cluster, index } : placeOfIndex(lineage, source, index);
}

/** A time belongs to the cluster that ran then, even if a later restore has undone its writes. */
export async function placeOfTime(lineage: Scope, cluster: Cluster, atMs: number): Promise<Place> {
  const { descent, ancestry } = cluster;
  const parent = ancestorsOf(lineage, cluster).at(-1);
  if (parent !== undefined && ancestry !== undefined) {
    if (atMs < (await firstTimeOf(lineage, cluster))) {
      // Between the loss of the parent and its restore, no write was possible.
      const isInOutage = parent.last.lastMs < atMs && atMs <= ancestry.restoredAtMs;
      const isAtEnd = isInOutage && parent.endIndex === ancestry.parentEndIndex;
      return isAtEnd
        ? placeOfIndex(lineage, parent, parent.endIndex)
        : placeOfTime(lineage, parent, atMs);
    }
    if (atMs < ancestry.restoredAtMs - TOLERATED_SLACK_MS) {
      const problem = `a clock was wrong, so ${formatTime(atMs)} may be before or after a restore`;
      throw notRestorable("ambiguousTime", problem, await choicesIn(lineage));
    }
  }
  const excerpt = await excerptOf(lineage, cluster, rangeAround(cluster, atMs));
  const index = await findTime(excerpt, atMs);
  // Restored entries get the time of the first start, but belong to every moment of the cluster.
  return placeOfIndex(lineage, cluster, Math.max(index, descent?.index ?? 0));
}

function ancestorsOf({ clusters }: Scope, cluster: Cluster): readonly Cluster[] {
  return clusters.slice(0, clusters.indexOf(cluster));
}

/** The first object alone may have the time of a clock that was corrected later. */
async function firstTimeOf({ archive }: Scope, cluster: Cluster): Promise<number> {
  const { clusterId, snapshots, tail, last } = cluster;
  const segment = await firstIn(archive, { clusterId, folder: "log" });
  const objects = [segment ?? last, ...snapshots, ...tail];
  return objects.reduce((earliestMs, { firstMs }) => Math.min(earliestMs, firstMs), Infinity);
}
