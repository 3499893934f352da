// Handles the one case where a linearizable read doesn't need a heartbeat round: a follower asked
// the leader for a read index after the read arrived, both were in the same term, and the two of
// them form a majority.

import type { NodeId } from "@quorate/contracts";
import type { ReadIndexRequest, ReadIndexResponse } from "@quorate/core";
import type { ObservedNode } from "./checker.ts";
import { isCurrent, isQuorum } from "./configurations.ts";

type Sent = ReadIndexRequest & { readonly atMs: number };

/** Tracks the ReadIndex requests that nodes send during a run. */
export class ReadRequests {
  /** Each node's latest request, followed by any retransmissions. */
  readonly #latest = new Map<NodeId, readonly Sent[]>();
  /** For each node, any read that arrived at or before this time has been confirmed. */
  readonly #confirmedMs = new Map<NodeId, number>();

  onRequest({ id, incarnation }: ObservedNode, request: ReadIndexRequest, atMs: number): void {
    const earlier = this.#copiesOf(id, request.requestId);
    this.#latest.set(id, [...earlier, { ...request, incarnation, atMs }]);
  }

  onResponse(leader: ObservedNode, { to, term, requestId, index }: ReadIndexResponse): void {
    // The leader could be responding to any copy of the request, so conservatively use the time of
    // the first one.
    const request = this.#copiesOf(to, requestId).find((copy) => copy.term === term);
    if (request === undefined || index === undefined) return;
    const isMajority = [leader.configuration, leader.configurationBefore].some(
      (configuration) =>
        isCurrent(configuration, to, request.incarnation) &&
        isQuorum(configuration, (voter) => voter === leader.id || voter === to),
    );
    if (isMajority) this.#confirmedMs.set(to, request.atMs);
  }

  /**
   * Returns true if a ReadIndex request has confirmed a read that reached this node at `arrivedMs`.
   */
  confirms({ id }: ObservedNode, arrivedMs: number): boolean {
    return arrivedMs <= (this.#confirmedMs.get(id) ?? -Infinity);
  }

  #copiesOf(id: NodeId, requestId: number): readonly Sent[] {
    return (this.#latest.get(id) ?? []).filter((copy) => copy.requestId === requestId);
  }
}
