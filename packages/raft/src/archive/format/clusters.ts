// Finds the clusters in an archive, and where each one ends, without listing all of their segments.

import type { Archive } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";
import { branchesOf, clusterOfBranch, markedBranchesIn } from "./branches.ts";
import { descentsIn } from "./descents.ts";
import { firstIn, type Listed, listFolder } from "./keys.ts";
import { addToRanges, segmentsFrom } from "./segment-ranges.ts";

export type Cluster = {
  readonly clusterId: string;
  /** Where the cluster was restored from, or undefined if it started empty. */
  readonly descent: Descent | undefined;
  /**
   * The same as `descent`, except that it points to the nearest surviving ancestor if the parent
   * has been deleted.
   */
  readonly ancestry: Descent | undefined;
  /** Sorted by ascending index. */
  readonly snapshots: readonly Listed[];
  /** The segment ranges since the latest snapshot. See segment-ranges.ts. */
  readonly tail: readonly Listed[];
  /** The object with the highest index. */
  readonly last: Listed;
  /** The index of `last`, or of the last restored entry if that hasn't been uploaded yet. */
  readonly endIndex: number;
};

export type ListedCluster = Omit<Cluster, "ancestry">;

/** Yields the ID of every cluster that has at least one object in the archive. */
export async function* clusterIdsIn(archive: Archive): AsyncIterable<string> {
  for await (const clusterId of foldersIn(archive)) {
    if ((await anyObjectOf(archive, clusterId)) !== undefined) yield clusterId;
  }
}

/**
 * Returns true if the archive has a cluster that was restored from this one, directly or through
 * other restores. A `Descent` record isn't enough to prove that, because the record is left behind
 * when an operator resolves a fork by removing the restored cluster.
 */
export async function isReplaced(archive: Archive, clusterId: string): Promise<boolean> {
  const descents = await descentsIn(archive);
  // Iterating over a set also visits the items that are added along the way.
  const family = new Set([clusterId]);
  for (const ancestorId of family) {
    for (const [successorId, { parentId }] of descents) {
      if (parentId !== ancestorId && clusterOfBranch(parentId) !== ancestorId) continue;
      if ((await anyObjectOf(archive, successorId)) !== undefined) return true;
      family.add(successorId);
    }
  }
  return false;
}

/** Returns true if the archive has objects from another history of the same cluster. */
export async function hasOtherBranch(archive: Archive, branchId: string): Promise<boolean> {
  for (const otherId of await branchesOf(archive, clusterOfBranch(branchId))) {
    if (otherId !== branchId && (await anyObjectOf(archive, otherId)) !== undefined) return true;
  }
  return false;
}

async function anyObjectOf(archive: Archive, clusterId: string): Promise<Listed | undefined> {
  const snapshot = await firstIn(archive, { clusterId, folder: "snapshots" });
  return snapshot ?? firstIn(archive, { clusterId, folder: "log" });
}

/** Returns every cluster that has at least one object, sorted by the time of its last write. */
export async function clustersIn(archive: Archive): Promise<readonly Cluster[]> {
  const folders: string[] = [];
  for await (const folder of foldersIn(archive)) folders.push(folder);
  folders.push(...(await markedBranchesIn(archive)));
  // A cluster uploads its descent before anything else, so listing descents after folders
  // guarantees that we see the descent for every folder found above.
  const descents = await descentsIn(archive);
  const clusters: ListedCluster[] = [];
  // Include cluster IDs from markers too, because `foldersIn` can miss a folder if the server
  // lists objects by time rather than by key.
  for (const clusterId of new Set([...folders, ...descents.keys()])) {
    const cluster = await readCluster(archive, clusterId, descents.get(clusterId));
    if (cluster !== undefined) clusters.push(cluster);
  }
  clusters.sort((one, other) => one.last.lastMs - other.last.lastMs);
  return clusters.map((cluster) => withAncestry(cluster, clusters, descents));
}

/**
 * Links a cluster to its nearest surviving ancestor. Operators resolve a fork by deleting a
 * cluster, and that mustn't split the rest of the lineage in two.
 */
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

export async function readCluster(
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

/**
 * Yields the top-level folders, using one request per folder to skip past the previous folder's
 * contents.
 */
async function* foldersIn(archive: Archive): AsyncIterable<string> {
  let folder = await folderAfter(archive, undefined);
  while (folder !== undefined) {
    yield folder;
    // A tilde sorts after every character used in keys. Use two, because an adapter may start
    // listing one character early.
    folder = await folderAfter(archive, `${folder}/~~`);
  }
}

async function folderAfter(archive: Archive, after: string | undefined) {
  for await (const { key } of archive.list("", { after })) {
    if (key.includes("/")) return key.slice(0, key.indexOf("/"));
  }
  return undefined;
}
