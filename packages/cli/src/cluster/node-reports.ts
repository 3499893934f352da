// Asks every node of a cluster for its status: first the endpoints, then the other members that
// those nodes list. `health.ts` draws conclusions from the reports.

import { codeOf, fullCodeOf, QuorateError } from "@quorate/contracts";
import type { Health } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { askNode, openResponse } from "./requests.ts";

/** The status of a node, or the error of the request for it. */
export type NodeReport = {
  readonly endpoint: string;
  readonly id: string | undefined;
  readonly status?: NodeStatus;
  readonly error?: QuorateError;
  /** With `confirm`: the node completed a linearizable read, so its leader has a majority now. */
  readonly confirmsLeader?: boolean;
};

type Target = { readonly endpoint: string; readonly id?: string };

const CONFIRM_PATH = "/v1/cluster/members?forward=true&max_wait_ms=1000";
const RELAY_TIMEOUT_MS = 2000;
const credentialCodes = /UNAUTHENTICATED|FORBIDDEN$|TLS|OPTIONS/;

/**
 * Resolves with one report for each node, sorted by name. If no node accepts the credentials, it
 * rejects with that error, because the mistake is the caller's.
 */
export async function collectReports(
  cli: Cli,
  endpoints: readonly string[],
  { confirm }: { readonly confirm: boolean },
): Promise<readonly NodeReport[]> {
  const askAll = (targets: readonly Target[]) =>
    Promise.all(targets.map((target) => ask(cli, target, confirm)));
  const ofEndpoints = await askAll(endpoints.map((endpoint) => ({ endpoint })));
  const rejected = ofEndpoints.find(({ error }) => credentialCodes.test(fullCodeOf(error)));
  if (rejected !== undefined && ofEndpoints.every(({ status }) => status === undefined)) {
    throw rejected.error;
  }
  const ofOthers = await askAll(otherMembersOf(ofEndpoints));
  const reports = withoutDuplicates([...withIds(ofEndpoints), ...ofOthers]);
  const statuses = reports.flatMap(({ status }) => status ?? []);
  // The names of the most current node come last, and replace the others.
  for (const status of statuses.toSorted((a, b) => a.commitIndex - b.commitIndex)) {
    cli.learnNames([status, ...status.members]);
  }
  return reports.toSorted((a, b) => (cli.nameOf(nameOf(a)) < cli.nameOf(nameOf(b)) ? -1 : 1));
}

/** The part of a leader's status that describes the other members. */
export type LeaderReport = Health & { readonly id: string };

/** Requests the leader's report through a follower. Resolves with undefined if that fails. */
export async function relayedReport(
  cli: Cli,
  reports: readonly NodeReport[],
): Promise<LeaderReport | undefined> {
  const { endpoint } = reports.find(({ confirmsLeader }) => confirmsLeader) ?? {};
  if (endpoint === undefined) return undefined;
  try {
    const response = await openResponse(cli, {
      endpoint,
      path: "/v1/status/leader",
      timeoutMs: RELAY_TIMEOUT_MS,
    });
    // This endpoint has just responded as a node.
    const { leader } = (await response.json()) as { leader: LeaderReport | null };
    return leader ?? undefined;
  } catch {
    return undefined;
  }
}

async function ask(cli: Cli, { endpoint, id }: Target, confirm: boolean): Promise<NodeReport> {
  try {
    const confirmsLeader = confirm && (await confirmLeader(cli, endpoint));
    // Every node responds to this path with its status.
    const status = (await askNode(cli, { endpoint, path: "/v1/status" })) as NodeStatus;
    return { endpoint, id: status.id, status, confirmsLeader };
  } catch (error) {
    // Other errors, such as a malformed address, are mistakes of the caller.
    if (error instanceof QuorateError) return { endpoint, id, error };
    throw error;
  }
}

async function confirmLeader(cli: Cli, endpoint: string): Promise<boolean> {
  try {
    await askNode(cli, { endpoint, path: CONFIRM_PATH });
    return true;
  } catch (error) {
    // After these errors, the node has not even tried the read.
    const code = codeOf(error);
    if (code === "QUORATE_UNREACHABLE" || code === "QUORATE_RATE_LIMITED") throw error;
    return false;
  }
}

/** Returns the members that the reports list, and that have no report in the same cluster yet. */
function otherMembersOf(reports: readonly NodeReport[]): readonly Target[] {
  const others = new Map<string, Target>();
  for (const { status: source } of reports) {
    for (const { id, http } of source?.members ?? []) {
      const hasReport = reports.some(({ endpoint, status }) => {
        const isSameNode = status?.id === id && status.clusterId === source?.clusterId;
        return isSameNode || endpoint === http;
      });
      if (http === null || hasReport) continue;
      others.set(`${id} ${source?.clusterId}`, { id, endpoint: http });
    }
  }
  return [...others.values()];
}

/** Gives a node that has not responded the id under which another node lists its address. */
function withIds(reports: readonly NodeReport[]): readonly NodeReport[] {
  const members = reports.flatMap(({ status }) => status?.members ?? []);
  return reports.map((report) => ({
    ...report,
    id: report.id ?? members.find(({ http }) => http === report.endpoint)?.id,
  }));
}

/** Keeps one report of each node, and prefers a status to an error. */
function withoutDuplicates(reports: readonly NodeReport[]): readonly NodeReport[] {
  const responding = new Set(reports.flatMap(({ status }) => status?.id ?? []));
  const byNode = new Map<string, NodeReport>();
  for (const report of reports) {
    if (report.status === undefined && responding.has(nameOf(report))) continue;
    // Nodes of two clusters may have the same id.
    byNode.set(`${nameOf(report)} ${report.status?.clusterId}`, report);
  }
  return [...byNode.values()];
}

function nameOf({ id, endpoint }: NodeReport): string {
  return id ?? endpoint;
}
