// Decides whether a member that didn't report its status is down. A member isn't necessarily down
// just because the CLI can't reach it. The CLI may be outside the cluster's network, or the member
// may be busy with a long SQL statement while its Raft thread keeps running.

import type { Health } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import type { Cli } from "../program/cli.ts";
import { firstToFinish, repeatForBalancer } from "./hedge.ts";
import type { NodeReport } from "./node-reports.ts";
import { openResponse } from "./requests.ts";

export type Liveness = "up" | "down" | "unknown";

export type LeaderReport = Health & { readonly id: string };

/** The parts of `ClusterHealth` that show whether a member is running. */
export type Evidence = {
  readonly reports: readonly NodeReport[];
  /** The status of every node that responded, excluding nodes from other clusters. */
  readonly statuses: readonly NodeStatus[];
  /**
   * Members that don't advertise an HTTP address and didn't report their status. They may still be
   * running.
   */
  readonly unlocated: readonly string[];
  /** The ID of the leader, if a majority has just confirmed it. */
  readonly leaderId: string | undefined;
  /** The confirmed leader's report, or undefined if the leader didn't send one. */
  readonly leader: LeaderReport | undefined;
};

const RELAY_TIMEOUT_MS = 2000;

/** A member that's cut off from a working leader counts as down, since it can't do its job. */
export function livenessOf(evidence: Evidence, id: string | undefined): Liveness {
  const { statuses, unlocated, leaderId, leader } = evidence;
  if (id === undefined) return "unknown";
  if (id === leaderId || statuses.some((status) => status.id === id)) return "up";
  const stateAtLeader = stateOf(leader, id);
  if (stateAtLeader !== undefined) return stateAtLeader === "silent" ? "down" : "up";
  if (leaderId !== undefined) {
    return statuses.some((status) => stateOf(status, id) === "silent") ? "down" : "unknown";
  }
  // Without a leader, the nodes that answered may be the ones that are cut off, so don't rely on
  // them. Only report a member as down if the CLI should normally be able to reach its address.
  return shouldBeReachable(evidence, id) && !unlocated.includes(id) ? "down" : "unknown";
}

/**
 * Returns true if the operator listed the node's address, or if the CLI has reached an address that
 * the operator didn't list. Reaching a listed endpoint doesn't tell us anything about the other
 * addresses, because a firewall may block everything else.
 */
function shouldBeReachable({ reports }: Evidence, id: string): boolean {
  const isListed = reports.some((report) => report.id === id && report.isDiscovered !== true);
  const discovered = reports.filter(({ isDiscovered }) => isDiscovered);
  return isListed || reachesAdvertisedAddresses({ reports: discovered });
}

/**
 * Returns true if a report's error doesn't tell us anything about the node's health. If the CLI
 * can't reach the other nodes' advertised addresses, that even applies to error responses, which
 * may have come from a proxy or an unrelated service.
 */
export function isOutOfReach(
  { id, error }: NodeReport,
  evidence: Pick<Evidence, "reports">,
): boolean {
  if (error === undefined) return false;
  if (error.code === "QUORATE_UNREACHABLE") return true;
  // A report without an ID is about one of the operator's endpoints, not an advertised address.
  return id !== undefined && !reachesAdvertisedAddresses(evidence);
}

/** Returns true if at least one node answered at the address that it advertises. */
export function reachesAdvertisedAddresses({ reports }: Pick<Evidence, "reports">): boolean {
  return reports.some(({ id, endpoint, status }) =>
    status?.members.some((member) => member.id === id && member.http === endpoint),
  );
}

/** Returns the state of the connection to member `id`, as seen by `observer`. */
export function stateOf(
  observer: LeaderReport | undefined,
  id: string | undefined,
): string | undefined {
  return observer?.members.find((member) => member.id === id)?.state;
}

/** Fetches the leader's current report through any node. Returns undefined on failure. */
export async function fetchLeaderReport(
  cli: Cli,
  reports: readonly NodeReport[],
): Promise<LeaderReport | undefined> {
  const { endpoint } = reports.find(({ confirmsLeader }) => confirmsLeader) ?? {};
  if (endpoint === undefined) return undefined;
  const request = { endpoint, path: "/v1/status/leader", timeoutMs: RELAY_TIMEOUT_MS };
  const attempts = repeatForBalancer(cli, async (signal) => {
    const response = await openResponse(cli, { ...request, signal });
    // The cast is safe because this endpoint has just answered as a Quorate node.
    return (await response.json()) as { leader: LeaderReport | null };
  });
  const body = await firstToFinish(attempts).catch(() => undefined);
  return body?.leader ?? undefined;
}
