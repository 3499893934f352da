// Collects the status of all nodes and combines it: whether a leader answers now, and how many more failures the cluster tolerates.

import { codeOf, QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import { exitCodes } from "../program/exit-codes.ts";
import { baseOf, type Cli } from "../program/cli.ts";
import { askNode } from "./requests.ts";
import { countText, membersText } from "../program/table.ts";

/** The status of a node, or the error of the request. */
export type NodeReport = {
  readonly endpoint: string;
  readonly id: string | undefined;
  readonly status?: NodeStatus;
  readonly error?: QuorateError;
  /** With `confirm`: the node completed a linearizable read, so its leader has a majority now. */
  readonly confirmsLeader?: boolean;
};

export type ClusterHealth = {
  readonly reports: readonly NodeReport[];
  /** The id of the cluster that the other fields describe; undefined if unknown or in dispute. */
  readonly clusterId: string | undefined;
  /** Lists the cluster ids by node, if they differ and neither a leader nor a majority decides. */
  readonly dispute: string | undefined;
  /** Without the nodes of other clusters. */
  readonly statuses: readonly NodeStatus[];
  /** The leader that a majority has just confirmed. */
  readonly leaderId: string | undefined;
  /** The leader's status, or else that of the node with the highest commit index. */
  readonly view: NodeStatus | undefined;
  readonly voters: readonly string[];
  readonly quorum: number;
  /** The largest group of healthy voters in which none reports a broken connection to another. */
  readonly connected: readonly string[];
  /** Undefined without a leader. */
  readonly tolerates: number | undefined;
  readonly exitCode: number;
};

const confirmPath = "/v1/cluster/members?forward=true&max_wait_ms=1000";

/** Requests the status of the endpoints, then of the other members that they list. */
export async function collectReports(
  cli: Cli,
  endpoints: readonly string[],
  { confirm }: { confirm: boolean },
) {
  const asked = await Promise.all(
    endpoints.map((url) => ask(cli, { endpoint: withoutLogin(url), confirm })),
  );
  const rejected = asked.find(({ error }) =>
    /UNAUTHENTICATED|FORBIDDEN|CERTIFICATE|TLS|OPTIONS/.test(error?.code ?? ""),
  );
  // Credentials that no node accepts are a mistake of the caller, and the error has its remedy.
  if (rejected !== undefined && asked.every(({ status }) => status === undefined))
    throw rejected.error;
  const answers = await Promise.all(
    otherMembersOf(asked).map((node) => ask(cli, { ...node, confirm })),
  );
  // A node that does not answer still has a name if another one knows its address.
  const members = asked.flatMap(({ status }) => status?.members ?? []);
  const named = asked.map((one) => ({
    ...one,
    id: one.id ?? members.find(({ http }) => http === one.endpoint)?.id,
  }));
  const reports = [...named, ...answers];
  // Of two reports of one node, the answer counts. Nodes of two clusters may have the same id.
  const answered = new Set(reports.flatMap(({ status }) => status?.id ?? []));
  const relevant = reports.filter((one) => one.status !== undefined || !answered.has(nameOf(one)));
  const byNode = new Map(relevant.map((one) => [`${nameOf(one)} ${one.status?.clusterId}`, one]));
  return [...byNode.values()].toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
}

function nameOf({ id, endpoint }: NodeReport): string {
  return id ?? endpoint;
}

/** Returns the members that the reports list, and that have no report in the same cluster yet. */
function otherMembersOf(asked: readonly NodeReport[]) {
  const others = new Map<string, { readonly id: string; readonly endpoint: string }>();
  for (const { status: lister } of asked) {
    for (const { id, http } of lister?.members ?? []) {
      const isAsked = asked.some(({ endpoint, status }) => {
        const isSameNode = status?.id === id && status.clusterId === lister?.clusterId;
        return isSameNode || endpoint === http;
      });
      if (http === null || isAsked) continue;
      others.set(`${id} ${lister?.clusterId}`, { id, endpoint: http });
    }
  }
  return [...others.values()];
}

export async function checkHealth(cli: Cli, endpoints = cli.endpoints()): Promise<ClusterHealth> {
  const reports = await collectReports(cli, endpoints, { confirm: true });
  const clusterId = mainClusterOf(reports);
  const dispute = clusterId === undefined ? disputeOf(reports) : undefined;
  const own = reports.filter((report) => foreignClusterOf(report, clusterId) === undefined);
  // Callers of these endpoints would end with QUORATE_CLUSTER_CHANGED, or write to either cluster.
  const hasRival = reports.some((report) => report.confirmsLeader && !own.includes(report));
  const statuses = own.flatMap(({ status }) => status ?? []);
  const confirming = own.flatMap(({ status, confirmsLeader }) =>
    confirmsLeader && status?.leader ? status : [],
  );
  // The latest term counts: an earlier leader may not have learned of it yet.
  const latestFirst = confirming.toSorted((a, b) => b.term - a.term);
  const leaderId = latestFirst[0]?.leader?.id;
  const view =
    latestFirst.find(({ role }) => role === "leader") ??
    statuses.toSorted((a, b) => b.commitIndex - a.commitIndex)[0];
  const voters = view?.members.filter(({ voter }) => voter).map(({ id }) => id) ?? [];
  const quorum = Math.floor(voters.length / 2) + 1;
  const isHealthy = ({ id, cluster, broker, problems }: NodeStatus): boolean =>
    voters.includes(id) &&
    cluster === view?.cluster &&
    broker?.connected !== false &&
    (view.id !== leaderId || stateOf(view, id) === "ok") &&
    !problems.some(({ code }) => code === "QUORATE_STORAGE_FULL");
  const healthy = (leaderId === undefined ? statuses : confirming).filter(isHealthy);
  const connected = largestGroup(healthy).map(({ id }) => id);
  const identity = { clusterId, dispute };
  const facts = { ...identity, reports, statuses, leaderId, view, voters, quorum, connected };
  if (leaderId === undefined) {
    return {
      ...facts,
      tolerates: undefined,
      exitCode: view === undefined ? exitCodes.unreachable : exitCodes.noLeader,
    };
  }
  // The leader's own figure considers both majorities of a joint configuration.
  const tolerates = Math.max(0, Math.min(connected.length - quorum, view?.tolerates ?? Infinity));
  return { ...facts, tolerates, exitCode: hasRival ? exitCodes.failure : exitCodes.ok };
}

/** Returns the problem of a node that belongs to another cluster than the other nodes. */
export function foreignClusterOf(
  { endpoint, status }: NodeReport,
  clusterId: string | undefined,
): { readonly code: string; readonly detail: string } | undefined {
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

function disputeOf(reports: readonly NodeReport[]): string | undefined {
  const ids = reports.flatMap(({ status }) =>
    status?.clusterId ? `${status.id} has the id ${status.clusterId}` : [],
  );
  if (ids.length === 0) return undefined;
  return (
    `The nodes have the data of different clusters: ${ids.join(", ")}. No leader or majority ` +
    "decides, so this command cannot tell which cluster is the right one. Do not empty any " +
    "directory. Start the missing voters, or compare the ids with those in the names of backups."
  );
}

/** Returns the problems of a node. In a dispute, `dispute` replaces its remedy for a mismatch. */
export function problemsOf(status: NodeStatus, { dispute }: ClusterHealth): NodeStatus["problems"] {
  if (dispute === undefined) return status.problems;
  return status.problems.filter(({ code }) => code !== "QUORATE_CLUSTER_MISMATCH");
}

/** Returns the lines of a node's diagnosis that none of its problems repeats. */
export function diagnosisOf({ diagnosis, problems }: NodeStatus): readonly string[] {
  const isRepeated = (line: string) => problems.some(({ detail }) => `${detail}.`.includes(line));
  return diagnosis?.split("\n").filter((line) => !isRepeated(line)) ?? [];
}

/** Returns the line below the table. */
export function summaryOf({
  clusterId,
  dispute,
  view,
  statuses,
  voters,
  quorum,
  connected,
  tolerates,
}: ClusterHealth): string {
  if (view === undefined) return "no node answers";
  if (dispute !== undefined) return `cluster ${view.cluster}  NO LEADER  the cluster ids differ`;
  const members = membersText({ voters: voters.length, all: view.members.length });
  const down = voters.filter((id) => !statuses.some((status) => status.id === id)).length;
  const impaired = voters.length - down - connected.length;
  const missing = [down > 0 && `${down} down`, impaired > 0 && `${impaired} impaired`]
    .filter(Boolean)
    .join(", ");
  const verdict =
    tolerates === undefined ? "NO LEADER" : `tolerates ${countText(tolerates, "more failure")}`;
  const parts = [`cluster ${view.cluster}`, members, `quorum ${quorum}`];
  parts.push(missing === "" ? verdict : `${verdict} (${missing})`);
  if (clusterId !== undefined) parts.push(`id ${clusterId}`);
  return parts.join("  ");
}

/** Returns the output of `-o json`. */
export function jsonOf({ view, clusterId, leaderId, tolerates, reports }: ClusterHealth): object {
  const nodes = reports.map(({ endpoint, id = null, status = null, error }) => ({
    id,
    endpoint,
    reachable: status !== null,
    status,
    error: error === undefined ? null : { code: error.code, message: error.message },
  }));
  const facts = {
    cluster: view?.cluster ?? null,
    clusterId: clusterId ?? null,
    leader: leaderId ?? null,
    tolerates: tolerates ?? null,
  };
  return { schemaVersion: 1, ...facts, nodes };
}

export function stateOf(
  observer: NodeStatus | undefined,
  id: string | undefined,
): string | undefined {
  return observer?.members.find((member) => member.id === id)?.state;
}

function largestGroup([first, ...others]: readonly NodeStatus[]): readonly NodeStatus[] {
  if (first === undefined) return [];
  const reaches = (from: NodeStatus, { id }: NodeStatus) => stateOf(from, id) !== "silent";
  const linked = others.filter((other) => reaches(first, other) && reaches(other, first));
  const including = [first, ...largestGroup(linked)];
  const excluding = linked.length === others.length ? [] : largestGroup(others);
  return including.length >= excluding.length ? including : excluding;
}

async function ask(
  cli: Cli,
  node: { endpoint: string; id?: string; confirm: boolean },
): Promise<NodeReport> {
  const { endpoint, id, confirm } = node;
  const get = (path: string) => askNode(cli, { endpoint, path });
  try {
    const confirmsLeader = confirm && (await get(confirmPath).then(() => true, isUnconfirmed));
    const status = (await get("/v1/status")) as NodeStatus; // the body of every node's status
    return { endpoint, id: status.id, status, confirmsLeader };
  } catch (error) {
    // Other errors, such as a wrong address, are mistakes of the caller.
    if (error instanceof QuorateError) return { endpoint, id, error };
    throw error;
  }
}

function isUnconfirmed(error: unknown): false {
  // Also the status would not arrive.
  if (codeOf(error) === "QUORATE_UNREACHABLE") throw error;
  // The node has not tried to confirm its leader.
  if (codeOf(error) === "QUORATE_RATE_LIMITED") throw error;
  return false;
}

/** Endpoints are printed and saved, so they must contain no password. */
function withoutLogin(endpoint: string): string {
  return /^https?:/.test(endpoint) && URL.canParse(endpoint) ? baseOf(endpoint) : endpoint;
}
