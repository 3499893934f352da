// The one case in which a linearizable read needs no response to a heartbeat. A follower has asked
// its leader after the read arrived, both were in the same term, and these two are a majority.

import type { NodeId } from "@quorate/contracts";
import type { ReadIndexRequest, ReadIndexResponse } from "@quorate/core";
import type { ObservedNode } from "./checker.ts";
import { isCurrent, isQuorum } from "./configurations.ts";

type Sent = ReadIndexRequest & { readonly atMs: number };

/** The requests for a read index that the nodes of one run have sent. */
export class ReadRequests {
  /** The latest request of each node, followed by its repetitions. */
  readonly #latest = new Map<NodeId, readonly Sent[]>();
  /** The reads that have arrived at a node up to this time are confirmed. */
  readonly #confirmedMs = new Map<NodeId, number>();

  onRequest({ id, incarnation }: ObservedNode, request: ReadIndexRequest, atMs: number): void {
    const earlier = this.#copiesOf(id, request.requestId);
    this.#latest.set(id, [...earlier, { ...request, incarnation, atMs }]);
  }

  onResponse(leader: ObservedNode, { to, term, requestId, index }: ReadIndexResponse): void {
    // The leader may have responded to any copy, so only the time of the first is certain.
    const request = this.#copiesOf(to, requestId).find((copy) => copy.term === term);
    if (request === undefined || index === undefined) return;
    const isMajority = [leader.configuration, leader.configurationBefore].some(
      (configuration) =>
        isCurrent(configuration, to, request.incarnation) &&
        isQuorum(configuration, (voter) => voter === leader.id || voter === to),
    );
    if (isMajority) this.#confirmedMs.set(to, request.atMs);
  }

  /** Returns true if a request has confirmed a read that arrived at this node at `arrivedMs`. */
  confirms({ id }: ObservedNode, arrivedMs: number): boolean {
    return arrivedMs <= (this.#confirmedMs.get(id) ?? -Infinity);
  }

  #copiesOf(id: NodeId, requestId: number): readonly Sent[] {
    return (this.#latest.get(id) ?? []).filter((copy) => copy.requestId === requestId);
  }
}
