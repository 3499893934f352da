// A cluster has more than one history if a copy of its disks runs alongside it, or if its nodes are
// reverted to older disks. Neither side can tell which is the original, so each history is backed
// up in its own top-level folder, called a *branch*:
//
//   <cluster id>/…                     the first branch
//   <cluster id>_<random id>/…         any later branch
//   branches/<cluster id>_<random id>  a marker, so that leaders can find it with one listing
//
// Restores treat each branch as a separate cluster whose ID is the folder's name, so a second
// branch is a fork (see lineage.ts).

import type { Archive } from "@quorate/contracts";
import { putMarker } from "./object.ts";

const MARKER = /^branches\/(\w+_\w+)$/;

export function newBranchId(clusterId: string, randomId: string): string {
  return `${clusterId}_${randomId.slice(0, 8)}`;
}

/** Returns the ID that the branch's nodes have for their cluster. */
export function clusterOfBranch(branchId: string): string {
  return branchId.replace(/_.*/, "");
}

export function markBranch(archive: Archive, branchId: string): Promise<void> {
  return putMarker(archive, `branches/${branchId}`, {});
}

/** Returns every marked branch, including any that an operator has since removed. */
export async function markedBranchesIn(archive: Archive): Promise<readonly string[]> {
  const branchIds: string[] = [];
  for await (const { key } of archive.list("branches/")) {
    const [, branchId] = MARKER.exec(key) ?? [];
    if (branchId !== undefined) branchIds.push(branchId);
  }
  return branchIds;
}

/** Returns the IDs of a cluster's branches, starting with the first. Any of them may be empty. */
export async function branchesOf(archive: Archive, clusterId: string): Promise<readonly string[]> {
  const marked = await markedBranchesIn(archive);
  return [clusterId, ...marked.filter((branchId) => clusterOfBranch(branchId) === clusterId)];
}
