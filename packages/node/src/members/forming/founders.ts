// Chooses the founders of a cluster whose nodes have random ids: the lowest `voters` ids among the
// instances that `peers` names. Every instance announces its choice, and the first election begins
// only if all choices are the same. So six new instances form one cluster, and not two.
//
// A founder that has voted keeps its choice. The election may have been won without its knowledge,
// and a second one with other founders would form a second cluster. If no leader appears for 20 s,
// a founder has probably crashed. The node then counts as a new instance.

import type { NodeId, RaftStatus } from "@quorate/core";
import type { DiscoveryResult, Gap } from "../peers/peer-discovery.ts";

/** The knowledge of an empty node about the instances that `peers` names. */
export type Instances = DiscoveryResult & { readonly voters: number };

/** Why the instances are not ready to choose founders. */
export type InstancesObstacle =
  | { readonly type: "gap"; readonly gap: Gap }
  | { readonly type: "tooFew"; readonly found: number; readonly voters: number }
  | { readonly type: "dnsChanges" }
  | { readonly type: "hasVoted" };

/** DNS answers can be stale or partial, and then omit the instances that have the data. */
export const STABLE_DNS_MS = 5000;
/** How long an interrupted first start may still be completed by its own founders. */
export const FIRST_START_MS = 20_000;

/** Returns undefined unless all instances have answered, and they are enough. */
export function chooseFounders({ ids, gap, voters }: Instances): readonly NodeId[] | undefined {
  return gap === undefined && ids.length >= voters ? ids.slice(0, voters) : undefined;
}

/** Returns why the instances that have answered must not form a cluster yet. */
export function obstacleOfInstances(instances: Instances): InstancesObstacle | undefined {
  const { ids, voters, isDns, unchangedMs } = instances;
  if (ids.length < voters) return { type: "tooFew", found: ids.length, voters };
  return isDns && unchangedMs < STABLE_DNS_MS ? { type: "dnsChanges" } : undefined;
}

/** The time of an empty store's latest vote. After a restart, it is the time of the start. */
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

  /** True while the node must keep its founders. */
  isBinding(nowMs: number): boolean {
    return nowMs - this.#atMs < FIRST_START_MS;
  }
}
