// Stops a cluster from uploading to another cluster's archive. Without this check, a laptop with
// old data could create a fork, or a test restore could be treated as production's successor and
// expire production's backups.

import { type Archive, QuorateError } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";
import { anyObjectOf, clustersIn } from "../format/clusters.ts";
import type { Listed } from "../format/keys.ts";
import { tryReadHeader } from "../format/object.ts";

type Newcomer = {
  readonly cluster: string;
  readonly clusterId: string;
  readonly descent: Descent | undefined;
};

/**
 * Rejects with `QUORATE_ARCHIVE_FAILED/foreign` unless the archive is empty, it already contains
 * this cluster, or this is a restored cluster with the same name as the archive's owner.
 */
export async function checkOwnership(archive: Archive, newcomer: Newcomer): Promise<void> {
  const { cluster, clusterId, descent } = newcomer;
  // Try the parent first. After many restores, listing every cluster takes a lot of requests, any
  // of which could fail and delay the first upload.
  const ofParent = descent && (await anyObjectOf(archive, descent.parentId));
  const object = ofParent ?? (await foreignObject(archive, clusterId));
  if (object === undefined) return;
  const owner = (await tryReadHeader(archive, object.key))?.cluster ?? cluster;
  if (descent !== undefined && owner === cluster) return;
  const message =
    `refusing to upload: archive "${archive.name}" belongs to cluster "${owner}" ` +
    `(${object.clusterId}), and cluster "${cluster}" (${clusterId}) isn't its successor`;
  throw new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "foreign", message });
}

async function foreignObject(archive: Archive, ownId: string): Promise<Listed | undefined> {
  const clusters = await clustersIn(archive);
  const ids = clusters.flatMap(({ clusterId, descent }) => [clusterId, descent?.parentId]);
  return ids.includes(ownId) ? undefined : clusters.at(-1)?.last;
}
