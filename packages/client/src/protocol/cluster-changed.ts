// The error for a client that reaches a different cluster from the one it's pinned to. It's part of
// the protocol because either the client or the node can detect the mismatch.

import { QuorateError } from "@quorate/contracts";

/** Returns a `QUORATE_CLUSTER_CHANGED` error. `node` is the node's ID or endpoint. */
export function clusterChanged(
  node: string,
  details: { readonly clusterId: string; readonly expectedClusterId: string },
): QuorateError {
  const message =
    `node "${node}" belongs to cluster "${details.clusterId}", but the client expected cluster ` +
    `"${details.expectedClusterId}"`;
  return new QuorateError({ code: "QUORATE_CLUSTER_CHANGED", message, details, outcome: "none" });
}
