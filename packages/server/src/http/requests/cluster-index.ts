// A log index together with the id of its cluster, as in `17@5f0c…`. Event ids and entity tags have
// this form, because browsers and HTTP libraries send them back without the header
// `Raft-Cluster-Id`.

/** `clusterId` is undefined if the caller has sent only the index. */
export type ClusterIndex = { readonly index: number; readonly clusterId: string | undefined };

/** Matches an index, with or without the id of its cluster. */
export const clusterIndexPattern: RegExp = /^(\d{1,16})(?:@([0-9a-f]{1,128}))?$/;

export function formatClusterIndex({ index, clusterId }: ClusterIndex): string {
  return clusterId === undefined ? String(index) : `${index}@${clusterId}`;
}

/** Returns undefined for a string that does not match `clusterIndexPattern`. */
export function parseClusterIndex(text: string): ClusterIndex | undefined {
  const match = clusterIndexPattern.exec(text);
  return match === null ? undefined : { index: Number(match[1]), clusterId: match[2] };
}
