// Works out which cluster the operator means when the nodes report different cluster IDs, and
// whether any of those clusters can still work.

import type { Condition } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import { suspensionIn } from "./node-conditions.ts";
import type { NodeReport } from "./node-reports.ts";
import { isBehindArchive } from "./rash-advice.ts";

type Cluster = { readonly id: string; readonly nodes: readonly NodeStatus[] };

/**
 * Decides which cluster the operator means: the one with a confirmed leader, the only one present,
 * or the one with a majority of its voters, in that order. Otherwise returns undefined, because a
 * wrong guess could lead the operator to delete the only good copy of the data.
 */
export function mainClusterOf(reports: readonly NodeReport[]): string | undefined {
  const confirmed = clustersOf(reports.filter(({ confirmsLeader }) => confirmsLeader));
  if (confirmed.length > 0) return confirmed[0]?.id;
  const clusters = clustersOf(reports);
  const candidates = clusters.length === 1 ? clusters : clusters.filter(hasMajority);
  return candidates.length === 1 ? candidates[0]?.id : undefined;
}

/** Returns a cluster mismatch condition if the node belongs to a cluster other than `clusterId`. */
export function foreignClusterOf(
  { endpoint, status }: NodeReport,
  clusterId: string | undefined,
): Condition | undefined {
  if (clusterId === undefined) return undefined;
  if (!status?.clusterId || status.clusterId === clusterId) return undefined;
  const detail = `${endpoint} belongs to cluster ${status.clusterId}, not cluster ${clusterId}`;
  return { code: "QUORATE_CLUSTER_MISMATCH", detail };
}

/**
 * Returns a warning for when the nodes belong to different clusters and it's unclear which one is
 * correct.
 */
export function disputeOf(reports: readonly NodeReport[]): string | undefined {
  const ids = reports.flatMap(({ status }) =>
    status?.clusterId ? `node "${status.id}" has cluster ID ${status.clusterId}` : [],
  );
  if (ids.length === 0) return undefined;
  const suspension = suspensionIn(reports.flatMap(({ status }) => status ?? []));
  if (suspension !== undefined) return suspension;
  return (
    `The nodes have data from different clusters: ${ids.join(", ")}. There's no leader or ` +
    "majority to show which cluster is the right one. Don't wipe any data directories. Start " +
    "the missing voters, or compare these IDs with the ones in your backup file names."
  );
}

/**
 * Returns true if some cluster has a leader, or a majority of its voters are running with their
 * data intact.
 */
export function canWork(reports: readonly NodeReport[]): boolean {
  const hasLeader = reports.some(({ confirmsLeader }) => confirmsLeader);
  return hasLeader || clustersOf(reports).some(hasMajority);
}

/** Groups non-empty nodes by cluster ID, largest group first. */
function clustersOf(reports: readonly NodeReport[]): readonly Cluster[] {
  const statuses = reports.flatMap(({ status }) => status ?? []);
  return [...Map.groupBy(statuses, ({ clusterId }) => clusterId)]
    .flatMap(([id, nodes]) => (id ? [{ id, nodes }] : []))
    .toSorted((a, b) => b.nodes.length - a.nodes.length);
}

function hasMajority({ nodes }: Cluster): boolean {
  const latest = nodes.toSorted((a, b) => b.commitIndex - a.commitIndex)[0];
  const voters = latest?.members.filter(({ voter }) => voter) ?? [];
  const present = voters.filter(({ id }) => nodes.some((node) => node.id === id));
  // A majority is no use if all of its nodes are behind the archive and refuse to lead.
  const mayLead = ({ conditions }: NodeStatus) => !conditions.some(isBehindArchive);
  return present.length > voters.length / 2 && nodes.some(mayLead);
}
