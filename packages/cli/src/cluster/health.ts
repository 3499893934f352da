// Combines the reports of all nodes: whether the cluster has a leader now, and how many more
// failures it tolerates. The commands `status` and `doctor` print the result.

import { reasonOf } from "@quorate/contracts";
import type { Condition } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { bytesText, countText, durationText, membersText } from "../program/table.ts";
import { withTransportsAsCause } from "./mixed-transports.ts";
import {
  collectReports,
  type LeaderReport,
  type NodeReport,
  relayedReport,
} from "./node-reports.ts";
import { withoutRashAdvice } from "./rash-advice.ts";

/** The remedy for a member that the commands cannot find. */
export const ADDRESS_HINT =
  "Add its HTTP address to --endpoints or QUORATE_ENDPOINTS. To let the commands find it, start " +
  "it with advertise: { http }, or with { peer, http } as its entry in members.";

export type ClusterHealth = {
  readonly reports: readonly NodeReport[];
  /** The id of the cluster that this object describes. Undefined if it is unknown or disputed. */
  readonly clusterId: string | undefined;
  /**
   * A warning with the cluster id of each node, if the ids differ and no cluster has a majority.
   */
  readonly dispute: string | undefined;
  /** The statuses of the nodes that have responded, except those of other clusters. */
  readonly statuses: readonly NodeStatus[];
  /** The members that have no HTTP address, and respond at no endpoint. They may run. */
  readonly unlocated: readonly string[];
  /** The leader that a majority has just confirmed. */
  readonly leaderId: string | undefined;
  /** The leader's status, or else that of the node with the highest commit index. */
  readonly view: NodeStatus | undefined;
  /** The report of the confirmed leader. A follower relays it if the leader has no address. */
  readonly leader: LeaderReport | undefined;
  readonly voters: readonly string[];
  readonly quorum: number;
  /** The largest group of healthy voters that all reach each other. */
  readonly connected: readonly string[];
  /** How many more voters may fail. Undefined without a leader. */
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
  // The endpoints include a second cluster with a leader. Clients with these endpoints would write
  // to either cluster, or end with QUORATE_CLUSTER_CHANGED.
  const hasRival = reports.some((report) => report.confirmsLeader && !own.includes(report));
  const statuses = own.flatMap(({ status }) => status ?? []);
  const confirming = own.flatMap(({ status, confirmsLeader }) =>
    confirmsLeader && status?.leaderId !== undefined ? status : [],
  );
  // The highest term counts, because the leader of an earlier term may not have stepped down yet.
  const latestFirst = confirming.toSorted((a, b) => b.term - a.term);
  const leaderId = latestFirst[0]?.leaderId;
  const view =
    latestFirst.find(({ role }) => role === "leader") ??
    // After a restart, the commit index of a node with data can be 0, like that of an empty node.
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
  const needsRelay = unlocated.some((id) => id === leaderId);
  const source = needsRelay ? await relayedReport(cli, own) : view;
  const leader = source?.id === leaderId ? source : undefined;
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
  // Only the leader can tell whether a voter without an address is well.
  const vouched = details.unlocated.filter(
    (id) => voters.includes(id) && stateOf(leader, id) === "ok",
  );
  const needed = hasReadyWitness(details) ? 1 : quorum;
  // The number that the leader reports also covers both majorities of a joint configuration.
  const tolerates = Math.max(
    0,
    Math.min(connected.length + vouched.length - needed, leader?.tolerates ?? Infinity),
  );
  return { ...details, tolerates, exitCode: hasRival ? exitCodes.failure : exitCodes.ok };
}

/** Two voters tolerate a failure only with a witness. A relayed report has no field `witness`. */
function hasReadyWitness({ voters, leader }: Pick<ClusterHealth, "voters" | "leader">): boolean {
  return voters.length === 2 && leader?.tolerates === 1;
}

/** True if a cluster has a leader, or if a majority of its voters runs with its data. */
function canWork(reports: readonly NodeReport[]): boolean {
  const hasLeader = reports.some(({ confirmsLeader }) => confirmsLeader);
  return hasLeader || clustersOf(reports).some(hasMajority);
}

function unlocatedOf(view: NodeStatus | undefined, reports: readonly NodeReport[]): string[] {
  const withoutAddress = view?.members.filter(({ http }) => http === null) ?? [];
  const ids = withoutAddress.map(({ id }) => id);
  return ids.filter((id) => !reports.some((report) => report.id === id));
}

/** Returns the condition of a node that belongs to another cluster than the other nodes. */
export function foreignClusterOf(
  { endpoint, status }: NodeReport,
  clusterId: string | undefined,
): Condition | undefined {
  if (clusterId === undefined) return undefined;
  if (!status?.clusterId || status.clusterId === clusterId) return undefined;
  const detail = `${endpoint} belongs to the cluster ${status.clusterId}, not to ${clusterId}`;
  return { code: "QUORATE_CLUSTER_MISMATCH", detail };
}

/**
 * Returns the id of the cluster with a confirmed leader, or else the only id, or else the id of a
 * majority of voters. A guess could make the operator delete the only good copy of the data.
 */
function mainClusterOf(reports: readonly NodeReport[]): string | undefined {
  const confirmed = clustersOf(reports.filter(({ confirmsLeader }) => confirmsLeader));
  if (confirmed.length > 0) return confirmed[0]?.id;
  const clusters = clustersOf(reports);
  const candidates = clusters.length === 1 ? clusters : clusters.filter(hasMajority);
  return candidates.length === 1 ? candidates[0]?.id : undefined;
}

type Cluster = { readonly id: string; readonly nodes: readonly NodeStatus[] };

/** Groups the nodes that have data by their cluster id, the largest group first. */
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
  return present.length > voters.length / 2;
}

/** Returns the warning for nodes of several clusters, of which none is clearly the right one. */
function disputeOf(reports: readonly NodeReport[]): string | undefined {
  const ids = reports.flatMap(({ status }) =>
    status?.clusterId ? `${status.id} has the id ${status.clusterId}` : [],
  );
  if (ids.length === 0) return undefined;
  const suspension = suspensionIn(reports.flatMap(({ status }) => status ?? []));
  if (suspension !== undefined) return suspension;
  return (
    `The nodes have the data of different clusters: ${ids.join(", ")}. No leader or majority ` +
    "decides, so this command cannot tell which cluster is the right one. Do not empty any " +
    "directory. Start the missing voters, or compare the ids with those in the names of backups."
  );
}

/** Returns why a node is suspended, with the remedy, or undefined if no node is. */
export function suspensionIn(statuses: readonly NodeStatus[]): string | undefined {
  const codes = new Set(["QUORATE_CLUSTER_MISMATCH", "QUORATE_DUPLICATE_ID"]);
  const conditions = statuses.flatMap((status) => status.conditions);
  const cause = conditions.find(({ code, rejectsWrites }) => rejectsWrites && codes.has(code));
  return cause && `${withRemedy(cause)}.`;
}

/**
 * Returns the conditions of a node. During a dispute it omits a cluster mismatch, because the
 * remedy for that condition could make the operator empty the wrong directory.
 */
export function conditionsOf(
  status: NodeStatus,
  { dispute }: ClusterHealth,
): NodeStatus["conditions"] {
  if (dispute === undefined) return status.conditions;
  return status.conditions.filter(({ code }) => code !== "QUORATE_CLUSTER_MISMATCH");
}

/** Returns the description of a condition, followed by its remedy if the node has sent one. */
export function withRemedy({ detail, hint }: Condition): string {
  return hint === undefined ? detail : `${detail}. To do: ${hint}`;
}

/** Returns the lines of a node's diagnosis that none of its conditions repeats. */
export function diagnosisOf({
  diagnosis,
  diagnosisLines,
  conditions,
}: NodeStatus): readonly string[] {
  if (diagnosisLines === undefined) return diagnosis?.split("\n") ?? [];
  return diagnosisLines
    .filter(
      (line) =>
        !conditions.some(({ code, reason }) => code === line.code && reason === line.reason),
    )
    .map(({ text }) => text);
}

/** Returns the line that summarizes the cluster. */
export function summaryOf(health: ClusterHealth): string {
  const { clusterId, dispute, view, statuses, voters, connected, tolerates } = health;
  if (view === undefined) return "no node responds";
  if (dispute !== undefined) return `cluster ${view.cluster}  NO LEADER  the cluster ids differ`;
  if (health.leaderId === undefined && statuses.every(({ lastIndex }) => lastIndex === 0)) {
    // An empty node that searches for its peers lists only itself as a voter.
    return `cluster ${view.cluster}  NO LEADER  no responding node has data`;
  }
  const members = membersText({ voters: voters.length, all: view.members.length });
  const absent = voters.filter((id) => !statuses.some((status) => status.id === id));
  const unknown = absent.filter(
    (id) => health.unlocated.includes(id) && stateOf(health.leader ?? view, id) !== "silent",
  ).length;
  const down = absent.length - unknown;
  const impaired = voters.length - absent.length - connected.length;
  const missing: string[] = [];
  if (down > 0) missing.push(`${down} down`);
  if (impaired > 0) missing.push(`${impaired} impaired`);
  const source = health.leader ? "seen through the leader" : "without HTTP address";
  if (unknown > 0) missing.push(`${unknown} ${source}`);
  const bound = unknown > 0 && health.leader === undefined ? "at least " : "";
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

/** Returns the line that summarizes the database, or no line for a cluster without one. */
export function databaseLinesOf({ view }: ClusterHealth): readonly string[] {
  if (view?.database === undefined) return [];
  const { sizeBytes, walBytes, hash, transaction, waitingWrites, activeNodeId } = view.database;
  const parts = [`database ${bytesText(sizeBytes)}`, `WAL ${bytesText(walBytes)}`, `hash ${hash}`];
  if (activeNodeId !== undefined) parts.push(`active node ${activeNodeId}`);
  if (transaction !== undefined) {
    parts.push(`transaction of ${transaction.nodeId} open for ${durationText(transaction.openMs)}`);
  }
  if (waitingWrites > 0) parts.push(`${countText(waitingWrites, "write")} waiting`);
  return [parts.join("  ")];
}

/** Returns the output of `-o json`. */
export function jsonOf({
  view,
  clusterId,
  leaderId,
  leader,
  tolerates,
  reports,
}: ClusterHealth): object {
  const members = (view?.members ?? []).map(({ id, name, version = null, voter, state }) => {
    return { id, name, version, voter, state: stateOf(leader, id) ?? state };
  });
  const nodes = reports.map(({ endpoint, id = null, status = null, error }) => ({
    id,
    endpoint,
    reachable: status !== null,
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

/** Returns the state of the connection to member `id`, as `observer` reports it. */
export function stateOf(
  observer: LeaderReport | undefined,
  id: string | undefined,
): string | undefined {
  return observer?.members.find((member) => member.id === id)?.state;
}

/** Returns the largest subset in which all nodes reach each other. Clusters are small. */
function largestGroup([first, ...others]: readonly NodeStatus[]): readonly NodeStatus[] {
  if (first === undefined) return [];
  const reaches = (from: NodeStatus, { id }: NodeStatus) => stateOf(from, id) !== "silent";
  const linked = others.filter((other) => reaches(first, other) && reaches(other, first));
  const including = [first, ...largestGroup(linked)];
  const excluding = linked.length === others.length ? [] : largestGroup(others);
  return including.length >= excluding.length ? including : excluding;
}
