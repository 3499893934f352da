// Rejects requests from a client that was previously talking to a different cluster, before they
// can take effect.
//
// A restored or newly bootstrapped cluster reuses the old cluster's sessions, indexes and
// revisions. Without this check, a client could keep using values that now belong to someone else.

import { clusterChanged, clusterIdHeader } from "@quorate/client/protocol";
import { QuorateError } from "@quorate/contracts";
import type { ServiceNode } from "./service-node.ts";

type Raft = Pick<ServiceNode["raft"], "clusterId" | "currentStatus">;

/** The client-supplied cluster ID is truncated to this length before it's included in an error. */
const MAX_ID_LENGTH = 128;

/**
 * Throws if the node doesn't belong to the cluster that the client expects. Nodes never change
 * cluster, so it's enough to check once at the start of each request.
 *
 * `QUORATE_CLUSTER_CHANGED` is fatal for a client, so it's only thrown by a node that has a leader.
 * Other nodes throw `QUORATE_NO_LEADER`, which makes the client try the next node. Otherwise one
 * node with an empty data directory, or one from another cluster, could shut down every client of a
 * healthy cluster.
 */
export function checkCluster(raft: Raft, expectedId: string | undefined): void {
  if (expectedId === undefined || expectedId === raft.clusterId) return;
  const { id, clusterId, leaderId } = raft.currentStatus();
  const expectedClusterId = expectedId.slice(0, MAX_ID_LENGTH);
  if (clusterId !== undefined && leaderId !== undefined) {
    throw clusterChanged(id, { clusterId, expectedClusterId });
  }
  const own =
    clusterId === undefined ? "hasn't joined a cluster yet" : `belongs to cluster "${clusterId}"`;
  const message =
    `node "${id}" doesn't know of a leader for cluster ` +
    `"${expectedClusterId}" because it ${own}`;
  throw new QuorateError({ code: "QUORATE_NO_LEADER", message });
}

/**
 * Returns the `Raft-Cluster-Id` response header, or no headers if the node hasn't joined a cluster.
 */
export function clusterHeaderOf({ clusterId }: Pick<Raft, "clusterId">): Record<string, string> {
  return clusterId === undefined ? {} : { [clusterIdHeader]: clusterId };
}
