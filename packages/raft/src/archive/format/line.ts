// An archive belongs to one *line* of clusters: each was restored after its parent had ended. If
// two clusters have writes that the other lacks, the line has a fork, and a person must choose.

import type { Cluster } from "./clusters.ts";

/** `clusterId` is the later one of the two clusters. */
export type LineFork = { readonly clusterId: string; readonly problem: string };

export function findCluster(
  clusters: readonly Cluster[],
  id: string | undefined,
): Cluster | undefined {
  return clusters.find(({ clusterId }) => clusterId === id);
}

/** Returns a cluster and its ancestors, oldest first. */
export function lineTo(head: Cluster, clusters: readonly Cluster[]): readonly Cluster[] {
  const others = clusters.filter((cluster) => cluster !== head);
  const parent = findCluster(others, head.link?.parentId);
  return parent === undefined ? [head] : [...lineTo(parent, others), head];
}

/** Returns the clusters that have no successor. */
export function headsOf(clusters: readonly Cluster[]): readonly Cluster[] {
  const parentIds = new Set(clusters.map(({ link }) => link?.parentId));
  return clusters.filter(({ clusterId }) => !parentIds.has(clusterId));
}

export function forksOf(clusters: readonly Cluster[]): readonly LineFork[] {
  const forks: LineFork[] = [];
  for (const { clusterId, link } of clusters) {
    const parent = findCluster(clusters, link?.parentId);
    if (link === undefined || parent === undefined) continue;
    if (parent.endIndex <= link.parentEndIndex) continue;
    const problem =
      `cluster ${parent.clusterId} reaches index ${parent.endIndex}, ` +
      `but cluster ${clusterId} has replaced it at index ${link.parentEndIndex}`;
    forks.push({ clusterId, problem });
  }
  const [firstId, ...otherIds] = headsOf(clusters).map(({ clusterId }) => clusterId);
  for (const clusterId of otherIds) {
    const problem = `neither of the clusters ${firstId} and ${clusterId} continues the other`;
    forks.push({ clusterId, problem });
  }
  return forks;
}

export function describeForks(archiveName: string, forks: readonly LineFork[]): string {
  return `the archive ${archiveName} has a fork: ${forks.map(({ problem }) => problem).join("; ")}`;
}
