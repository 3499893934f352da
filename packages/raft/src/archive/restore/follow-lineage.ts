// Finds which cluster in a lineage holds a given index or time.

import type { Cluster } from "../format/clusters.ts";
import { firstIn } from "../format/keys.ts";
import { findCluster } from "../format/lineage.ts";
import { choicesIn, formatTime, notRestorable } from "./choices.ts";
import type { Scope } from "./contents.ts";
import { excerptOf } from "./excerpt.ts";
import { findTime, rangeAround, TOLERATED_SLACK_MS } from "./find-time.ts";

export type Place = { readonly cluster: Cluster; readonly index: number };

/**
 * Finds the cluster that holds `index`. If a restored cluster hasn't uploaded an inherited entry
 * itself, falls back to the cluster it was restored from.
 */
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

/** Finds the cluster that was running at `atMs`, even if a later restore rolled back its writes. */
export async function placeOfTime(lineage: Scope, cluster: Cluster, atMs: number): Promise<Place> {
  const { descent, ancestry } = cluster;
  const parent = ancestorsOf(lineage, cluster).at(-1);
  if (parent !== undefined && ancestry !== undefined) {
    if (atMs < (await firstTimeOf(lineage, cluster))) {
      // Nothing could have been written between losing the parent and restoring it, so any time in
      // that window maps to the parent's last entry.
      const isInOutage = parent.last.lastMs < atMs && atMs <= ancestry.restoredAtMs;
      const isAtEnd = isInOutage && parent.endIndex === ancestry.parentEndIndex;
      return isAtEnd
        ? placeOfIndex(lineage, parent, parent.endIndex)
        : placeOfTime(lineage, parent, atMs);
    }
    if (atMs < ancestry.restoredAtMs - TOLERATED_SLACK_MS) {
      const problem =
        `can't tell whether ${formatTime(atMs)} is before or after an earlier restore, because ` +
        "a clock was wrong";
      throw notRestorable("ambiguousTime", problem, await choicesIn(lineage));
    }
  }
  const excerpt = await excerptOf(lineage, cluster, rangeAround(cluster, atMs));
  const index = await findTime(excerpt, atMs);
  // Restored entries are timestamped when the new cluster first starts, but they're part of its
  // state from the very beginning, so always include them.
  return placeOfIndex(lineage, cluster, Math.max(index, descent?.index ?? 0));
}

function ancestorsOf({ clusters }: Scope, cluster: Cluster): readonly Cluster[] {
  return clusters.slice(0, clusters.indexOf(cluster));
}

/**
 * Returns the cluster's earliest timestamp. Checking the first object isn't enough, because it may
 * have been written before a bad clock was corrected.
 */
async function firstTimeOf({ archive }: Scope, cluster: Cluster): Promise<number> {
  const { clusterId, snapshots, tail, last } = cluster;
  const segment = await firstIn(archive, { clusterId, folder: "log" });
  const objects = [segment ?? last, ...snapshots, ...tail];
  return objects.reduce((earliestMs, { firstMs }) => Math.min(earliestMs, firstMs), Infinity);
}
