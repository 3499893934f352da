// Defines the options for `simulateApplication` and the context that's passed to the application.

import type { Clock, Random } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { StateNode } from "@quorate/node";
import type { NodeLimits } from "@quorate/raft";
import type { CommandFailure, State, StateLimits } from "@quorate/state";
import { checkState } from "@quorate/state/internal";
import { checkOption, optionError } from "../options/invalid-option.ts";
import type { SimulationOptions } from "../options/options.ts";
import type { ApplicationFaultChoice } from "./faults.ts";

/** The context for one process of a simulated application. */
export type NodeContext<S extends State, Release extends number = number> = {
  readonly node: StateNode<S>;
  /**
   * The index in `releases` of the state that this process runs. Checking it narrows the type of
   * `node`.
   */
  readonly release: Release;
  /**
   * Outside commands and queries, the application must use this clock as its only source of time.
   */
  readonly clock: Clock;
  /**
   * Outside commands and queries, the application must use this as its only source of randomness.
   */
  readonly random: Random;
  /** Waits for `ms` milliseconds, as measured by this process's clock. */
  readonly sleep: (ms: number) => Promise<void>;
  /** Aborted when it's time for `main` to return. This only happens in runs that use `settle`. */
  readonly signal: AbortSignal;
  /** Returns false if the process is paused or has crashed. Intended for use in checks. */
  readonly isRunning: () => boolean;
  /** Returns the true time since the run started, in milliseconds. Intended for use in checks. */
  readonly trueMs: () => number;
  /** Fails the run with a `SimulationFailure`. */
  readonly report: (property: string, message: string) => void;
};

/** The state definition for each release of an application, oldest first. */
export type Releases = readonly [State, ...State[]];

/** The context for a process that could be running any of the releases. */
export type NodeContextOf<R extends Releases> = {
  [At in keyof R]: NodeContext<
    R[At],
    At extends `${infer Release extends number}` ? Release : number
  >;
}[number];

/** The index of the latest release. */
export type Latest<R extends Releases> = R extends readonly [State, ...infer Later]
  ? Later["length"]
  : never;

/**
 * Configures the end of a run, when faults stop, every node moves to the same release, and `main`
 * is asked to return.
 */
export type Settling<S extends State, Release extends number = number> = {
  /**
   * The release to finish on. Nodes running any other release are restarted. Defaults to the latest
   * release.
   */
  readonly release?: Release;
  /**
   * How long to let the application run without faults before aborting its `signal`, in
   * milliseconds. Defaults to 0.
   */
  readonly calmMs?: number;
  /**
   * How long to wait for `main` to return, and then again for `check`, in milliseconds. Defaults to
   * 60,000.
   */
  readonly timeoutMs?: number;
  /**
   * Runs on one node after `main` has returned on all of them. The run fails if this throws or
   * rejects.
   */
  readonly check: (context: NodeContext<S, Release>) => unknown;
};

/** Options shared by both overloads of `simulateApplication`. */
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
  | "revertsLeader"
> & {
  /** The same as in `simulate`, but also accepts the kinds listed in `ApplicationFaults`. */
  readonly faults?: ApplicationFaultChoice;
  /**
   * Keeps all wall clocks within this many milliseconds of each other, and removes `clockJump` from
   * the `faults` presets. By default, wall clocks drift and can be minutes apart.
   */
  readonly wallClockErrorMs?: number;
  /** The same as in `startNode`. The defaults assume that the host has unlimited memory. */
  readonly stateLimits?: Partial<StateLimits>;
  /** The same as the `limits` option of `startNode`. */
  readonly limits?: NodeLimits;
  /** Called when a command throws. By default, the run fails. */
  readonly onCommandFailed?: (failure: CommandFailure) => void;
};

/** Options for an application with a single release. */
export type ApplicationOptions<S extends State> = CommonOptions & {
  readonly state: S;
  /**
   * Called every time a process starts. The run fails if this rejects while the node is still
   * running.
   */
  readonly main: (context: NodeContext<S>) => Promise<unknown>;
  readonly settle?: Settling<S>;
};

/** Options for an application with several releases. */
export type ReleasesOptions<
  R extends Releases,
  Final extends number = Latest<R>,
> = CommonOptions & {
  /**
   * The state definition for each release, oldest first. Every node starts on the first release,
   * and the `upgrade` fault restarts a node on a different one.
   */
  readonly releases: R;
  /**
   * Called every time a process starts. The run fails if this rejects while the node is still
   * running.
   */
  readonly main: (context: NodeContextOf<R>) => Promise<unknown>;
  readonly settle?: Settling<R[Final], Final>;
};

/**
 * The normalized options from either overload, with `releases` always set and the state types
 * erased.
 */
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
 * Validates the options and converts `state` to `releases`. Throws `QUORATE_OPTIONS_INVALID` or
 * `QUORATE_STATE_INVALID` if validation fails.
 */
export function checkApplication(options: unknown): AnyApplication {
  const hint = "pass `{ seed, state, main }` or `{ seed, releases, main }`";
  check(optionsSchema, { name: "", value: options, hint });
  // The cast is safe because `check` has validated these fields. `expandOptions` validates the
  // rest.
  const { state, ...given } = options as Omit<AnyApplication, "releases"> & {
    readonly state?: State;
    readonly releases?: readonly State[];
  };
  if (state !== undefined && given.releases !== undefined) {
    throw optionError("`state` and `releases` can't be used together; pass only one of them");
  }
  if (Object.is(given.faults, null)) throw optionError("`faults` can't be null; omit it instead");
  if (given.stall !== false && given.stall?.of === "apply") {
    throw optionError('`stall.of` can\'t be "apply", because tables apply entries synchronously');
  }
  const [first = state, ...later] = given.releases ?? [];
  if (first === undefined) {
    throw optionError(`either \`state\` or a non-empty \`releases\` is required; ${hint}`);
  }
  if (state !== undefined) checkState(state);
  given.releases?.forEach((release, position) => checkState(release, `releases[${position}]`));
  checkOption("wallClockErrorMs", given.wallClockErrorMs ?? 0, [0, 1e12]);
  checkOption("settle.release", given.settle?.release ?? 0, [0, later.length]);
  checkOption("settle.calmMs", given.settle?.calmMs ?? 0, [0, 1e9]);
  checkOption("settle.timeoutMs", given.settle?.timeoutMs ?? 1, [1, 1e9]);
  return { ...given, releases: [first, ...later] };
}
