// Fetches the status of every node in a cluster, starting with the given endpoints and moving on to
// any other members they list. `health.ts` interprets the results.

import { codeOf, fullCodeOf, QuorateError } from "@quorate/contracts";
import type { Health } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { askNode, openResponse } from "./requests.ts";

/** A node's status, or the error that prevented us from fetching it. */
export type NodeReport = {
  readonly endpoint: string;
  readonly id: string | undefined;
  readonly status?: NodeStatus;
  readonly error?: QuorateError;
  /**
   * Whether the node completed a linearizable read, which proves that its leader currently has a
   * majority. Only checked if `confirm` is set.
   */
  readonly confirmsLeader?: boolean;
};

type Target = { readonly endpoint: string; readonly id?: string };

const CONFIRM_PATH = "/v1/cluster/members?max_wait_ms=1000";
const RELAY_TIMEOUT_MS = 2000;
const credentialCodes = /UNAUTHENTICATED|FORBIDDEN$|TLS|OPTIONS/;

/**
 * Returns one report per node, sorted by name. If none of the nodes accept the credentials, it
 * rejects with that error instead, because the problem is on the client's side.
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
  // Process the most up-to-date node last, so that its display names override any stale ones.
  for (const status of statuses.toSorted((a, b) => a.commitIndex - b.commitIndex)) {
    cli.learnNames([status, ...status.members]);
  }
  return reports.toSorted((a, b) => (cli.nameOf(nameOf(a)) < cli.nameOf(nameOf(b)) ? -1 : 1));
}

export type LeaderReport = Health & { readonly id: string };

/** Fetches the leader's report by way of a follower. Returns undefined on failure. */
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
    // The cast is safe because this endpoint has just answered as a Quorate node.
    const { leader } = (await response.json()) as { leader: LeaderReport | null };
    return leader ?? undefined;
  } catch {
    return undefined;
  }
}

async function ask(cli: Cli, { endpoint, id }: Target, confirm: boolean): Promise<NodeReport> {
  try {
    const confirmsLeader = confirm && (await confirmLeader(cli, endpoint));
    // The cast is safe because every node returns a `NodeStatus` from this route.
    const status = (await askNode(cli, { endpoint, path: "/v1/status" })) as NodeStatus;
    return { endpoint, id: status.id, status, confirmsLeader };
  } catch (error) {
    // Anything other than a `QuorateError`, such as a malformed address, is the user's mistake
    // rather than a problem with the node.
    if (error instanceof QuorateError) return { endpoint, id, error };
    throw error;
  }
}

async function confirmLeader(cli: Cli, endpoint: string): Promise<boolean> {
  try {
    await askNode(cli, { endpoint, path: CONFIRM_PATH });
    return true;
  } catch (error) {
    // These errors mean the node never attempted the read, so they say nothing about its leader.
    const code = codeOf(error);
    if (code === "QUORATE_UNREACHABLE" || code === "QUORATE_RATE_LIMITED") throw error;
    return false;
  }
}

/**
 * Returns the members that are listed in the reports but haven't been queried yet. A report only
 * counts if it's from the same cluster.
 */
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

/**
 * Fills in the IDs of unresponsive nodes by looking up their addresses in the other nodes' member
 * lists.
 */
function withIds(reports: readonly NodeReport[]): readonly NodeReport[] {
  const members = reports.flatMap(({ status }) => status?.members ?? []);
  return reports.map((report) => ({
    ...report,
    id: report.id ?? members.find(({ http }) => http === report.endpoint)?.id,
  }));
}

/** Keeps one report per node, preferring a status over an error. */
function withoutDuplicates(reports: readonly NodeReport[]): readonly NodeReport[] {
  const responding = new Set(reports.flatMap(({ status }) => status?.id ?? []));
  const byNode = new Map<string, NodeReport>();
  for (const report of reports) {
    if (report.status === undefined && responding.has(nameOf(report))) continue;
    // Include the cluster ID in the key, because nodes in different clusters can have the same ID.
    byNode.set(`${nameOf(report)} ${report.status?.clusterId}`, report);
  }
  return [...byNode.values()];
}

function nameOf({ id, endpoint }: NodeReport): string {
  return id ?? endpoint;
}
