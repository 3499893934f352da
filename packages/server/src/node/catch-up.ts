// A read without a query, for routes that respond from the status or the snapshot of the node.

import type { Queried, QueryOptions } from "@quorate/raft";
import { emptyQuery } from "@quorate/state/protocol";
import type { ServiceNode } from "./service-node.ts";

/** Resolves when the node is as recent as a read with these options requires. It does not retry. */
export function catchUp(
  raft: Pick<ServiceNode["raft"], "query">,
  options: QueryOptions,
): Promise<Queried<unknown>> {
  return raft.query(emptyQuery, options);
}
