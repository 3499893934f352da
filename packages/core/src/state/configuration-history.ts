// Tracks the configurations in a server's log. A server always uses the latest one, whether or not
// it's committed, so truncating the log can revert it to an earlier configuration (thesis 4.1).

import { decodeConfiguration, membersOf } from "../data/configuration.ts";
import { assert, required } from "../data/errors.ts";
import type { Entry, NodeId, PlacedConfiguration } from "../data/types.ts";

/** The configurations in a log, oldest first. */
export class ConfigurationHistory {
  #placed: readonly PlacedConfiguration[];

  constructor(first: PlacedConfiguration, entries: readonly Entry[]) {
    this.#placed = [first, ...entries.map(placed)];
  }

  /** The latest configuration, which is the one in effect. */
  get current(): PlacedConfiguration {
    return required(this.#placed.at(-1), "the current configuration");
  }

  /** Returns the configuration that was in effect at `index`. */
  asOf(index: number): PlacedConfiguration {
    return this.#placed.findLast((each) => each.index <= index) ?? this.current;
  }

  /**
   * Returns every configuration that a server could still be using: the latest committed one and
   * all those after it.
   */
  since(commitIndex: number): readonly PlacedConfiguration[] {
    const committed = this.asOf(commitIndex);
    return this.#ofCluster.filter(({ index }) => index >= committed.index);
  }

  /**
   * Returns true if `id` was a member of an earlier committed configuration, but isn't in the
   * latest committed one.
   */
  hasRemoved(id: NodeId, commitIndex: number): boolean {
    const committed = this.#ofCluster.filter(({ index }) => index <= commitIndex);
    const last = committed.findLastIndex(({ configuration }) =>
      membersOf(configuration).includes(id),
    );
    return last !== -1 && last < committed.length - 1;
  }

  /**
   * Returns the index of the latest configuration that includes `id`, or undefined if none does.
   */
  lastIndexWith(id: NodeId): number | undefined {
    return this.#ofCluster.findLast(({ configuration }) => membersOf(configuration).includes(id))
      ?.index;
  }

  /** Adds a configuration, which takes effect immediately. */
  append(entry: Entry): void {
    this.#placed = [...this.#placed, placed(entry)];
  }

  /** Makes `first` the oldest configuration. Later ones are discarded unless `keepsTail` is set. */
  rebase(first: PlacedConfiguration, { keepsTail }: { readonly keepsTail: boolean }): void {
    this.#placed = [
      first,
      ...(keepsTail ? this.#placed.filter(({ index }) => index > first.index) : []),
    ];
  }

  /** Removes all configurations from `index` onwards. */
  truncateFrom(index: number): void {
    this.#placed = this.#placed.filter((each) => each.index < index);
  }

  /**
   * The configurations that the cluster has actually used. If the first log entry records the
   * initial voters, this excludes the server's locally supplied initial configuration. A server
   * that joined later may have listed itself there, and would otherwise be mistaken for a voter or
   * for an initial voter that was removed.
   */
  get #ofCluster(): readonly PlacedConfiguration[] {
    return this.#placed[1]?.index === 1 ? this.#placed.slice(1) : this.#placed;
  }
}

function placed(entry: Entry): PlacedConfiguration {
  const configuration = decodeConfiguration(entry);
  assert(
    configuration !== undefined,
    () => `configuration entry ${entry.index} doesn't contain a valid configuration`,
  );
  return { index: entry.index, configuration };
}
