// Every restore creates a *successor*, a cluster with a new ID that replaces its *parent*. A chain
// of these clusters is called a *lineage*, and the cluster with no successor is its *head*.
//
// A restore normally starts from the head. If doing so could lose writes, we say that the archive
// has a *fork*. There are two cases:
//
// 1. A parent kept uploading after the restore. For example, A was only partitioned, not lost, when
//    B replaced it.
// 2. There's more than one head. For example, B and C were both restored from A, or a copy of A's
//    disks has started a second branch (see branches.ts).
//
// Leaders report forks but keep uploading. Restores fail until an operator picks a cluster.

import { clusterOfBranch } from "./branches.ts";
import type { Cluster } from "./clusters.ts";

/**
 * `clusterId` identifies the successor (case 1 above) or the head that wrote more recently (case
 * 2).
 */
export type Fork = { readonly clusterId: string; readonly problem: string };

export function findCluster(
  clusters: readonly Cluster[],
  id: string | undefined,
): Cluster | undefined {
  return clusters.find(({ clusterId }) => clusterId === id);
}

/** Returns a cluster and its ancestors, oldest first. */
export function lineageOf(head: Cluster, clusters: readonly Cluster[]): readonly Cluster[] {
  const others = clusters.filter((cluster) => cluster !== head);
  const parent = findCluster(others, head.ancestry?.parentId);
  return parent === undefined ? [head] : [...lineageOf(parent, others), head];
}

/** Returns the clusters that have no successor. */
export function headsOf(clusters: readonly Cluster[]): readonly Cluster[] {
  const parentIds = new Set(clusters.map(({ ancestry }) => ancestry?.parentId));
  return clusters.filter(({ clusterId }) => !parentIds.has(clusterId));
}

export function forksOf(clusters: readonly Cluster[]): readonly Fork[] {
  const forks: Fork[] = [];
  for (const { clusterId, ancestry } of clusters) {
    const parent = findCluster(clusters, ancestry?.parentId);
    if (ancestry === undefined || parent === undefined) continue;
    if (parent.endIndex <= ancestry.parentEndIndex) continue;
    const problem =
      `cluster ${parent.clusterId} continued to index ${parent.endIndex}, although cluster ` +
      `${clusterId} replaced it at index ${ancestry.parentEndIndex}`;
    forks.push({ clusterId, problem });
  }
  const [firstId = "", ...otherIds] = headsOf(clusters).map(({ clusterId }) => clusterId);
  for (const clusterId of otherIds) {
    const relation =
      clusterOfBranch(firstId) === clusterOfBranch(clusterId)
        ? "are branches of one cluster, whose disks may have been cloned or reverted"
        : "both exist, but neither was restored from the other";
    const problem = `clusters ${firstId} and ${clusterId} ${relation}`;
    forks.push({ clusterId, problem });
  }
  return forks;
}

export function describeForks(archiveName: string, forks: readonly Fork[]): string {
  return `archive "${archiveName}" has a fork: ${forks.map(({ problem }) => problem).join("; ")}`;
}
