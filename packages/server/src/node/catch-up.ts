// Performs an empty read, for routes that respond with the node's status or snapshot instead of a
// query result.

import type { Queried, QueryOptions } from "@quorate/raft";
import { emptyQuery } from "@quorate/state/protocol";
import type { ServiceNode } from "./service-node.ts";

/**
 * Resolves once the node is up to date enough to serve a read with the given options. Failures
 * aren't retried.
 */
export function catchUp(
  raft: Pick<ServiceNode["raft"], "query">,
  options: QueryOptions,
): Promise<Queried<unknown>> {
  return raft.query(emptyQuery, options);
}

/** Like `catchUp`, but waits out an election as a client's other reads do. */
export function catchUpForRead(
  node: Pick<ServiceNode, "runQuery">,
  options: QueryOptions,
): Promise<Queried<unknown>> {
  return node.runQuery(emptyQuery, options);
}
