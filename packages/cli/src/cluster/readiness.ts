// Finds out whether members pass `/readyz`, so that `members wait` agrees with the readiness checks
// of load balancers and orchestrators.

import { isQuorateError } from "@quorate/contracts";
import { joinClauses } from "@quorate/contracts/internal";
import type { ListedMember } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { foreignClusterOf } from "./cluster-identity.ts";
import { collectReports, type NodeReport } from "./node-reports.ts";
import { openResponse } from "./requests.ts";

const PROBE_TIMEOUT_MS = 2000;
const NO_ANSWER = "its status doesn't include its readiness, so use the CLI from its own release";

/** Whether a node that rejects writes counts as not ready, as in `/readyz?writes=…`. */
export type Writes = "required" | "optional";

/** Describes each of the members that isn't ready, along with its reasons. */
export async function readinessObstacles(
  cli: Cli,
  members: readonly ListedMember[],
  writes: Writes,
): Promise<readonly string[]> {
  const own = await ownReports(cli);
  const describe = async (member: ListedMember): Promise<readonly string[]> => {
    const report = own.find(({ id }) => id === member.id);
    const reasons = await reasonsOf(cli, member, { report, writes });
    return describeReasons(member.id, reasons);
  };
  const obstacles = await Promise.all(members.map(describe));
  return obstacles.flat();
}

/** Describes each of the members whose status says why it isn't ready. */
export async function reportedObstacles(
  cli: Cli,
  members: readonly ListedMember[],
): Promise<readonly string[]> {
  if (members.length === 0) return [];
  const own = await ownReports(cli);
  return members.flatMap(({ id }) =>
    describeReasons(id, own.find((report) => report.id === id)?.status?.notReadyReasons ?? []),
  );
}

async function ownReports(cli: Cli): Promise<readonly NodeReport[]> {
  const reports = await collectReports(cli, cli.endpoints(), { confirm: true });
  // A node from another cluster can have the same ID as a member.
  return reports.filter((report) => foreignClusterOf(report, cli.clusterId) === undefined);
}

function describeReasons(id: string, reasons: readonly string[]): readonly string[] {
  if (reasons.length === 0) return [];
  return [`node "${id}" isn't ready: ${joinClauses(reasons)}`];
}

async function reasonsOf(
  cli: Cli,
  { id, http }: ListedMember,
  { report, writes }: { readonly report: NodeReport | undefined; readonly writes: Writes },
): Promise<readonly string[]> {
  if (report?.status === undefined) {
    // A member that doesn't advertise an HTTP address may not serve `/readyz` at all.
    return http === null ? [] : ["it didn't report its status, so it may be busy or starting"];
  }
  const { notReadyReasons = [NO_ANSWER], diagnosis, confirmsLeader } = report.status;
  if (writes === "required" || notReadyReasons.length === 0) return notReadyReasons;
  // The list doesn't say which reasons only concern writes, so we have to use other signs.
  if (diagnosis !== undefined) return [diagnosis];
  if (confirmsLeader !== true) return ["it can't confirm that it has caught up with the leader"];
  return report.isRelayed === true ? [] : await probe(cli, { endpoint: report.endpoint, id });
}

/** Requests `/readyz?writes=optional` from the address at which node `id` has just answered. */
async function probe(
  cli: Cli,
  { endpoint, id }: { endpoint: string; id: string },
): Promise<readonly string[]> {
  try {
    const request = { endpoint, path: "/readyz?writes=optional", timeoutMs: PROBE_TIMEOUT_MS };
    const response = await openResponse(cli, request);
    await response.body?.cancel();
    return [];
  } catch (error) {
    if (!isQuorateError(error)) throw error;
    // Only count failures that can end, such as a timeout or a 503 without a body. If a proxy
    // doesn't expose the route, waiting wouldn't help.
    if (error.code !== "QUORATE_NOT_READY") return error.retryable ? [error.message] : [];
    // A load balancer may have picked another node.
    const { node, reasons } = error.details;
    if (typeof node === "string" && node !== id) return [];
    return Array.isArray(reasons) ? reasons.map(String) : [error.message];
  }
}
