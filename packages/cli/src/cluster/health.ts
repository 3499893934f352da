// Combines the reports from every node to work out whether the cluster currently has a leader and
// how many more failures it can tolerate. The `status` and `doctor` commands print the result.

import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { canWork, disputeOf, foreignClusterOf, mainClusterOf } from "./cluster-identity.ts";
import { type Evidence, fetchLeaderReport, stateOf } from "./liveness.ts";
import { withTransportsAsCause } from "./mixed-transports.ts";
import { collectReports, type NodeReport } from "./node-reports.ts";
import { withoutRashAdvice } from "./rash-advice.ts";

export type ClusterHealth = Evidence & {
  /** The ID of the cluster being described, or undefined if it's unknown or the nodes disagree. */
  readonly clusterId: string | undefined;
  /**
   * A warning that lists each node's cluster ID. Set if the IDs differ and none of the clusters has
   * a majority.
   */
  readonly dispute: string | undefined;
  /** The leader's status if available, or else the status with the highest commit index. */
  readonly view: NodeStatus | undefined;
  readonly voters: readonly string[];
  readonly quorum: number;
  /** The largest group of healthy voters that can all reach each other. */
  readonly connected: readonly string[];
  /** How many more voter failures the cluster can survive. Undefined if there's no leader. */
  readonly tolerates: number | undefined;
  readonly exitCode: number;
};

export async function checkHealth(cli: Cli, endpoints = cli.endpoints()): Promise<ClusterHealth> {
  const collected = await collectReports(cli, endpoints, { confirm: true });
  const clusterId = mainClusterOf(collected);
  const explained = withTransportsAsCause(collected, clusterId);
  const reports = canWork(explained) ? explained.map(withoutRashAdvice) : explained;
  const dispute = clusterId === undefined ? disputeOf(reports) : undefined;
  const own = reports.filter((report) => foreignClusterOf(report, clusterId) === undefined);
  // Check whether the endpoints include a second cluster with its own leader. Clients using those
  // endpoints could write to either cluster, or fail with QUORATE_CLUSTER_CHANGED.
  const hasRival = reports.some((report) => report.confirmsLeader && !own.includes(report));
  const statuses = own.flatMap(({ status }) => status ?? []);
  const confirming = own.flatMap(({ status, confirmsLeader }) =>
    confirmsLeader && status?.leaderId !== undefined ? status : [],
  );
  // Prefer the highest term, because a leader from an earlier term may not have stepped down yet.
  const latestFirst = confirming.toSorted((a, b) => b.term - a.term);
  const leaderId = latestFirst[0]?.leaderId;
  const view =
    latestFirst.find(({ role }) => role === "leader") ??
    // Break ties by last index. Just after a restart, a node with data can report a commit index of
    // 0, the same as an empty node.
    statuses.toSorted((a, b) => b.commitIndex - a.commitIndex || b.lastIndex - a.lastIndex)[0];
  const voters = view?.members.filter(({ voter }) => voter).map(({ id }) => id) ?? [];
  const quorum = Math.floor(voters.length / 2) + 1;
  const isHealthy = ({ id, cluster, broker, conditions }: NodeStatus): boolean =>
    voters.includes(id) &&
    cluster === view?.cluster &&
    broker?.connected !== false &&
    (view.id !== leaderId || stateOf(view, id) === "ok") &&
    !conditions.some(({ code }) => code === "QUORATE_STORAGE_FULL");
  const healthy = (leaderId === undefined ? statuses : confirming).filter(isHealthy);
  const connected = largestGroup(healthy).map(({ id }) => id);
  const unlocated = unlocatedOf(view, own);
  // If any members didn't report, fetch the leader's status again. The first one was taken before
  // we waited for them, so it could still show a member that had just frozen as healthy.
  const isComplete = view?.members.every(({ id }) => statuses.some((status) => status.id === id));
  const latest = isComplete ? undefined : await fetchLeaderReport(cli, own);
  const leader = [latest, view].find((report) => report?.id === leaderId);
  const details = {
    clusterId,
    dispute,
    reports,
    statuses,
    unlocated,
    leader,
    leaderId,
    view,
    voters,
    quorum,
    connected,
  };
  if (leaderId === undefined) {
    return {
      ...details,
      tolerates: undefined,
      exitCode: view === undefined ? exitCodes.unreachable : exitCodes.noLeader,
    };
  }
  return {
    ...details,
    tolerates: toleranceOf(details),
    exitCode: hasRival ? exitCodes.failure : exitCodes.ok,
  };
}

/** Returns how many more voter failures a cluster with a confirmed leader can survive. */
function toleranceOf(health: Omit<ClusterHealth, "tolerates" | "exitCode">): number {
  const { statuses, voters, quorum, connected, leaderId, leader } = health;
  // Rely on the leader for voters that didn't report their own status.
  const absent = voters.filter((id) => !statuses.some((status) => status.id === id));
  const vouched = absent.filter((id) => id === leaderId || stateOf(leader, id) === "ok");
  const needed = hasReadyWitness(health) ? 1 : quorum;
  // Cap the result at the leader's own figure, which accounts for both majorities in a joint
  // configuration.
  return Math.max(
    0,
    Math.min(connected.length + vouched.length - needed, leader?.tolerates ?? Infinity),
  );
}

/**
 * Infers that the witness is ready from the leader's fault tolerance, since two voters can only
 * survive a failure with a witness. The `witness` field can't be used because relayed reports omit
 * it.
 */
export function hasReadyWitness({
  voters,
  leader,
}: Pick<ClusterHealth, "voters" | "leader">): boolean {
  return voters.length === 2 && leader?.tolerates === 1;
}

function unlocatedOf(view: NodeStatus | undefined, reports: readonly NodeReport[]): string[] {
  const withoutAddress = view?.members.filter(({ http }) => http === null) ?? [];
  const ids = withoutAddress.map(({ id }) => id);
  return ids.filter((id) => !reports.some((report) => report.id === id));
}

/**
 * Returns the largest subset of nodes that can all reach each other. A brute-force search is fine
 * because clusters are small.
 */
function largestGroup([first, ...others]: readonly NodeStatus[]): readonly NodeStatus[] {
  if (first === undefined) return [];
  const reaches = (from: NodeStatus, { id }: NodeStatus) => stateOf(from, id) !== "silent";
  const linked = others.filter((other) => reaches(first, other) && reaches(other, first));
  const including = [first, ...largestGroup(linked)];
  const excluding = linked.length === others.length ? [] : largestGroup(others);
  return including.length >= excluding.length ? including : excluding;
}
