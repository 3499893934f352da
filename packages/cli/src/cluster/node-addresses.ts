// Describes how the CLI reached each node: at its own address, or through another node.

import type { ClusterHealth } from "./health.ts";
import type { NodeReport } from "./node-reports.ts";

/** The hint to show when the CLI doesn't know a member's HTTP address. */
export const ADDRESS_HINT =
  "Add the node's HTTP address to `--endpoints` or QUORATE_ENDPOINTS. To let the CLI discover " +
  "it, start the node with `advertise: { http }`, or use `{ peer, http }` as its entry in " +
  "`members`.";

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

/** Returns a line that names the nodes whose status was relayed, or an empty list if none was. */
export function relayLinesOf({ reports }: ClusterHealth): readonly string[] {
  const relayed = reports.filter(isRelayedDespiteAddress);
  if (relayed.length === 0) return [];
  const ids = relayed.map(({ id }) => id).join(", ");
  return [`${ids}: status relayed by another node (advertised address not reachable from here)`];
}

/** Ignores nodes that don't advertise an address, since we don't expect to reach them directly. */
function isRelayedDespiteAddress(report: NodeReport): boolean {
  return report.isRelayed === true && advertisedAddressOf(report) !== undefined;
}

function advertisedAddressOf({ id, status }: NodeReport): string | undefined {
  return status?.members.find((member) => member.id === id)?.http ?? undefined;
}
