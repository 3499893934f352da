// A build is a version of the code that nodes can run. The fault `upgrade` moves nodes between
// builds during a run.

import type { Codec, Random, StateMachine } from "@quorate/contracts";
import { RaftNode, type RaftNodeOptions } from "@quorate/raft";
import { invalidOption } from "../options/invalid-option.ts";
import type { ProcessClock } from "../ports/clock.ts";
import type { Process } from "../ports/process.ts";
import type { World } from "../world/world.ts";

/** The simulated process, for the simulator's own builds that run more than a node. */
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
   * Replaces the state machine that the checkers observe. Pass the result to the node.
   *
   * @internal
   */
  readonly watch: <Q, A, R>(machine: StateMachine<Q, A, R>) => StateMachine<Q, A, R>;
  /** @internal */
  readonly report: (property: string, message: string) => void;
};

/** The methods of a running node that the simulator calls. Every build must have them. */
export type SimulatedNode<Query, QueryResult, Result> = Pick<
  RaftNode<Query, QueryResult, Result>,
  "propose" | "query" | "changeMembership" | "transferLeadership" | "currentStatus" | "explain"
>;

/** One version of the code. */
export type Build = {
  /** The name of the build in scripts and failures. */
  readonly name: string;
  /** `RaftNode.start` of this version. */
  readonly start: <Query, QueryResult, Result>(
    options: RaftNodeOptions<Query, QueryResult, Result>,
    host: Host,
  ) => Promise<SimulatedNode<Query, QueryResult, Result>>;
  /**
   * The wire format of this version. The sender's codec encodes a message, and the receiver's codec
   * decodes it. Set it on all builds or on none. Without codecs, messages are passed as objects.
   */
  readonly codec?: Codec;
  /** False if a node that has run this version must not return to an earlier one. Default true. */
  readonly goesBack?: boolean;
};

/** The version that this package depends on. */
export const presentBuild: Build = { name: "present", start: (options) => RaftNode.start(options) };

/** Throws `QUORATE_OPTIONS_INVALID` if the builds cannot run in one cluster. */
export function checkBuilds(builds: readonly Build[]): void {
  if (builds.length === 0) {
    throw invalidOption("builds is empty: give at least one, or leave it out");
  }
  const names = builds.map(({ name }) => name);
  if (new Set(names).size < names.length) {
    throw invalidOption(`builds has a name twice: ${names.join(", ")}`);
  }
  const lacking = builds.filter(({ codec }) => codec === undefined).map(({ name }) => name);
  if (lacking.length === 0 || lacking.length === builds.length) return;
  throw invalidOption(
    `builds has some with a codec and some without (${lacking.join(", ")}): ` +
      "give a codec to all builds or to none",
  );
}
