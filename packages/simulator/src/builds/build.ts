// A version of the code that nodes can run. Clusters are updated from one version to another during a run.

import type { Codec, Random } from "@quorate/contracts";
import { RaftNode, type RaftNodeOptions, type StreamingStateMachine } from "@quorate/node";
import { invalidOption } from "../options/invalid-option.ts";
import type { ProcessClock } from "../ports/clock.ts";
import type { Process } from "../ports/process.ts";
import type { World } from "../world/world.ts";

/** The simulated process, for builds that run more than a node. */
export type Host = {
  readonly world: World;
  readonly process: Process;
  readonly clock: ProcessClock;
  readonly random: Random;
  /** Replaces the state machine that the checkers observe. Pass the result to `withSnapshots`. */
  readonly watch: <Q, A, R>(
    machine: StreamingStateMachine<Q, A, R>,
  ) => StreamingStateMachine<Q, A, R>;
  readonly report: (property: string, message: string) => void;
};

/** The part of a running node that a simulation uses, for all versions. */
export type SimulatedNode<Query, Answer, Result> = Pick<
  RaftNode<Query, Answer, Result>,
  "propose" | "query" | "changeMembership" | "transferLeadership" | "currentStatus" | "explain"
>;

/** One version of the code. */
export type Build = {
  /** How scripts and failures call it. */
  readonly name: string;
  /** `RaftNode.start` of this version. */
  readonly start: <Query, Answer, Result>(
    options: RaftNodeOptions<Query, Answer, Result>,
    host: Host,
  ) => Promise<SimulatedNode<Query, Answer, Result>>;
  /**
   * How this version writes and reads messages: each is written by its sender's codec and read by its receiver's. Give one
   * to every build, or to none: then messages are handed over as they are.
   */
  readonly codec?: Codec;
  /** Whether a node that has run this version may be started with an earlier one again. Default true. */
  readonly goesBack?: boolean;
};

/** The version that this package depends on. */
export const presentBuild: Build = { name: "present", start: (options) => RaftNode.start(options) };

/** Throws `QUORATE_OPTIONS_INVALID` if these cannot be the builds of one cluster. */
export function checkBuilds(builds: readonly Build[]): void {
  if (builds.length === 0)
    throw invalidOption("builds is empty: give at least one, or leave it out");
  const names = builds.map(({ name }) => name);
  if (new Set(names).size < names.length)
    throw invalidOption(`builds has a name twice: ${names.join(", ")}`);
  const mute = builds.filter(({ codec }) => codec === undefined).map(({ name }) => name);
  if (mute.length === 0 || mute.length === builds.length) return;
  throw invalidOption(
    `builds has some with a codec and some without (${mute.join(", ")}): give one to all or to none`,
  );
}
