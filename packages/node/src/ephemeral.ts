// Resolves the option `ephemeral` at the start of a node. It means three things:
//
// - The log and the snapshots are in memory.
// - Commands get `isEphemeral` in their context, so that locks outwait those of a lost cluster.
// - The Raft node gets the option too. `members/ephemeral.ts` of `@quorate/raft` turns it into the
//   permission to bootstrap, and into the rules by which a node stops.

import { QuorateError } from "@quorate/contracts";
import { checkOptionValues, row } from "@quorate/contracts/internal";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { SnapshotTuning } from "@quorate/raft";
import type { State } from "@quorate/state";
import type { StartNodeOptions } from "./options.ts";

type Replaced = "ephemeral" | "storage" | "snapshots" | "bootstrapUntil";
/** `Omit` for each variant of a union. */
type Without<Options, Name extends string> = Options extends unknown ? Omit<Options, Name> : never;

/** The options of `startNode` for a node without a disk. */
export type EphemeralNodeOptions<S extends State> = Without<StartNodeOptions<S>, Replaced> & {
  /**
   * Keeps the log and the state in memory, and always allows bootstrapping a cluster.
   *
   * **A lock can have two holders, and a job can run twice**, because nodes that cannot find
   * each other bootstrap two clusters.
   *
   * After 20 s without a leader, the node stops with `QUORATE_CLUSTER_CHANGED`. End the process
   * when `node.signal` aborts, so that your platform starts an empty node.
   */
  readonly ephemeral: true;
  readonly snapshots?: SnapshotTuning;
  readonly storage?: undefined;
  readonly bootstrapUntil?: undefined;
};

/** The options that contradict `ephemeral`, and the reason. */
const excluded = {
  storage: "an ephemeral node keeps its log in memory",
  "snapshots.store": "an ephemeral node keeps its snapshots in memory",
  bootstrapUntil: "ephemeral nodes may always bootstrap a cluster",
  worker: "an ephemeral node runs Raft in the application's thread",
};

/** Throws `QUORATE_OPTIONS_INVALID` for an option that contradicts `ephemeral`. */
export function checkEphemeral(options: object): void {
  if (!isEphemeral(options)) return;
  for (const [option, cause] of Object.entries(excluded)) {
    const value = option.split(".").reduce<unknown>((group, key) => Object(group)[key], options);
    if (value === undefined || value === false) continue;
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `${option} and ephemeral exclude each other: ${cause}`,
      hint: `remove ephemeral if the data must survive; otherwise remove ${option}`,
      details: { option },
    });
  }
}

export function isEphemeral<S extends State>(options: object): options is EphemeralNodeOptions<S> {
  // The options are not checked yet, so they may not even be an object.
  const { ephemeral }: { readonly ephemeral?: unknown } = Object(options);
  return ephemeral === true;
}

/**
 * Returns the options of an ordinary node. Throws `QUORATE_OPTIONS_INVALID` for an option that
 * contradicts `ephemeral`.
 */
export function resolveEphemeral<S extends State>(
  options: EphemeralNodeOptions<S>,
): StartNodeOptions<S> {
  checkEphemeral(options);
  checkOptionValues({ snapshots: row.group({}) }, options);
  // Spreading the options would lose their inherited properties.
  const snapshots = Object.setPrototypeOf(
    { store: memorySnapshotStore() },
    options.snapshots ?? {},
  );
  const host = { ...options.host, fixedContext: { isEphemeral: true } };
  return Object.setPrototypeOf({ storage: memoryLogStorage(), snapshots, host }, options);
}
