// Resolves the option `ephemeral` at the start of a node. It means three things:
//
// - The log and the snapshots are in memory.
// - Commands get `isEphemeral` in their context, so that locks outwait those of a lost cluster.
// - The Raft node gets the option too. `members/ephemeral.ts` of `@quorate/raft` turns it into the
//   permission to bootstrap, and into the rules by which a node stops.

import { check, schema } from "@quorate/contracts/adapter-kit";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { SnapshotTuning } from "@quorate/raft";
import { tuningFields } from "@quorate/raft/internal";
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

const { is, object, optional } = schema;

const absent = (reason: string): schema.Schema =>
  is(`absent with the option ephemeral, because ${reason}`, (value) => value === undefined);

const ephemeralOptions = object({
  worker: is(
    "absent with the option ephemeral, which runs Raft in the application's thread",
    (value) => value === undefined || value === false,
  ),
  storage: absent("the log is in memory"),
  snapshots: optional(object({ store: absent("snapshots are in memory"), ...tuningFields })),
  bootstrapUntil: absent("bootstrapping is always allowed"),
  raft: optional(
    object({
      checkQuorum: is(
        "true with the option ephemeral, because a leader without a majority must step down",
        (value) => value !== false,
      ),
    }),
  ),
});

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
  const hint = "correct this option, or remove the option ephemeral";
  check(ephemeralOptions, { name: "", value: options, hint });
  // Spreading the options would lose their inherited properties.
  const snapshots = Object.setPrototypeOf(
    { store: memorySnapshotStore() },
    options.snapshots ?? {},
  );
  const host = { ...options.host, fixedContext: { isEphemeral: true } };
  return Object.setPrototypeOf({ storage: memoryLogStorage(), snapshots, host }, options);
}
