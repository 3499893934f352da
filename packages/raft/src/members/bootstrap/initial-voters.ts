// Chooses the initial voters of a cluster whose nodes have random ids. With `voters: 3`, they are
// the three lowest ids among the discovered nodes. Every node announces its *choice*, and the first
// election begins only if all choices are equal. So six new nodes bootstrap one cluster, not two.
//
// A node that has voted keeps its choice. The election may have a winner whose messages are late,
// and an election with other initial voters would then bootstrap a second cluster. If no leader
// appears for 20 s, an initial voter has probably crashed, and the node chooses again.

import type { NodeId, RaftStatus } from "@quorate/core";
import type { DiscoveryProblem, DiscoveryResult } from "../peers/peer-discovery.ts";

/** The nodes found through `peers`, and the number of initial voters to choose among them. */
export type DiscoveredNodes = DiscoveryResult & {
  readonly voters: number;
  readonly usesBroker?: boolean;
};

/** Why the nodes are not ready to choose initial voters. */
export type DiscoveryWaitReason =
  | { readonly type: "discovery"; readonly problem: DiscoveryProblem }
  | { readonly type: "tooFew"; readonly found: number; readonly voters: number }
  | { readonly type: "dnsChanges" }
  | { readonly type: "hasVoted" };

/**
 * DNS responses must stay the same for this long. A stale or partial response may omit exactly the
 * nodes that have the data.
 */
export const STABLE_DNS_MS = 5000;
/** How long an empty node waits for the winner of a first election before it chooses again. */
export const FIRST_ELECTION_MS = 20_000;

/** Returns undefined unless all nodes have replied and there are at least `voters` of them. */
export function chooseInitialVoters({
  ids,
  problem,
  voters,
}: DiscoveredNodes): readonly NodeId[] | undefined {
  return problem === undefined && ids.length >= voters ? ids.slice(0, voters) : undefined;
}

/** Returns why the nodes that have replied must not bootstrap a cluster yet. */
export function waitReasonOfDiscovery(
  discovered: DiscoveredNodes,
): DiscoveryWaitReason | undefined {
  const { ids, voters, isDns, unchangedMs } = discovered;
  if (ids.length < voters) return { type: "tooFew", found: ids.length, voters };
  return isDns && unchangedMs < STABLE_DNS_MS ? { type: "dnsChanges" } : undefined;
}

/** Tracks when an empty store last voted. After a restart, a stored vote counts as new. */
export class LatestVote {
  #term = 0;
  #votedFor: NodeId | undefined;
  #atMs = Number.NEGATIVE_INFINITY;

  follow({ term, votedFor }: RaftStatus, nowMs: number): void {
    if (term === this.#term && votedFor === this.#votedFor) return;
    this.#term = term;
    this.#votedFor = votedFor;
    this.#atMs = nowMs;
  }

  /** True while the node must keep its initial voters. */
  isBinding(nowMs: number): boolean {
    return nowMs - this.#atMs < FIRST_ELECTION_MS;
  }
}
