// Recognizes errors which suggest that a node is cut off from the rest of the cluster.

import { codeOf } from "@quorate/contracts";

const codes: ReadonlySet<string | undefined> = new Set([
  "QUORATE_NO_LEADER",
  "QUORATE_PROPOSAL_TIMEOUT",
  "QUORATE_READ_TIMEOUT",
]);

/**
 * Returns true if the client should retry on a new connection. Behind a TCP load balancer, reusing
 * the current one would send every retry to this same node.
 */
export function needsNewConnection(error: unknown): boolean {
  return codes.has(codeOf(error));
}
