// Finds the clusters in an archive and their ends, without a listing of all their segments.

import type { Archive } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";
import { descentsIn } from "./descents.ts";
import { firstIn, type Listed, listFolder } from "./keys.ts";
import { addToRanges, segmentsFrom } from "./segment-ranges.ts";

export type Cluster = {
  readonly clusterId: string;
  /** Where the cluster was restored from. Undefined if it began empty. */
  readonly descent: Descent | undefined;
  /** Equals `descent`. If the parent was deleted, it names the nearest ancestor that is left. */
  readonly ancestry: Descent | undefined;
  /** Ascending by index. */
  readonly snapshots: readonly Listed[];
  /** The segment ranges from the latest snapshot on: see segment-ranges.ts. */
  readonly tail: readonly Listed[];
  /** The object with the highest index. */
  readonly last: Listed;
  /** The index of `last`, or of the last restored entry if that is not uploaded yet. */
  readonly endIndex: number;
};

type ListedCluster = Omit<Cluster, "ancestry">;

/** Yields the id of each cluster that has an object. */
export async function* clusterIdsIn(archive: Archive): AsyncIterable<string> {
  for await (const clusterId of foldersIn(archive)) {
    if ((await anyObjectOf(archive, clusterId)) !== undefined) yield clusterId;
  }
}

export async function anyObjectOf(
  archive: Archive,
  clusterId: string,
): Promise<Listed | undefined> {
  const snapshot = await firstIn(archive, { clusterId, folder: "snapshots" });
  return snapshot ?? firstIn(archive, { clusterId, folder: "log" });
}

/** Returns the clusters that have an object, in the order of their last writes. */
export async function clustersIn(archive: Archive): Promise<readonly Cluster[]> {
  const folders: string[] = [];
  for await (const folder of foldersIn(archive)) folders.push(folder);
  // List descents last. They are uploaded first, so none is missing for the folders above.
  const descents = await descentsIn(archive);
  const clusters: ListedCluster[] = [];
  // A server that lists by time instead of by key can hide a successor from `foldersIn`.
  for (const clusterId of new Set([...folders, ...descents.keys()])) {
    const cluster = await readCluster(archive, clusterId, descents.get(clusterId));
    if (cluster !== undefined) clusters.push(cluster);
  }
  clusters.sort((one, other) => one.last.lastMs - other.last.lastMs);
  return clusters.map((cluster) => withAncestry(cluster, clusters, descents));
}

/** An operator ends a fork by removing a cluster. That must not split the rest of its lineage. */
function withAncestry(
  cluster: ListedCluster,
  all: readonly ListedCluster[],
  descents: ReadonlyMap<string, Descent>,
): Cluster {
  const unused = new Map(descents);
  let ancestry = cluster.descent;
  while (ancestry !== undefined) {
    const { parentId } = ancestry;
    if (all.some(({ clusterId }) => clusterId === parentId)) break;
    ancestry = unused.get(parentId);
    unused.delete(parentId);
  }
  return { ...cluster, ancestry };
}

async function readCluster(
  archive: Archive,
  clusterId: string,
  descent: Descent | undefined,
): Promise<ListedCluster | undefined> {
  const snapshots = await listFolder(archive, { clusterId, folder: "snapshots", index: 0 });
  const tail: Listed[] = [];
  for await (const segment of segmentsFrom(archive, clusterId, snapshots.at(-1)?.index ?? 0)) {
    addToRanges(tail, segment);
  }
  const last = tail.at(-1) ?? snapshots.at(-1);
  if (last === undefined) return undefined;
  const endIndex = Math.max(last.index, descent?.index ?? 0);
  return { clusterId, descent, snapshots, tail, last, endIndex };
}

/** Yields the top folders. Each costs one request, which begins behind the previous folder. */
async function* foldersIn(archive: Archive): AsyncIterable<string> {
  let folder = await folderAfter(archive, undefined);
  while (folder !== undefined) {
    yield folder;
    // A tilde sorts after all characters of a key. An adapter may begin one character early.
    folder = await folderAfter(archive, `${folder}/~~`);
  }
}

async function folderAfter(archive: Archive, after: string | undefined) {
  for await (const { key } of archive.list("", { after })) {
    if (key.includes("/")) return key.slice(0, key.indexOf("/"));
  }
  return undefined;
}
