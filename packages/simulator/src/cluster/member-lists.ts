// Chooses the list of members and the `bootstrapUntil` that the operator gives to each node.
// Together, these two options decide whether empty nodes may bootstrap a cluster.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { ObservedNode } from "../checkers/checker.ts";
import { isMember, membersIn } from "../checkers/configurations.ts";
import type { Settings } from "../options/options.ts";
import { EPOCH_MS } from "../ports/clock.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import type { Lives } from "./lives.ts";

/** The permission to bootstrap a cluster expires this many ms after the first commit. */
const PERMISSION_MS = 200;
/** The probability that a node restarts with another list. */
const CHANGE_SHARE = 0.3;

type ClusterView = {
  readonly world: World;
  readonly settings: Settings;
  readonly lives: Lives;
  readonly machines: readonly ObservedNode[];
};

export class MemberLists {
  readonly #cluster: ClusterView;
  readonly #random: SeededRandom;

  constructor(cluster: ClusterView, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /** The option `bootstrapUntil` of all nodes. */
  get bootstrapUntil(): string | undefined {
    const isSet = this.#cluster.settings.bootstrapUntil;
    return isSet ? new Date(EPOCH_MS + PERMISSION_MS).toISOString() : undefined;
  }

  /**
   * The clock for `bootstrapUntil`. It stands still until a cluster exists, so the permission
   * expires just after the first election, however long faults delay that election.
   */
  readonly wallClock = (): number => {
    const { world, lives } = this.#cluster;
    return lives.current === undefined ? EPOCH_MS : EPOCH_MS + world.nowMs - lives.bootstrappedMs;
  };

  /** Returns the list for the next start of a machine. */
  nextListOf(machine: ObservedNode & { readonly list: Configuration }): Configuration {
    const { lives, machines, settings, world } = this.#cluster;
    // Initial voters need equal lists.
    if (lives.current === undefined) return machine.list;
    // The check for short lists protects only nodes that stay members. A removed initial voter on
    // an empty disk needs a new list. With its old list, it could bootstrap a cluster with other
    // removed initial voters.
    const isOutsider = !machine.log.hasData && lives.outsiders.has(machine.id);
    const isChanged = settings.changingLists && this.#random.chance(CHANGE_SHARE);
    if (!isOutsider && !isChanged) return machine.list;
    if (isMember(lives.current.configuration, machine.id)) lives.outsiders.delete(machine.id);
    const all = machines.map(({ id }) => id);
    const choices = isChanged ? [all, this.#members()] : [this.#members()];
    // Without a permission to bootstrap, every list is safe.
    const hasExpired = settings.bootstrapUntil && this.wallClock() >= EPOCH_MS + PERMISSION_MS;
    if (isChanged && hasExpired) choices.push(this.#someOf(all));
    const voters = this.#random.pick(choices);
    if (voters.join() !== machine.list.voters.join()) world.reached.listsChanged += 1;
    return { voters, learners: [] };
  }

  /** Returns the members, including those of a change in progress. */
  #members(): readonly NodeId[] {
    const { lives } = this.#cluster;
    const sources = [...(lives.current ? [lives.current] : []), ...lives.holders];
    const ids = sources.flatMap(({ configuration }) => membersIn(configuration));
    return [...new Set(ids)].toSorted();
  }

  #someOf(ids: readonly NodeId[]): readonly NodeId[] {
    const certain = this.#random.pick(ids);
    return ids.filter((id) => id === certain || this.#random.chance(0.5));
  }
}
