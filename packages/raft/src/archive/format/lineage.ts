// Each restore creates a *successor*: a cluster with a new id, which replaces its *parent*. Such a
// chain of clusters is a *lineage*, and its *head* is the cluster without a successor.
//
// A restore begins at the head. The archive has a *fork* if that could omit writes:
//
// 1. A parent has uploaded more after the restore. Example: A was only cut off when B replaced it.
// 2. There are several heads. Example: both B and C were restored from A.
//
// Leaders report a fork and keep uploading. A restore fails until a person chooses a cluster.

import type { Cluster } from "./clusters.ts";

/** `clusterId` is the successor (case 1), or the head that has written later (case 2). */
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
      `cluster ${parent.clusterId} reaches index ${parent.endIndex}, ` +
      `but cluster ${clusterId} has replaced it at index ${ancestry.parentEndIndex}`;
    forks.push({ clusterId, problem });
  }
  const [firstId, ...otherIds] = headsOf(clusters).map(({ clusterId }) => clusterId);
  for (const clusterId of otherIds) {
    const problem = `neither of the clusters ${firstId} and ${clusterId} continues the other`;
    forks.push({ clusterId, problem });
  }
  return forks;
}

export function describeForks(archiveName: string, forks: readonly Fork[]): string {
  return `the archive ${archiveName} has a fork: ${forks.map(({ problem }) => problem).join("; ")}`;
}
