// Rejects the requests of a caller that began with another cluster, before they have an effect.
//
// A restored or newly bootstrapped cluster repeats the sessions, indexes and revisions of the old
// cluster. Without this check, the caller would use values that now belong to other callers.

import { clusterChanged, clusterIdHeader } from "@quorate/client/protocol";
import { QuorateError } from "@quorate/contracts";
import type { ServiceNode } from "./service-node.ts";

type Raft = Pick<ServiceNode["raft"], "clusterId" | "currentStatus">;

/** Limits the part of a caller's header that an error quotes. */
const MAX_ID_LENGTH = 128;

/**
 * Throws if the caller expects a cluster to which the node does not belong. A node never changes
 * its cluster, so one check at the start of a request is enough.
 *
 * Only a node with a leader throws `QUORATE_CLUSTER_CHANGED`, which ends a client. Other nodes
 * throw `QUORATE_NO_LEADER`, so that the caller tries the next node: one node with an empty or a
 * foreign disk must not end all clients of a cluster that works.
 */
export function checkCluster(raft: Raft, expectedId: string | undefined): void {
  if (expectedId === undefined || expectedId === raft.clusterId) return;
  const { id, clusterId, leaderId } = raft.currentStatus();
  const expectedClusterId = expectedId.slice(0, MAX_ID_LENGTH);
  if (clusterId !== undefined && leaderId !== undefined) {
    throw clusterChanged(id, { clusterId, expectedClusterId });
  }
  const own = clusterId === undefined ? "no cluster yet" : `the cluster ${clusterId}`;
  const message = `${id} has no leader of the cluster ${expectedClusterId}: it belongs to ${own}`;
  throw new QuorateError({ code: "QUORATE_NO_LEADER", message });
}

/** Returns the id in the header `Raft-Cluster-Id` of a request. */
export function expectedClusterOf({ headers }: Request): string | undefined {
  return headers.get(clusterIdHeader) ?? undefined;
}

/** Returns the header `Raft-Cluster-Id` of a response, or none for a node without a cluster. */
export function clusterHeaderOf({ clusterId }: Pick<Raft, "clusterId">): Record<string, string> {
  return clusterId === undefined ? {} : { [clusterIdHeader]: clusterId };
}
