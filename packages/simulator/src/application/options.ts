// The options of `simulateApplication`, and the values that a program receives.

import type { Clock, Random } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { StateNode } from "@quorate/node";
import type { NodeLimits } from "@quorate/raft";
import type { CommandFailure, State, StateLimits } from "@quorate/state";
import { checkState } from "@quorate/state/internal";
import { checkOption, invalidOption } from "../options/invalid-option.ts";
import type { SimulationOptions } from "../options/options.ts";
import type { ApplicationFaultChoice } from "./faults.ts";

/** One process of a simulated application. */
export type NodeContext<S extends State, Release extends number = number> = {
  readonly node: StateNode<S>;
  /**
   * The position of this process's state in `releases`. Comparing it narrows the type of `node`.
   */
  readonly release: Release;
  /** The only source of time that the program may use outside of commands and queries. */
  readonly clock: Clock;
  /** The only source of random numbers that the program may use outside of commands and queries. */
  readonly random: Random;
  /** Waits for `ms` milliseconds on the clock of the process. */
  readonly sleep: (ms: number) => Promise<void>;
  /** Aborted when a run with `settle` requires the program to return. */
  readonly signal: AbortSignal;
  /** For checks: false while the process is paused, and after its crash. */
  readonly isRunning: () => boolean;
  /** For checks: the true time since the start of the run, in ms. */
  readonly trueMs: () => number;
  /** Ends the run with a `SimulationFailure`. */
  readonly report: (property: string, message: string) => void;
};

/** The states of an application, oldest first. */
export type Releases = readonly [State, ...State[]];

/** A process that runs any of the releases. */
export type NodeContextOf<R extends Releases> = {
  [At in keyof R]: NodeContext<
    R[At],
    At extends `${infer Release extends number}` ? Release : number
  >;
}[number];

/** The position of the last release. */
export type Latest<R extends Releases> = R extends readonly [State, ...infer Later]
  ? Later["length"]
  : never;

/** How a run ends: the faults stop, all nodes run one release, and the programs return. */
export type Settling<S extends State, Release extends number = number> = {
  /**
   * The release with which the run ends. Nodes with another release restart. Default: the last.
   */
  readonly release?: Release;
  /** How long the programs run without faults until their `signal` is aborted, in ms. Default 0. */
  readonly calmMs?: number;
  /** The time for the programs to return, and again for `check`, in ms. Default 60 000. */
  readonly timeoutMs?: number;
  /** Runs on one node after all programs have returned. The run fails if it throws or rejects. */
  readonly check: (context: NodeContext<S, Release>) => unknown;
};

/** The options that both forms of `simulateApplication` have. */
type CommonOptions = Omit<
  SimulationOptions<never, unknown, unknown>,
  | "stateMachine"
  | "workload"
  | "builds"
  | "clients"
  | "thinkMs"
  | "shrinkRuns"
  | "faults"
  | "witness"
> & {
  /** As in `simulate`, with the additional kinds of `ApplicationFaults`. */
  readonly faults?: ApplicationFaultChoice;
  /**
   * Keeps all wall clocks within this many ms of each other, and removes `clockJump` from the
   * presets of `faults`. By default, the wall clocks differ by minutes and drift.
   */
  readonly wallClockErrorMs?: number;
  /** As in `startNode`. The defaults are those of a machine with unlimited memory. */
  readonly stateLimits?: Partial<StateLimits>;
  /** As in `startNode`. */
  readonly limits?: NodeLimits;
  /** Called with the error that a command threw. Default: the run fails. */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
};

/** The options for an application with one release. */
export type ApplicationOptions<S extends State> = CommonOptions & {
  readonly state: S;
  /** Called at every start of a process. The run fails if it rejects while its node runs. */
  readonly main: (context: NodeContext<S>) => Promise<unknown>;
  readonly settle?: Settling<S>;
};

/** The options for an application with several releases. */
export type ReleasesOptions<
  R extends Releases,
  Final extends number = Latest<R>,
> = CommonOptions & {
  /**
   * The states, oldest first. All nodes start with the first release. The fault `upgrade`
   * restarts a node with another release.
   */
  readonly releases: R;
  /** Called at every start of a process. The run fails if it rejects while its node runs. */
  readonly main: (context: NodeContextOf<R>) => Promise<unknown>;
  readonly settle?: Settling<R[Final], Final>;
};

/** The options of either form, with `releases` always set and without the types of the states. */
export type AnyApplication = CommonOptions & {
  readonly releases: Releases;
  readonly main: (context: NodeContext<State>) => Promise<unknown>;
  readonly settle?: Settling<State>;
};

const { optional } = schema;
const optionsSchema = schema.object({
  main: schema.callback,
  state: optional(schema.anyObject),
  releases: optional(schema.listOf(schema.anyObject)),
  stateLimits: optional(schema.anyObject),
  limits: optional(schema.anyObject),
  onCommandFailed: optional(schema.callback),
  settle: optional(
    schema.object({
      release: optional(schema.wholeNumber({ from: 0 })),
      check: schema.callback,
    }),
  ),
});

/**
 * Validates the options, and converts `state` to `releases`. Throws `QUORATE_OPTIONS_INVALID` or
 * `QUORATE_STATE_INVALID`.
 */
export function checkApplication(options: unknown): AnyApplication {
  const hint = "pass { seed, state, main } or { seed, releases, main }";
  check(optionsSchema, { name: "", value: options, hint });
  // `check` has verified these fields. `expandOptions` validates the others.
  const { state, ...given } = options as Omit<AnyApplication, "releases"> & {
    readonly state?: State;
    readonly releases?: readonly State[];
  };
  if (state !== undefined && given.releases !== undefined) {
    throw invalidOption("state and releases are both given: give only one of them");
  }
  if (Object.is(given.faults, null)) throw invalidOption("faults is null: leave it out");
  const [first = state, ...later] = given.releases ?? [];
  if (first === undefined) throw invalidOption(`the application has no state: ${hint}`);
  if (state !== undefined) checkState(state);
  given.releases?.forEach((release, position) => checkState(release, `releases[${position}]`));
  checkOption("wallClockErrorMs", given.wallClockErrorMs ?? 0, [0, 1e12]);
  checkOption("settle.release", given.settle?.release ?? 0, [0, later.length]);
  checkOption("settle.calmMs", given.settle?.calmMs ?? 0, [0, 1e9]);
  checkOption("settle.timeoutMs", given.settle?.timeoutMs ?? 1, [1, 1e9]);
  return { ...given, releases: [first, ...later] };
}
