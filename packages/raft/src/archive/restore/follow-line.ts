// Finds the cluster of a line that has a requested index or time.

import type { Cluster } from "../format/clusters.ts";
import { firstIn } from "../format/keys.ts";
import { findCluster } from "../format/line.ts";
import { choicesIn, formatTime, notRestorable } from "./choices.ts";
import type { Scope } from "./contents.ts";
import { excerptOf } from "./excerpt.ts";
import { findTime, rangeAround, TOLERATED_SLACK_MS } from "./find-time.ts";

export type Place = { readonly cluster: Cluster; readonly index: number };

/** An inherited index that a cluster has not uploaded itself is read from the cluster's source. */
export async function placeOfIndex(line: Scope, cluster: Cluster, index: number): Promise<Place> {
  const { clusterId, descent, snapshots, last } = cluster;
  const source = findCluster(ancestorsOf(line, cluster), descent?.sourceId);
  if (source === undefined || index > (descent?.index ?? 0)) return { cluster, index };
  const segment = await firstIn(line.archive, { clusterId, folder: "log" });
  const firstIndex = segment?.firstIndex === 1 ? 1 : (snapshots[0]?.index ?? Infinity);
  const isUploaded = firstIndex <= index && index <= last.index;
  return isUploaded ? { cluster, index } : placeOfIndex(line, source, index);
}

/** A time belongs to the cluster that ran then, even if a later restore has undone its writes. */
export async function placeOfTime(line: Scope, cluster: Cluster, atMs: number): Promise<Place> {
  const { descent, link } = cluster;
  const parent = ancestorsOf(line, cluster).at(-1);
  if (parent !== undefined && link !== undefined) {
    if (atMs < (await firstTimeOf(line, cluster))) {
      // Between the loss of the parent and its restore, nobody could write.
      const isInOutage = parent.last.lastMs < atMs && atMs <= link.restoredAtMs;
      const isAtEnd = isInOutage && parent.endIndex === link.parentEndIndex;
      return isAtEnd
        ? placeOfIndex(line, parent, parent.endIndex)
        : placeOfTime(line, parent, atMs);
    }
    if (atMs < link.restoredAtMs - TOLERATED_SLACK_MS) {
      const problem = `a clock was wrong, so ${formatTime(atMs)} may be before or after a restore`;
      throw notRestorable("ambiguousTime", problem, await choicesIn(line));
    }
  }
  const excerpt = await excerptOf(line, cluster, rangeAround(cluster, atMs));
  const index = await findTime(excerpt, atMs);
  // The inherited entries have the times of the first start, but the cluster never lacked them.
  return placeOfIndex(line, cluster, Math.max(index, descent?.index ?? 0));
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
