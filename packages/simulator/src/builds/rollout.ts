// Tracks which build each node is running, and counts the elections and commits that required nodes
// on different builds to cooperate.

import type { NodeId } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import { isElected, type ObservedNode } from "../checkers/checker.ts";
import { isQuorum } from "../checkers/configurations.ts";
import type { SeededRandom } from "../world/random.ts";
import type { ReachedCounters } from "../world/reached.ts";
import type { Build } from "./build.ts";

/** The probability that a node is upgraded rather than rolled back. */
const FORWARD_SHARE = 0.65;

/** Holds a cluster's builds, oldest first. Every node starts on the oldest one. */
export class Rollout {
  readonly #builds: readonly [Build, ...Build[]];
  readonly #counters: ReachedCounters;
  readonly #running = new Map<NodeId, Build>();

  constructor([oldest, ...later]: readonly Build[], counters: ReachedCounters) {
    if (oldest === undefined) throw new RangeError("a cluster needs at least one build");
    this.#builds = [oldest, ...later];
    this.#counters = counters;
  }

  get names(): readonly string[] {
    return this.#builds.map(({ name }) => name);
  }

  /** Returns the build that a node is running, or will run the next time it starts. */
  buildOf(id: NodeId): Build {
    return this.#running.get(id) ?? this.#builds[0];
  }

  /** Picks a different build for a node, or returns undefined if there's none it can move to. */
  draw(id: NodeId, random: SeededRandom): string | undefined {
    const place = this.#builds.indexOf(this.buildOf(id));
    const later = this.#builds.slice(place + 1);
    // The node could have run any build up to its current one, so any of those builds can rule out
    // a rollback.
    const noReturn = this.#builds.findLastIndex(
      ({ goesBack }, at) => at <= place && goesBack === false,
    );
    const earlier = this.#builds.slice(Math.max(0, noReturn), place);
    const [preferred, fallback] = random.chance(FORWARD_SHARE)
      ? [later, earlier]
      : [earlier, later];
    const possible = preferred.length > 0 ? preferred : fallback;
    return possible.length === 0 ? undefined : random.pick(possible).name;
  }

  /** Sets the build that a node will run the next time it starts. */
  assign(id: NodeId, name: string): void {
    const place = this.names.indexOf(name);
    if (place < this.#builds.indexOf(this.buildOf(id))) this.#counters.rollbacks += 1;
    this.#running.set(id, this.#builds[place] ?? this.buildOf(id));
  }

  /**
   * Counts elections and commits where the nodes on the leader's build don't form a quorum by
   * themselves.
   */
  readonly onTurn = (node: ObservedNode, status: NodeStatus): void => {
    if (this.#builds.length === 1 || status.role !== "leader") return;
    const hasLeadersBuild = (voter: NodeId) => this.buildOf(voter) === this.buildOf(node.id);
    if (isQuorum(status.configuration, hasLeadersBuild)) return;
    if (isElected(node, status)) this.#counters.mixedElections += 1;
    if (status.commitIndex > (node.status?.commitIndex ?? 0)) this.#counters.mixedCommits += 1;
  };
}
