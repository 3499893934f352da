// Chooses the member list and `bootstrapUntil` value that the operator gives each node. Together,
// these two options determine whether empty nodes can bootstrap a cluster.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { ObservedNode } from "../checkers/checker.ts";
import { isMember, membersIn } from "../checkers/configurations.ts";
import type { Settings } from "../options/options.ts";
import { EPOCH_MS } from "../ports/clock.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import type { Lives } from "./lives.ts";

/** How long after the first commit `bootstrapUntil` expires, in milliseconds. */
const PERMISSION_MS = 200;
/** The probability that a node restarts with a different member list. */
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

  /** The `bootstrapUntil` option, which is the same for every node. */
  get bootstrapUntil(): string | undefined {
    const isSet = this.#cluster.settings.bootstrapUntil;
    return isSet ? new Date(EPOCH_MS + PERMISSION_MS).toISOString() : undefined;
  }

  /**
   * The clock that `bootstrapUntil` is compared against. It's frozen until a cluster exists, so the
   * deadline always passes just after the first election, no matter how long faults delay that
   * election.
   */
  readonly wallClock = (): number => {
    const { world, lives } = this.#cluster;
    return lives.current === undefined ? EPOCH_MS : EPOCH_MS + world.nowMs - lives.bootstrappedMs;
  };

  /** Returns the member list that a host should use the next time it starts. */
  nextListOf(machine: ObservedNode & { readonly list: Configuration }): Configuration {
    const { lives, machines, settings, world } = this.#cluster;
    // Don't change anything before bootstrap, because the initial voters must all have the same
    // list.
    if (lives.current === undefined) return machine.list;
    // The check for too-short member lists only protects nodes that remain members. An initial
    // voter that has been removed and wiped needs a new list, because with the old one it could
    // bootstrap a second cluster together with other removed initial voters.
    const isOutsider = !machine.log.hasData && lives.outsiders.has(machine.id);
    const isChanged = settings.changingLists && this.#random.chance(CHANGE_SHARE);
    if (!isOutsider && !isChanged) return machine.list;
    if (isMember(lives.current.configuration, machine.id)) lives.outsiders.delete(machine.id);
    const all = machines.map(({ id }) => id);
    const choices = isChanged ? [all, this.#members()] : [this.#members()];
    // Once `bootstrapUntil` has passed, any list is safe.
    const hasExpired = settings.bootstrapUntil && this.wallClock() >= EPOCH_MS + PERMISSION_MS;
    if (isChanged && hasExpired) choices.push(this.#someOf(all));
    const voters = this.#random.pick(choices);
    if (voters.join() !== machine.list.voters.join()) world.reached.listsChanged += 1;
    return { voters, learners: [] };
  }

  /** Returns all members, including any involved in a pending membership change. */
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
