// What the operator writes into the configuration of each node: its list of members, and
// `formUntil`. Together they decide whether empty nodes may form a cluster.

import type { Configuration, NodeId } from "@quorate/contracts";
import { isMember, membersIn } from "../checkers/configurations.ts";
import type { Cluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";
import { EPOCH_MS } from "../ports/clock.ts";
import type { SeededRandom } from "../world/random.ts";

/** The permission to form ends so long after the first commit, in ms. */
const PERMISSION_MS = 200;
/** The probability that a node restarts with another list. */
const CHANGE_SHARE = 0.3;

/** The lists and the permission of one run. */
export class MemberLists {
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;

  constructor(cluster: Cluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /** The option `formUntil` of all nodes. */
  get formUntil(): string | undefined {
    const isSet = this.#cluster.settings.formUntil;
    return isSet ? new Date(EPOCH_MS + PERMISSION_MS).toISOString() : undefined;
  }

  /**
   * The clock for `formUntil`. It stands still until a cluster exists. That has the effect of an
   * operator who chose a time just after the first election, however long faults delay it.
   */
  readonly wallClock = (): number => {
    const { world, lives } = this.#cluster;
    return lives.current === undefined ? EPOCH_MS : EPOCH_MS + world.nowMs - lives.formedMs;
  };

  /** Returns the list for the next start of a machine. */
  nextListOf(machine: Machine): Configuration {
    const { lives, machines, settings, world } = this.#cluster;
    // Founders need equal lists.
    if (lives.current === undefined) return machine.list;
    // The rule about short lists protects only nodes that stay members. A removed founder must not
    // start on an empty disk with its old list: it would form a cluster with other removed
    // founders.
    const isOutsider = !machine.log.hasData && lives.outsiders.has(machine.id);
    const isChanged = settings.changingLists && this.#random.chance(CHANGE_SHARE);
    if (!isOutsider && !isChanged) return machine.list;
    if (isMember(lives.current.configuration, machine.id)) lives.outsiders.delete(machine.id);
    const all = machines.map(({ id }) => id);
    const choices = isChanged ? [all, this.#members()] : [this.#members()];
    // Without a permission to form, every list is safe.
    const hasExpired = settings.formUntil && this.wallClock() >= EPOCH_MS + PERMISSION_MS;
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
