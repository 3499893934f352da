// The configurations in one log. A server uses the newest configuration, committed or not.
// Truncating the log restores an older configuration. Thesis 4.1.

import { decodeConfiguration, membersOf } from "../data/configuration.ts";
import { assert, required } from "../data/errors.ts";
import type { Entry, NodeId, PlacedConfiguration } from "../data/types.ts";

/** The configurations of one log, oldest first. */
export class ConfigurationHistory {
  #placed: readonly PlacedConfiguration[];

  constructor(first: PlacedConfiguration, entries: readonly Entry[]) {
    this.#placed = [first, ...entries.map(placed)];
  }

  /** The configuration in use. */
  get current(): PlacedConfiguration {
    return required(this.#placed.at(-1), "the configuration of the log");
  }

  /** Returns the configuration in use as of `index`. */
  asOf(index: number): PlacedConfiguration {
    return this.#placed.findLast((each) => each.index <= index) ?? this.current;
  }

  /**
   * Returns all configurations that any server may still use: the newest committed configuration
   * and all later ones.
   */
  since(commitIndex: number): readonly PlacedConfiguration[] {
    const committed = this.asOf(commitIndex);
    return this.#ofCluster.filter(({ index }) => index >= committed.index);
  }

  /** True if a configuration up to `commitIndex` has this member, but the latest does not. */
  hasRemoved(id: NodeId, commitIndex: number): boolean {
    const committed = this.#ofCluster.filter(({ index }) => index <= commitIndex);
    const last = committed.findLastIndex(({ configuration }) =>
      membersOf(configuration).includes(id),
    );
    return last !== -1 && last < committed.length - 1;
  }

  /** Returns the index of the latest configuration with this member; undefined if there is none. */
  lastIndexWith(id: NodeId): number | undefined {
    return this.#ofCluster.findLast(({ configuration }) => membersOf(configuration).includes(id))
      ?.index;
  }

  /** Adds a configuration, which is in use from now on. */
  append(entry: Entry): void {
    this.#placed = [...this.#placed, placed(entry)];
  }

  /** Makes `first` the initial configuration. Later configurations stay only with `keepsTail`. */
  rebase(first: PlacedConfiguration, { keepsTail }: { readonly keepsTail: boolean }): void {
    this.#placed = [
      first,
      ...(keepsTail ? this.#placed.filter(({ index }) => index > first.index) : []),
    ];
  }

  /** Removes the configurations from `index` on. */
  truncateFrom(index: number): void {
    this.#placed = this.#placed.filter((each) => each.index < index);
  }

  /**
   * The configurations that the cluster has had. If the first entry names the initial voters, the
   * initial configuration of this server is not among them. A server that was added later may list
   * itself there, and would then count as a voter, or as a removed initial voter.
   */
  get #ofCluster(): readonly PlacedConfiguration[] {
    return this.#placed[1]?.index === 1 ? this.#placed.slice(1) : this.#placed;
  }
}

function placed(entry: Entry): PlacedConfiguration {
  const configuration = decodeConfiguration(entry);
  assert(
    configuration !== undefined,
    () => `entry ${entry.index} of kind configuration does not contain one`,
  );
  return { index: entry.index, configuration };
}
