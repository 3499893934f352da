// Tracks the current cluster ID. A run can lose its cluster and bootstrap a new one, and each of
// these successive clusters is called a *life*.
//
// A life begins with a first election or a restore, and ends when it loses its majority or the
// operator abandons it. Nodes that hold data from a previous life may keep running alongside the
// current one.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";
import type { ObservedNode } from "../checkers/checker.ts";
import { configurationOf, isMember } from "../checkers/configurations.ts";
import type { Report } from "../checkers/inspector.ts";
import type { World } from "../world/world.ts";

type Life = {
  readonly clusterId: string;
  /** The latest committed configuration. */
  configuration: Configuration;
  configurationIndex: number;
  /** True if the cluster has lost so many disks that it may never regain a quorum. */
  isLost: boolean;
};

/** Tracks the current life, and checks that no other cluster commits entries at the same time. */
export class Lives {
  /** Undefined until the first entry is committed, and again after all the disks are wiped. */
  current: Life | undefined;
  /**
   * The virtual time of the first commit after the operator allowed bootstrapping, in milliseconds.
   */
  bootstrappedMs = 0;
  /**
   * Nodes that have been outside the cluster at some point since the operator last updated their
   * member list.
   */
  readonly outsiders: Set<NodeId> = new Set();
  readonly #world: World;
  readonly #nodes: readonly ObservedNode[];
  readonly #report: Report;
  /**
   * Maps the cluster ID of each ended life to the last index it's still allowed to commit. The
   * index is Infinity in the cases where the guides warn that two clusters can accept writes.
   */
  readonly #ended = new Map<string, number>();
  /**
   * The cluster IDs of every life so far. This excludes namesakes, which are unrelated clusters
   * with the same name.
   */
  readonly #begun = new Set<string>();

  constructor(world: World, nodes: readonly ObservedNode[], report: Report) {
    this.#world = world;
    this.#nodes = nodes;
    this.#report = report;
  }

  /** The nodes that hold data from the current life. */
  get holders(): readonly ObservedNode[] {
    const clusterId = this.current?.clusterId;
    return this.#nodes.filter(({ log }) => log.hasData && log.clusterId === clusterId);
  }

  /**
   * Returns true if the node holds data from an ended life, or from an unrelated cluster with the
   * same name.
   */
  isForeign({ log }: ObservedNode): boolean {
    if (!log.hasData) return false;
    if (this.#ended.has(log.clusterId)) return true;
    // If there's no healthy cluster, the node could be about to commit the next cluster's first
    // entry, so don't treat it as foreign.
    return this.current?.isLost === false && log.clusterId !== this.current.clusterId;
  }

  /**
   * Ends a life without stopping its nodes, which are therefore allowed to keep committing entries.
   */
  abandon(clusterId: string): void {
    this.#ended.set(clusterId, Number.POSITIVE_INFINITY);
    if (clusterId === this.current?.clusterId) this.current = undefined;
  }

  /** Starts a new life, making the given cluster the current one. */
  begin(clusterId: string, configuration: Configuration, configurationIndex: number): void {
    if (this.#ended.has(clusterId)) {
      this.#report(
        "new cluster id",
        `a new cluster has ID "${clusterId}", which an earlier cluster already used`,
      );
    }
    this.#begun.add(clusterId);
    this.current = { clusterId, configuration, configurationIndex, isLost: false };
    this.#noteOutsiders(configuration);
  }

  readonly onStart = (node: ObservedNode): void => {
    const isOfEarlierLife = this.isForeign(node) && this.#begun.has(node.clusterId);
    if (isOfEarlierLife) this.#world.reached.storesOfEarlierLives += 1;
  };

  readonly onCommit = ({ id, clusterId }: ObservedNode, entry: Entry): void => {
    const { current } = this;
    if (entry.index > (this.#ended.get(clusterId) ?? Number.POSITIVE_INFINITY)) {
      const finding =
        `node "${id}" committed a new entry in cluster "${clusterId}", which has already been ` +
        "replaced";
      this.#report("one cluster at a time", finding);
    }
    if (entry.kind !== "configuration" || this.#ended.has(clusterId)) return;
    if (clusterId !== current?.clusterId) {
      this.#onBootstrapped(id, clusterId, entry);
      return;
    }
    if (entry.index <= current.configurationIndex) return;
    current.configuration = configurationOf(entry);
    current.configurationIndex = entry.index;
    this.#noteOutsiders(current.configuration);
  };

  #noteOutsiders(configuration: Configuration): void {
    for (const { id } of this.#nodes) {
      if (!isMember(configuration, id)) this.outsiders.add(id);
    }
  }

  #onBootstrapped(leader: NodeId, clusterId: string, entry: Entry): void {
    const previous = this.current;
    const initialVoters = configurationOf(entry);
    if (previous === undefined) {
      this.bootstrappedMs = this.#world.nowMs;
    } else {
      this.#world.reached.clustersBootstrappedAgain += 1;
      this.#end(previous, leader);
    }
    this.begin(clusterId, initialVoters, entry.index);
  }

  #end({ clusterId, isLost }: Life, successor: NodeId): void {
    if (!isLost) {
      const finding =
        `node "${successor}" bootstrapped a new cluster while cluster "${clusterId}" still had ` +
        "a majority";
      this.#report("one cluster at a time", finding);
    }
    // Let the old cluster commit the entries it already has, because acknowledgements from the lost
    // disks may still be in flight.
    const lastIndex = Math.max(0, ...this.holders.map(({ log }) => log.lastIndex));
    this.#ended.set(clusterId, lastIndex);
  }
}
