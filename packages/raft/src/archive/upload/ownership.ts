// Stops a cluster from uploading to another cluster's archive. Without this check, a laptop with
// old data could create a fork, or a test restore could be treated as production's successor and
// expire production's backups.

import { type Archive, QuorateError, reasonOf } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";
import { isWrongKey } from "../encryption/wrong-key.ts";
import { clusterOfBranch } from "../format/branches.ts";
import { clustersIn, type ListedCluster, readCluster } from "../format/clusters.ts";
import { firstIn } from "../format/keys.ts";
import { readHeader } from "../format/object.ts";

type Newcomer = {
  readonly cluster: string;
  readonly clusterId: string;
  readonly descent: Descent | undefined;
};

/**
 * Rejects with `QUORATE_ARCHIVE_FAILED/foreign` unless the archive is empty, it already contains
 * this cluster, or this is a restored cluster with the same name as the archive's owner. Also rejects if
 * the owner's name can't be read.
 */
export async function checkOwnership(archive: Archive, newcomer: Newcomer): Promise<void> {
  const { cluster, clusterId, descent } = newcomer;
  // Try the parent first. After many restores, listing every cluster takes a lot of requests, any
  // of which could fail and delay the first upload.
  const parent = descent && (await readCluster(archive, descent.parentId, undefined));
  const other = parent ?? (await foreignCluster(archive, clusterId));
  if (other === undefined) return;
  const owner = await nameOfCluster(archive, other);
  if (descent !== undefined && owner === cluster) return;
  const message =
    `refusing to upload: archive "${archive.name}" belongs to cluster "${owner}" ` +
    `(${other.clusterId}), and cluster "${cluster}" (${clusterId}) isn't its successor`;
  throw new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "foreign", message });
}

async function foreignCluster(archive: Archive, ownId: string): Promise<ListedCluster | undefined> {
  const clusters = await clustersIn(archive);
  const ids = clusters.flatMap(({ clusterId, descent }) => [clusterId, descent?.parentId]);
  const isKnown = ids.some((id) => id !== undefined && clusterOfBranch(id) === ownId);
  return isKnown ? undefined : clusters.at(-1);
}

/**
 * Every object has the cluster's name, so one that's corrupted or in cold storage doesn't have to
 * block a successor. The newest is tried first, because old objects go into cold storage first.
 */
async function nameOfCluster(archive: Archive, cluster: ListedCluster): Promise<string> {
  const { clusterId, snapshots, tail, last } = cluster;
  const first = await firstIn(archive, { clusterId, folder: "log" });
  const objects = [last, ...tail.toReversed(), ...snapshots.toReversed(), first ?? last];
  const errors: unknown[] = [];
  for (const key of new Set(objects.map((object) => object.key))) {
    try {
      return (await readHeader(archive, key)).cluster;
    } catch (error) {
      if (reasonOf(error) === "unreachable" || isWrongKey(error)) throw error;
      errors.push(error);
    }
  }
  throw errors[0];
}
