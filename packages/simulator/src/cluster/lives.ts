// Tracks which cluster id is the current one. A run can lose its cluster and bootstrap another, and
// each of these clusters is called a life.
//
// A life begins with a first election or with a restore. It ends when its majority is lost or the
// operator abandons it. Nodes with the data of an ended life may still run beside the current life.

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
  /** True if the cluster has lost so many disks that it may never have a quorum again. */
  isLost: boolean;
};

/** Also checks that no other cluster id commits entries beside the current one. */
export class Lives {
  /** Undefined until a first entry is committed, and after all disks were emptied. */
  current: Life | undefined;
  /** The virtual time of the first commit after the operator allowed bootstrapping, in ms. */
  bootstrappedMs = 0;
  /** The nodes that have been outside the cluster since the operator last wrote their list. */
  readonly outsiders: Set<NodeId> = new Set();
  readonly #world: World;
  readonly #nodes: readonly ObservedNode[];
  readonly #report: Report;
  /**
   * The ids of the ended lives, each with the last index that it may still commit. The index is
   * Infinity in the cases where the guides state that two clusters can accept writes.
   */
  readonly #ended = new Map<string, number>();
  /** The ids of all lives so far. Namesakes are not among them. */
  readonly #begun = new Set<string>();

  constructor(world: World, nodes: readonly ObservedNode[], report: Report) {
    this.#world = world;
    this.#nodes = nodes;
    this.#report = report;
  }

  /** The nodes that have data of the current life. */
  get holders(): readonly ObservedNode[] {
    const clusterId = this.current?.clusterId;
    return this.#nodes.filter(({ log }) => log.hasData && log.clusterId === clusterId);
  }

  /** True if the node has data of a namesake or of an ended life. */
  isForeign({ log }: ObservedNode): boolean {
    if (!log.hasData) return false;
    if (this.#ended.has(log.clusterId)) return true;
    // If there is no healthy cluster, the node may be about to commit the first entry of the next.
    return this.current?.isLost === false && log.clusterId !== this.current.clusterId;
  }

  /** Ends a life without stopping its nodes, so they may continue to commit entries. */
  abandon(clusterId: string): void {
    this.#ended.set(clusterId, Number.POSITIVE_INFINITY);
    if (clusterId === this.current?.clusterId) this.current = undefined;
  }

  /** Makes a new cluster the current life. */
  begin(clusterId: string, configuration: Configuration, configurationIndex: number): void {
    if (this.#ended.has(clusterId)) {
      this.#report("new cluster id", `a new cluster has the id ${clusterId} of an earlier one`);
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
      const finding = `${id} committed a new entry of cluster ${clusterId}, which has a successor`;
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
      const finding = `${successor} bootstrapped a cluster beside ${clusterId}, which has a majority`;
      this.#report("one cluster at a time", finding);
    }
    // Acknowledgements from the lost disks may still be in flight, and commit existing entries.
    const lastIndex = Math.max(0, ...this.holders.map(({ log }) => log.lastIndex));
    this.#ended.set(clusterId, lastIndex);
  }
}
