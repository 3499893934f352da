// Combines the reports from every node to work out whether the cluster currently has a leader and
// how many more failures it can tolerate. The `status` and `doctor` commands print the result.

import { reasonOf } from "@quorate/contracts";
import { bytesText } from "@quorate/contracts/internal";
import type { Condition } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { countText, durationText, membersText } from "../program/table.ts";
import {
  type Evidence,
  fetchLeaderReport,
  type Liveness,
  livenessOf,
  stateOf,
} from "./liveness.ts";
import { withTransportsAsCause } from "./mixed-transports.ts";
import { collectReports, type NodeReport } from "./node-reports.ts";
import { isBehindArchive, withoutRashAdvice } from "./rash-advice.ts";

/** The hint to show when the CLI doesn't know a member's HTTP address. */
export const ADDRESS_HINT =
  "Add the node's HTTP address to `--endpoints` or QUORATE_ENDPOINTS. To let the CLI discover " +
  "it, start the node with `advertise: { http }`, or use `{ peer, http }` as its entry in " +
  "`members`.";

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
function hasReadyWitness({ voters, leader }: Pick<ClusterHealth, "voters" | "leader">): boolean {
  return voters.length === 2 && leader?.tolerates === 1;
}

/**
 * Returns true if some cluster has a leader, or a majority of its voters are running with their
 * data intact.
 */
function canWork(reports: readonly NodeReport[]): boolean {
  const hasLeader = reports.some(({ confirmsLeader }) => confirmsLeader);
  return hasLeader || clustersOf(reports).some(hasMajority);
}

function unlocatedOf(view: NodeStatus | undefined, reports: readonly NodeReport[]): string[] {
  const withoutAddress = view?.members.filter(({ http }) => http === null) ?? [];
  const ids = withoutAddress.map(({ id }) => id);
  return ids.filter((id) => !reports.some((report) => report.id === id));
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
 * Decides which cluster the operator means: the one with a confirmed leader, the only one present,
 * or the one with a majority of its voters, in that order. Otherwise returns undefined, because a
 * wrong guess could lead the operator to delete the only good copy of the data.
 */
function mainClusterOf(reports: readonly NodeReport[]): string | undefined {
  const confirmed = clustersOf(reports.filter(({ confirmsLeader }) => confirmsLeader));
  if (confirmed.length > 0) return confirmed[0]?.id;
  const clusters = clustersOf(reports);
  const candidates = clusters.length === 1 ? clusters : clusters.filter(hasMajority);
  return candidates.length === 1 ? candidates[0]?.id : undefined;
}

type Cluster = { readonly id: string; readonly nodes: readonly NodeStatus[] };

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

/**
 * Returns a warning for when the nodes belong to different clusters and it's unclear which one is
 * correct.
 */
function disputeOf(reports: readonly NodeReport[]): string | undefined {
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

/** If any node is suspended, returns the reason along with a hint. */
export function suspensionIn(statuses: readonly NodeStatus[]): string | undefined {
  const codes = new Set(["QUORATE_CLUSTER_MISMATCH", "QUORATE_DUPLICATE_ID"]);
  const conditions = statuses.flatMap((status) => status.conditions);
  const cause = conditions.find(({ code, rejectsWrites }) => rejectsWrites && codes.has(code));
  return cause && `${withHint(cause)}.`;
}

/**
 * Returns a node's conditions. Cluster mismatches are left out while it's unclear which cluster is
 * correct, because their hint could lead the operator to wipe the wrong directory.
 */
export function conditionsOf(
  status: NodeStatus,
  { dispute }: ClusterHealth,
): NodeStatus["conditions"] {
  if (dispute === undefined) return status.conditions;
  return status.conditions.filter(({ code }) => code !== "QUORATE_CLUSTER_MISMATCH");
}

/** Returns a condition's description, followed by its hint if the node sent one. */
export function withHint({ detail, hint }: Condition): string {
  return hint === undefined ? detail : `${detail}. Hint: ${hint}`;
}

/** Returns the lines of a node's diagnosis that aren't already covered by its conditions. */
export function diagnosisOf({ diagnosisLines = [], conditions }: NodeStatus): readonly string[] {
  return diagnosisLines
    .filter(
      (line) =>
        !conditions.some(({ code, reason }) => code === line.code && reason === line.reason),
    )
    .map(({ text }) => text);
}

/** Returns a one-line summary of the cluster's health. */
export function summaryOf(health: ClusterHealth): string {
  const { clusterId, dispute, view, statuses, voters, connected, tolerates } = health;
  if (view === undefined) return "no nodes responded";
  if (dispute !== undefined) return `cluster ${view.cluster}  NO LEADER  cluster IDs don't match`;
  if (health.leaderId === undefined && statuses.every(({ lastIndex }) => lastIndex === 0)) {
    // Don't print voter counts, because an empty node only lists itself as a voter while it's still
    // discovering its peers.
    return `cluster ${view.cluster}  NO LEADER  all responding nodes are empty`;
  }
  const members = membersText({ voters: voters.length, all: view.members.length });
  const absent = voters.filter((id) => !statuses.some((status) => status.id === id));
  const count = (liveness: Liveness): number =>
    absent.filter((id) => livenessOf(health, id) === liveness).length;
  const counts = {
    down: count("down"),
    impaired: voters.length - absent.length - connected.length,
    "up but not reporting": count("up"),
    unknown: count("unknown"),
  };
  const missing = Object.entries(counts).flatMap(([label, n]) => (n > 0 ? `${n} ${label}` : []));
  const bound = counts.unknown > 0 ? "at least " : "";
  const verdict =
    tolerates === undefined
      ? "NO LEADER"
      : `tolerates ${bound}${countText(tolerates, "more failure")}`;
  const parts = [`cluster ${view.cluster}`, members, quorumTextOf(health)];
  parts.push(missing.length === 0 ? verdict : `${verdict} (${missing.join(", ")})`);
  if (clusterId !== undefined) parts.push(`id ${clusterId}`);
  return parts.join("  ");
}

function quorumTextOf(health: ClusterHealth): string {
  const { quorum, voters, leader, statuses } = health;
  const text = `quorum ${quorum}`;
  if (leader === undefined) return text;
  if (hasReadyWitness(health)) return `${text}, or 1 with the witness`;
  if (leader.conditions.some(({ code }) => code === "QUORATE_ON_ONE_DISK")) {
    return `${text}  WRITES ARE ON ONE DISK`;
  }
  const isPair = voters.length === 2 && statuses.some(({ witness }) => witness !== undefined);
  return isPair ? `${text}  witness not ready` : text;
}

/** Returns a line that names the nodes whose status was relayed, or an empty list if none was. */
export function relayLinesOf({ reports }: ClusterHealth): readonly string[] {
  const relayed = reports.filter(isRelayedDespiteAddress);
  if (relayed.length === 0) return [];
  const ids = relayed.map(({ id }) => id).join(", ");
  return [`${ids}: status relayed by another node (advertised address not reachable from here)`];
}

/**
 * Returns the address at which a node was reached, falling back to its advertised address. If any
 * other node's status had to be relayed, the endpoint is probably a load balancer and doesn't
 * identify this node, so the advertised address is preferred.
 */
export function addressOf(report: NodeReport, { reports }: ClusterHealth): string | undefined {
  if (report.isRelayed) return advertisedAddressOf(report);
  if (!reports.some(isRelayedDespiteAddress)) return report.endpoint;
  return advertisedAddressOf(report) ?? report.endpoint;
}

/** Ignores nodes that don't advertise an address, since we don't expect to reach them directly. */
function isRelayedDespiteAddress(report: NodeReport): boolean {
  return report.isRelayed === true && advertisedAddressOf(report) !== undefined;
}

function advertisedAddressOf({ id, status }: NodeReport): string | undefined {
  return status?.members.find((member) => member.id === id)?.http ?? undefined;
}

/** Returns a one-line summary of the database, or an empty list if the cluster doesn't have one. */
export function databaseLinesOf({ view }: ClusterHealth): readonly string[] {
  if (view?.database === undefined) return [];
  const { sizeBytes, walBytes, hash, transaction, waitingWrites, activeNodeId } = view.database;
  const parts = [`database ${bytesText(sizeBytes)}`, `WAL ${bytesText(walBytes)}`, `hash ${hash}`];
  if (activeNodeId !== undefined) parts.push(`active node ${activeNodeId}`);
  if (transaction !== undefined) {
    parts.push(
      `transaction from node "${transaction.nodeId}" open for ${durationText(transaction.openMs)}`,
    );
  }
  if (waitingWrites > 0) parts.push(`${countText(waitingWrites, "write")} waiting`);
  return [parts.join("  ")];
}

/** Builds the object that's printed for `-o json`. */
export function jsonOf(health: ClusterHealth): object {
  const { view, clusterId, leaderId, leader, tolerates, reports } = health;
  const members = (view?.members ?? []).map(({ id, name, version = null, voter, state }) => {
    const liveness = livenessOf(health, id);
    return { id, name, version, voter, state: stateOf(leader, id) ?? state, liveness };
  });
  const nodes = reports.map(({ endpoint, id = null, status = null, error, isRelayed }) => ({
    id,
    endpoint,
    reachable: status !== null && !isRelayed,
    status,
    error:
      error === undefined
        ? null
        : { code: error.code, reason: reasonOf(error), message: error.message },
  }));
  const details = {
    cluster: view?.cluster ?? null,
    clusterId: clusterId ?? null,
    leader: leaderId ?? null,
    tolerates: tolerates ?? null,
  };
  return { schemaVersion: 1, ...details, members, nodes };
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
