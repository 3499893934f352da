// The data that a suite exchanges with its child process, and the view of a durable port that both
// processes share.

/** The options of a suite whose port promises durability. */
export type KillSetup = {
  /**
   * The URL of a module that exports the function `open` of this setup, under the function's own
   * name. A child process imports the module, opens the store, and is killed while it writes.
   *
   * Node must be able to import the module without a test runner. Locations are copied to the
   * child as by `structuredClone`.
   */
  readonly module?: string | URL;
  /**
   * The reason why the store cannot run in a child process. A durable store with neither `module`
   * nor this reason fails the suite.
   */
  readonly cannotKill?: string;
  /** The most kills, and the most failed file operations, of one test. Default 60. */
  readonly maxFaults?: number;
};

/** A store of any durable port, opened and loaded. `Call` is a call that changes its data. */
export type OpenStore<Call> = {
  make(call: Call): Promise<unknown>;
  /** Fails unless the store was opened with exactly the data that these calls leave. */
  assertHolds(calls: readonly Call[]): Promise<void>;
  /** A call without effect. Present if the store must reject all calls after a failure. */
  probe?(): Promise<unknown>;
  close(): Promise<void>;
};

/**
 * The work of a child. The calls of one array are in flight together. `restart` closes the store,
 * opens it again, and checks its data.
 */
export type Script<Call> = readonly (readonly Call[] | "restart")[];

export type Fault =
  | { readonly type: "none" }
  /** The process kills itself at this step, counted from 1. */
  | { readonly type: "kill"; readonly step: number }
  /**
   * At this unsynced step, counted from 1, the process undoes its unsynced writes and kills itself.
   * Without `step`, it only counts those steps.
   */
  | { readonly type: "powerLoss"; readonly step?: number }
  /** This call of `node:fs` fails, counted from 1. */
  | { readonly type: "failure"; readonly operation: number }
  /** During this element of the script, the first sync of each file fails. The script then ends. */
  | { readonly type: "failingSyncs"; readonly position: number };

/** One run of the script, on a new location. */
export type Trial = { readonly location: unknown; readonly fault: Fault };

export type PortName = "log storage" | "snapshot store" | "archive" | "durable state machine";

/** A function of the user's setup, as a child finds it. */
export type SetupExport = { readonly module: string; readonly exportName: string };

export type DecoderJob = SetupExport & { readonly messages: readonly Uint8Array[] };

/** A child runs the trials one after the other. It closes no store, and waits to be killed. */
export type Job = SetupExport & {
  readonly port: PortName;
  readonly script: Script<unknown>;
  readonly trials: readonly Trial[];
};

/** The state of a trial. The child reports it after each change, so a kill loses no report. */
export type Progress = {
  /** The position of the trial in its job. */
  trial: number;
  /** The number of calls that have begun. */
  begun: number;
  /** The number of calls up to the latest call that has resolved. */
  acknowledged: number;
  /** The number of moments so far at which the process could kill itself. */
  steps: number;
  /** The number of moments so far at which the store may have relied on unsynced writes. */
  unsyncedSteps: number;
  /** The number of calls of `node:fs` so far. */
  operations: number;
  /** Describes the fault, once it has happened. */
  fault?: string;
  hasKilledItself?: boolean;
  /** True if the store wrote to a file, and so needed a sync, while the syncs were failing. */
  neededSync?: boolean;
  /** The first rejection, which ends the trial. */
  failure?: Failure;
  isFinished: boolean;
};

export type Failure = {
  /** The code with its reason, as in `CODE/reason`. Empty if the error has no code. */
  readonly code: string;
  readonly message: string;
  /** True if the store returned wrong data instead of an error. */
  readonly isWrongData: boolean;
  /** True if a call has failed, and `probe` then resolved. */
  readonly isStillUsable: boolean;
};

/** The file descriptor on which a child writes each `Progress` as a line of JSON. */
export const PROGRESS_FD = 4;

/** Is set in the environment of a child. */
export const CHILD_VARIABLE = "CONFORMANCE_CHILD";

/** Returns the calls of a script, in order. */
export function callsOf<Call>(script: Script<Call>): readonly Call[] {
  return script.flatMap((element) => (element === "restart" ? [] : element));
}
