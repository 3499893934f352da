// A build is a version of the code that a node can run. The `upgrade` fault moves nodes from one
// build to another during a run.

import type { Codec, Random, StateMachine } from "@quorate/contracts";
import { RaftNode, type RaftNodeOptions } from "@quorate/raft";
import { optionError } from "../options/invalid-option.ts";
import type { ProcessClock } from "../ports/clock.ts";
import type { Process } from "../ports/process.ts";
import type { World } from "../world/world.ts";

/**
 * Exposes the simulated process to the simulator's internal builds, which run more than just a
 * node.
 */
export type Host = {
  /** @internal */
  readonly world: World;
  /** @internal */
  readonly process: Process;
  /** @internal */
  readonly clock: ProcessClock;
  /** @internal */
  readonly random: Random;
  /**
   * Tells the checkers to observe a different state machine. Pass the returned wrapper to the node.
   *
   * @internal
   */
  readonly watch: <Q, A, R>(machine: StateMachine<Q, A, R>) => StateMachine<Q, A, R>;
  /** @internal */
  readonly report: (property: string, message: string) => void;
};

/** The node methods that the simulator calls. Every build must implement them. */
export type SimulatedNode<Query, QueryResult, Result> = Pick<
  RaftNode<Query, QueryResult, Result>,
  | "propose"
  | "query"
  | "ready"
  | "changeMembership"
  | "transferLeadership"
  | "currentStatus"
  | "explain"
  | "close"
>;

/** A version of the code that nodes can run. */
export type Build = {
  /** Identifies the build in fault scripts and failure reports. */
  readonly name: string;
  /** This version's `RaftNode.start`. */
  readonly start: <Query, QueryResult, Result>(
    options: RaftNodeOptions<Query, QueryResult, Result>,
    host: Host,
  ) => Promise<SimulatedNode<Query, QueryResult, Result>>;
  /**
   * This version's wire format. Each message is encoded with the sender's codec and decoded with
   * the receiver's. Set this on every build or on none of them. Without codecs, messages are passed
   * as objects.
   */
  readonly codec?: Codec;
  /**
   * Set to false if a node can't be rolled back to an earlier build once it has run this one.
   * Defaults to true.
   */
  readonly goesBack?: boolean;
};

/** The version of the library that this package depends on. */
export const presentBuild: Build = { name: "present", start: (options) => RaftNode.start(options) };

/** Throws `QUORATE_OPTIONS_INVALID` if the builds can't be used together in one cluster. */
export function checkBuilds(builds: readonly Build[]): void {
  if (builds.length === 0) {
    throw optionError("`builds` is empty; pass at least one build, or omit the option");
  }
  const names = builds.map(({ name }) => name);
  if (new Set(names).size < names.length) {
    throw optionError(`\`builds\` contains duplicate names: ${names.join(", ")}`);
  }
  const lacking = builds.filter(({ codec }) => codec === undefined).map(({ name }) => name);
  if (lacking.length === 0 || lacking.length === builds.length) return;
  throw optionError(
    `\`builds\` mixes builds with and without a codec (missing from ${lacking.join(", ")}); ` +
      "set `codec` on every build or on none",
  );
}
