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
  const nameOf = ({ id, endpoint }: NodeReport): string => id ?? endpoint;
  const seen = new Set(asked.map(nameOf));
  const members = asked.flatMap(({ status }) => status?.members ?? []);
  const others = new Map(
    members.flatMap(({ id, http }) =>
      http === null || seen.has(id) || seen.has(http) ? [] : [[id, http]],
    ),
  );
  const answers = await Promise.all(
    [...others].map(([id, endpoint]) => ask(cli, { endpoint, id, confirm })),
  );
  // A node that does not answer still has a name if another one knows its address.
  const named = asked.map((one) => ({
    ...one,
    id: one.id ?? members.find(({ http }) => http === one.endpoint)?.id,
  }));
  // Of two reports of one node, the answer counts.
  const reports = [...named, ...answers].toSorted((a, b) => Number(!a.error) - Number(!b.error));
  const byNode = new Map(reports.map((report) => [nameOf(report), report]));
  return [...byNode.values()].toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
}

export async function checkHealth(cli: Cli, endpoints = cli.endpoints()): Promise<ClusterHealth> {
  const reports = await collectReports(cli, endpoints, { confirm: true });
  const statuses = reports.flatMap(({ status }) => status ?? []);
  const confirming = reports.flatMap(({ status, confirmsLeader }) =>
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
  const facts = { reports, statuses, leaderId, view, voters, quorum, connected };
  if (leaderId === undefined) {
    return {
      ...facts,
      tolerates: undefined,
      exitCode: view === undefined ? exitCodes.unreachable : exitCodes.noLeader,
    };
  }
  // The leader's own figure considers both majorities of a joint configuration.
  const tolerates = Math.max(0, Math.min(connected.length - quorum, view?.tolerates ?? Infinity));
  return { ...facts, tolerates, exitCode: exitCodes.ok };
}

/** Returns the line below the table. */
export function summaryOf({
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
  return `cluster ${view.cluster}  ${members}  quorum ${quorum}  ${verdict}${missing && ` (${missing})`}`;
}

/** Returns the output of `-o json`. */
export function jsonOf({ view, leaderId, tolerates, reports }: ClusterHealth): object {
  const nodes = reports.map(({ endpoint, id = null, status = null, error }) => ({
    id,
    endpoint,
    reachable: status !== null,
    status,
    error: error === undefined ? null : { code: error.code, message: error.message },
  }));
  const facts = {
    cluster: view?.cluster ?? null,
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
