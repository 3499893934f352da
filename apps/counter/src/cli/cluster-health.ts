// Collects the status of all nodes and combines it: whether a leader answers now, and how many more failures the cluster tolerates.

import { codeOf, QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import { exitCodes } from "../errors/catalogue.ts";
import type { Cli } from "./cli.ts";
import { askNode } from "./requests.ts";
import { countText, membersText } from "./table.ts";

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
  /** The id of the cluster that the other fields describe; undefined if all nodes are empty. */
  readonly clusterId: string | undefined;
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
  const facts = { reports, clusterId, statuses, leaderId, view, voters, quorum, connected };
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
  if (!status?.clusterId || status.clusterId === clusterId) return undefined;
  const detail = `${endpoint} belongs to the cluster ${status.clusterId}, not to ${clusterId}`;
  return { code: "QUORATE_CLUSTER_MISMATCH", detail };
}

/** Returns the id that most nodes report. Nodes with a confirmed leader count first. */
function mainClusterOf(reports: readonly NodeReport[]): string | undefined {
  const confirming = reports.filter(({ confirmsLeader }) => confirmsLeader);
  const deciding = confirming.length > 0 ? confirming : reports;
  const ids = deciding.flatMap(({ status }) => status?.clusterId ?? []);
  const countOf = (id: string): number => ids.filter((other) => other === id).length;
  return ids.toSorted((a, b) => countOf(b) - countOf(a))[0];
}

/** Returns the line below the table. */
export function summaryOf({
  clusterId,
  view,
  statuses,
  voters,
  quorum,
  connected,
  tolerates,
}: ClusterHealth): string {
  if (view === undefined) return "no node answers";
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
  return (/^https?:/.test(endpoint) ? URL.parse(endpoint)?.origin : undefined) ?? endpoint;
}
