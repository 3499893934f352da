// Formats and parses a log index qualified by its cluster ID, as in `17@5f0c…`. Event IDs and ETags
// use this format because browsers and HTTP libraries send them back without a `Raft-Cluster-Id`
// header.

/** `clusterId` is undefined if the client only sent an index. */
export type ClusterIndex = { readonly index: number; readonly clusterId: string | undefined };

/** Matches an index with an optional cluster ID. */
export const clusterIndexPattern: RegExp = /^(\d{1,16})(?:@([0-9a-f]{1,128}))?$/;

export function formatClusterIndex({ index, clusterId }: ClusterIndex): string {
  return clusterId === undefined ? String(index) : `${index}@${clusterId}`;
}

/** Returns undefined if the text doesn't match `clusterIndexPattern`. */
export function parseClusterIndex(text: string): ClusterIndex | undefined {
  const match = clusterIndexPattern.exec(text);
  return match === null ? undefined : { index: Number(match[1]), clusterId: match[2] };
}
