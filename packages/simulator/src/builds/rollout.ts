// Records which node runs which build, and whether elections and commits need nodes of two builds.

import type { NodeId } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/node";
import { isElected, type ObservedNode } from "../checkers/checker.ts";
import { isQuorum } from "../checkers/configurations.ts";
import type { ReachedCounters } from "../world/reached.ts";
import type { SeededRandom } from "../world/random.ts";
import type { Build } from "./build.ts";

/** How often a node goes to a later build rather than back to an earlier one. */
const FORWARD_SHARE = 0.65;

/** The builds of a cluster, oldest first. All nodes begin with the oldest. */
export class Rollout {
  readonly #builds: readonly [Build, ...Build[]];
  readonly #counters: ReachedCounters;
  readonly #running = new Map<NodeId, Build>();

  constructor([oldest, ...later]: readonly Build[], counters: ReachedCounters) {
    if (oldest === undefined) throw new RangeError("a cluster without a build");
    this.#builds = [oldest, ...later];
    this.#counters = counters;
  }

  get names(): readonly string[] {
    return this.#builds.map(({ name }) => name);
  }

  /** Returns the build that a node runs, or will run at its next start. */
  buildOf(id: NodeId): Build {
    return this.#running.get(id) ?? this.#builds[0];
  }

  /** Another build that a node may be started with; undefined if there is none. */
  draw(id: NodeId, random: SeededRandom): string | undefined {
    const place = this.#builds.indexOf(this.buildOf(id));
    const later = this.#builds.slice(place + 1);
    // A node may have run any build up to its own.
    const noReturn = this.#builds.findLastIndex(
      ({ goesBack }, at) => at <= place && goesBack === false,
    );
    const earlier = this.#builds.slice(Math.max(0, noReturn), place);
    const goesForward = random.chance(FORWARD_SHARE);
    const wished = goesForward ? later : earlier;
    const possible = wished.length > 0 ? wished : goesForward ? earlier : later;
    return possible.length === 0 ? undefined : random.pick(possible).name;
  }

  /** The node's next start is with this build. */
  assign(id: NodeId, name: string): void {
    const place = this.names.indexOf(name);
    if (place < this.#builds.indexOf(this.buildOf(id))) this.#counters.rollbacks += 1;
    this.#running.set(id, this.#builds[place] ?? this.buildOf(id));
  }

  /** Counts the elections and commits for which too few voters run the build of the leader. */
  readonly onTurn = (node: ObservedNode, status: NodeStatus): void => {
    if (this.#builds.length === 1 || status.role !== "leader") return;
    if (isQuorum(status.configuration, (voter) => this.buildOf(voter) === this.buildOf(node.id)))
      return;
    if (isElected(node, status)) this.#counters.mixedElections += 1;
    if (status.commitIndex > (node.status?.commitIndex ?? 0)) this.#counters.mixedCommits += 1;
  };
}
