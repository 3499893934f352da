// Finds out how far each member has replicated the log, which only the leader knows.

import { type Replication, replicationOf } from "@quorate/node/internal";
import type { ServiceNode } from "./service-node.ts";

/** Asks the leader if this node is a follower. Resolves with undefined if no leader responds. */
export async function leaderReplication(node: ServiceNode): Promise<Replication | undefined> {
  return localReplication(node) ?? (await node.leaderView())?.replication;
}

/** Returns undefined unless this node is the leader. */
export function localReplication({ raft, monitor }: ServiceNode): Replication | undefined {
  const status = raft.currentStatus();
  return status.role === "leader" ? replicationOf(status, monitor) : undefined;
}
