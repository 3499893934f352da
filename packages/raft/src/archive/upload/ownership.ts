// Keeps a cluster out of another cluster's archive. A laptop with old data would otherwise make a
// fork there. A test restore would count as production's successor, and let its objects expire.

import { type Archive, QuorateError, reasonOf } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";
import { anyObjectOf, clustersIn } from "../format/clusters.ts";
import type { Listed } from "../format/keys.ts";
import { readHeader } from "../format/object.ts";

type Newcomer = {
  readonly cluster: string;
  readonly clusterId: string;
  readonly descent: Descent | undefined;
};

/**
 * Rejects with `QUORATE_ARCHIVE_FAILED/foreign`, unless the archive is empty, already has the
 * newcomer, or the newcomer was restored under the name of the archive's cluster.
 */
export async function checkOwnership(archive: Archive, newcomer: Newcomer): Promise<void> {
  const { cluster, clusterId, descent } = newcomer;
  // Look only at the parent first. After many restores, a listing of all clusters takes many
  // requests, and each failure would delay the first upload.
  const ofParent = descent && (await anyObjectOf(archive, descent.parentId));
  const object = ofParent ?? (await foreignObject(archive, clusterId));
  if (object === undefined) return;
  const owner = (await clusterNameIn(archive, object)) ?? cluster;
  if (descent !== undefined && owner === cluster) return;
  const message =
    `the archive ${archive.name} belongs to cluster "${owner}" (${object.clusterId}), ` +
    `which cluster "${cluster}" (${clusterId}) does not continue, so nothing is uploaded`;
  throw new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "foreign", message });
}

async function foreignObject(archive: Archive, ownId: string): Promise<Listed | undefined> {
  const clusters = await clustersIn(archive);
  const ids = clusters.flatMap(({ clusterId, descent }) => [clusterId, descent?.parentId]);
  return ids.includes(ownId) ? undefined : clusters.at(-1)?.last;
}

/** An old object that is corrupted, or in cold storage, must not stop the uploads for ever. */
async function clusterNameIn(archive: Archive, { key }: Listed): Promise<string | undefined> {
  try {
    return (await readHeader(archive, key)).cluster;
  } catch (error) {
    if (reasonOf(error) === "unreachable" || reasonOf(error) === "missing") throw error;
    return undefined;
  }
}
