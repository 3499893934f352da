// The error for a caller that reaches another cluster than its own. Both clients and nodes detect
// this.

import { QuorateError } from "@quorate/contracts";

/** Returns `QUORATE_CLUSTER_CHANGED`. `node` is the id or the endpoint of the node. */
export function clusterChanged(
  node: string,
  details: { readonly clusterId: string; readonly expectedClusterId: string },
): QuorateError {
  const message =
    `${node} belongs to the cluster ${details.clusterId}, ` +
    `but the caller began with the cluster ${details.expectedClusterId}`;
  return new QuorateError({ code: "QUORATE_CLUSTER_CHANGED", message, details, outcome: "none" });
}
