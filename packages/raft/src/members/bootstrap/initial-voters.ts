// Chooses the initial voters for a cluster whose nodes have random IDs. With `voters: 3`, they're
// the three discovered nodes with the lowest IDs. Every node announces its *choice*, and the first
// election only starts once all the choices match, so six new nodes bootstrap one cluster rather
// than two.
//
// Once a node has voted, it sticks to its choice. The election may have a winner whose messages are
// delayed, and another election with different initial voters would then bootstrap a second
// cluster. If no leader appears within 20 s, an initial voter has probably crashed, so the node
// chooses again.

import type { NodeId, RaftStatus } from "@quorate/core";
import type { DiscoveryProblem, DiscoveryResult } from "../peers/peer-discovery.ts";

/** The nodes discovered through `peers`, and how many of them to choose as initial voters. */
export type DiscoveredNodes = DiscoveryResult & {
  readonly voters: number;
  readonly usesBroker?: boolean;
};

/** The reason the nodes aren't ready to choose initial voters. */
export type DiscoveryWaitReason =
  | { readonly type: "discovery"; readonly problem: DiscoveryProblem }
  | { readonly type: "tooFew"; readonly found: number; readonly voters: number }
  | { readonly type: "dnsChanges" }
  | { readonly type: "hasVoted" };

/**
 * How long DNS results must be stable before bootstrapping. A stale or partial response could be
 * missing precisely the nodes that have data.
 */
export const STABLE_DNS_MS = 5000;
/**
 * How long an empty node waits for the first election to produce a leader before choosing its
 * initial voters again.
 */
export const FIRST_ELECTION_MS = 20_000;

/**
 * Chooses the initial voters. Returns undefined unless every node has replied and there are at
 * least `voters` of them.
 */
export function chooseInitialVoters({
  ids,
  problem,
  voters,
}: DiscoveredNodes): readonly NodeId[] | undefined {
  return problem === undefined && ids.length >= voters ? ids.slice(0, voters) : undefined;
}

/** Returns the reason, if any, that the nodes that have replied mustn't bootstrap a cluster yet. */
export function waitReasonOfDiscovery(
  discovered: DiscoveredNodes,
): DiscoveryWaitReason | undefined {
  const { ids, voters, isDns, unchangedMs } = discovered;
  if (ids.length < voters) return { type: "tooFew", found: ids.length, voters };
  return isDns && unchangedMs < STABLE_DNS_MS ? { type: "dnsChanges" } : undefined;
}

/**
 * Tracks when an empty store last voted. After a restart, a persisted vote is treated as if it had
 * just been cast.
 */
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

  /**
   * Returns true while the vote is recent enough that the node mustn't change its initial voters.
   */
  isBinding(nowMs: number): boolean {
    return nowMs - this.#atMs < FIRST_ELECTION_MS;
  }
}
