// Fetches the status of every node in a cluster, starting with the given endpoints and moving on to
// any other members they list. If a member can't be reached at its advertised address, an endpoint
// is asked to relay its status. `health.ts` interprets the results.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import type { MemberStatus, NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { type Attempt, hedge, repeatForBalancer } from "./hedge.ts";
import { askNode } from "./requests.ts";
import { untilDnsResponds } from "./slow-dns.ts";

/** A node's status, or the error that prevented us from fetching it. */
export type NodeReport = {
  /** The address that was asked. If `isRelayed` is set, this isn't the node's own address. */
  readonly endpoint: string;
  readonly id: string | undefined;
  readonly status?: NodeStatus;
  readonly error?: QuorateError;
  /** True if another node fetched the status, because the CLI couldn't reach this one directly. */
  readonly isRelayed?: boolean;
  /** True if the CLI found the node in a member list, rather than among its own endpoints. */
  readonly isDiscovered?: boolean;
  /**
   * If the status was relayed and this node's address is one of the endpoints, the error from
   * trying that address directly.
   */
  readonly endpointError?: QuorateError | undefined;
  /**
   * Whether the node completed a linearizable read, which proves that its leader currently has a
   * majority. Only checked if `confirm` is set.
   */
  readonly confirmsLeader?: boolean;
};

type Survey = { readonly cli: Cli; readonly confirm: boolean };
type Answered = NodeReport & { readonly status: NodeStatus };
/** A member whose status wasn't returned by any endpoint, and the report that lists it. */
type Target = { readonly member: MemberStatus; readonly source: Answered };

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
  const survey = { cli, confirm };
  const answers = await Promise.all(endpoints.map((endpoint) => askEndpoint(survey, endpoint)));
  const ofEndpoints = answers.flat();
  const rejected = ofEndpoints.find(({ error }) => credentialCodes.test(fullCodeOf(error)));
  if (rejected !== undefined && !ofEndpoints.some(isAnswered)) throw rejected.error;
  const ofOthers = await askOtherMembers(survey, ofEndpoints);
  const marked = ofOthers.map((report) => {
    return {
      ...report,
      isDiscovered: report.isRelayed === true || !endpoints.includes(report.endpoint),
    };
  });
  const reports = withoutDuplicates([...withIds(ofEndpoints), ...marked]);
  const statuses = reports.flatMap(({ status }) => status ?? []);
  // Process the most up-to-date node last, so that its display names override any stale ones.
  for (const status of statuses.toSorted((a, b) => a.commitIndex - b.commitIndex)) {
    cli.learnNames([status, ...status.members]);
  }
  return reports.toSorted((a, b) => (cli.nameOf(nameOf(a)) < cli.nameOf(nameOf(b)) ? -1 : 1));
}

/** Returns the path at which any node serves the status of member `id`. */
export function memberStatusPath(id: string): string {
  return `/v1/status/members/${encodeURIComponent(id)}`;
}

/**
 * Returns the status of each node that answered at the endpoint, or the first error if none did.
 * Retries if the node doesn't have a leader, because a load balancer may route the next request to
 * a node that does.
 */
async function askEndpoint(survey: Survey, endpoint: string): Promise<readonly NodeReport[]> {
  const isEnough = ({ status, confirmsLeader, error }: NodeReport): boolean => {
    if (error !== undefined) return !error.retryable;
    return survey.confirm ? confirmsLeader === true : status?.leaderId !== undefined;
  };
  const attempts = repeatForBalancer(survey.cli, statusRequest(survey, endpoint));
  const reports = await hedge(attempts, isEnough);
  return reports.some(isAnswered) ? reports.filter(isAnswered) : reports.slice(0, 1);
}

/**
 * Fetches a report for each member that the endpoints list but didn't return a status for.
 *
 * From the operator's host, an advertised address such as localhost:8080 can lead to an unrelated
 * cluster, which mustn't be mistaken for this one. So if a different node answers at a member's
 * address, we ignore it unless it's empty or the cluster itself reports a cluster mismatch.
 */
async function askOtherMembers(
  survey: Survey,
  ofEndpoints: readonly NodeReport[],
): Promise<readonly NodeReport[]> {
  const targets = otherMembersOf(ofEndpoints);
  const results = await Promise.all(targets.map((each) => askMember(survey, each, ofEndpoints)));
  const reports = results.flatMap(({ report }) => report ?? []);
  const statuses = [...ofEndpoints, ...reports].flatMap(({ status }) => status ?? []);
  const seesMismatch = statuses.some(({ conditions }) =>
    conditions.some(({ code }) => code === "QUORATE_CLUSTER_MISMATCH"),
  );
  const strangers = results.flatMap(({ stranger }) => stranger ?? []);
  return [...reports, ...strangers.filter(({ status }) => seesMismatch || !status.clusterId)];
}

/** `stranger` is set if the member wasn't found and a different node answered at its address. */
async function askMember(
  survey: Survey,
  target: Target,
  ofEndpoints: readonly NodeReport[],
): Promise<{ readonly report?: NodeReport; readonly stranger?: Answered }> {
  const { id, http } = target.member;
  const endpointError = ofEndpoints.find(({ endpoint }) => endpoint === http)?.error;
  const direct = http === null || endpointError !== undefined ? [] : [directRequest(survey, http)];
  const relayed = repeatForBalancer(survey.cli, statusRequest(survey, target.source.endpoint, id));
  const reports = await hedge([...direct, ...relayed], (report) => isFrom(target, report));
  const report = reports.find((each) => isFrom(target, each));
  if (report !== undefined) return { report: { ...report, endpointError } };
  const atAddress = reports.find(({ isRelayed }) => !isRelayed);
  if (atAddress === undefined) return {};
  if (!isAnswered(atAddress)) return { report: { ...atAddress, id } };
  const error = wrongNode(atAddress, id);
  return { report: { endpoint: atAddress.endpoint, id, error }, stranger: atAddress };
}

function isFrom({ member, source }: Target, { status }: NodeReport): boolean {
  if (status?.id !== member.id) return false;
  // An empty node doesn't have a cluster ID to compare.
  const { clusterId } = source.status;
  return clusterId === null || status.clusterId === clusterId;
}

function wrongNode({ endpoint, status }: Answered, expectedId: string): QuorateError {
  const cluster = status.clusterId === null ? "without any data" : `in cluster ${status.clusterId}`;
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message:
      `From this host, ${endpoint} leads to node "${status.id}" ${cluster} ` +
      `instead of to member "${expectedId}".`,
    hint: "Check that the member is running and that its advertised address is correct.",
  });
}

/**
 * Requests a node's status from its advertised address, which may not be resolvable from outside
 * the cluster.
 */
function directRequest(survey: Survey, address: string): Attempt<NodeReport> {
  const request = statusRequest(survey, address);
  return async (signal) => {
    // A custom `fetch` finds its hosts in its own way.
    if (survey.cli.io.fetch === undefined) await untilDnsResponds(address, signal);
    return await request(signal);
  };
}

/** Requests the status of the node at `endpoint`, or has it relay the status of `memberId`. */
function statusRequest(survey: Survey, endpoint: string, memberId?: string): Attempt<NodeReport> {
  const isRelayed = memberId !== undefined;
  const route = isRelayed ? memberStatusPath(memberId) : "/v1/status";
  const path = survey.confirm ? `${route}?confirm=true` : route;
  return async (signal) => {
    try {
      // The cast is safe because every node returns a `NodeStatus` from these routes.
      const status = (await askNode(survey.cli, { endpoint, path, signal })) as NodeStatus;
      const confirmsLeader = status.confirmsLeader === true;
      return { endpoint, id: status.id, status, isRelayed, confirmsLeader };
    } catch (error) {
      // Anything other than a `QuorateError`, such as a malformed address, is the user's mistake
      // rather than a problem with the node.
      if (error instanceof QuorateError) return { endpoint, id: undefined, error, isRelayed };
      throw error;
    }
  };
}

/**
 * Returns the members that are listed in the reports but haven't answered yet. A report only counts
 * if it's from the same cluster, or from the member's own address.
 */
function otherMembersOf(reports: readonly NodeReport[]): readonly Target[] {
  const answered = reports.filter(isAnswered);
  const others = new Map<string, Target>();
  // An empty node can't tell its own cluster from another one, so only use its member list if no
  // node has a leader.
  const hasLeader = answered.some(({ confirmsLeader }) => confirmsLeader);
  const sources = answered.filter(({ status }) => !hasLeader || status.clusterId !== null);
  // Process the nodes that have a leader last, since they're the likeliest to reach the others.
  const rank = ({ confirmsLeader }: NodeReport): number => Number(confirmsLeader);
  for (const source of sources.toSorted((a, b) => rank(a) - rank(b))) {
    const { clusterId, members } = source.status;
    for (const member of members) {
      const hasReport = answered.some(({ endpoint, id, status }) => {
        return id === member.id && (status.clusterId === clusterId || endpoint === member.http);
      });
      if (!hasReport) others.set(`${member.id} ${clusterId}`, { member, source });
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

/**
 * Returns the error from a node's endpoint if something answered there but the status still had to
 * be relayed, for example because the node rejects the token. The operator listed that endpoint, so
 * they expect it to work.
 */
export function endpointFaultOf({ endpointError }: NodeReport): QuorateError | undefined {
  return endpointError?.code === "QUORATE_UNREACHABLE" ? undefined : endpointError;
}

function isAnswered(report: NodeReport): report is Answered {
  return report.status !== undefined;
}

function nameOf({ id, endpoint }: NodeReport): string {
  return id ?? endpoint;
}
