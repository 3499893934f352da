// Defines the messages that a suite exchanges with its child process, and the generic store
// interface that both processes use.

/** Crash test options, shared by the suites for interfaces that promise durability. */
export type KillSetup = {
  /**
   * The URL of a module that exports the `open` function under that function's own name. A child
   * process imports this module, opens the store, and is killed while writing to it.
   *
   * Node.js must be able to import the module without a test runner. Locations are sent to the
   * child process, so they must be compatible with `structuredClone`.
   */
  readonly module?: string | URL;
  /**
   * Explains why the store can't run in a child process. A durable store must set either this or
   * `module`, otherwise the suite fails.
   */
  readonly cannotKill?: string;
  /** The maximum number of kills or injected I/O errors per test. Defaults to 60. */
  readonly maxFaults?: number;
};

/**
 * A generic wrapper around any open, loaded store. `Call` describes an operation that modifies the
 * store.
 */
export type OpenStore<Call> = {
  make(call: Call): Promise<unknown>;
  /**
   * Asserts that the data loaded when the store was opened is exactly the result of applying
   * `calls`.
   */
  assertHolds(calls: readonly Call[]): Promise<void>;
  /**
   * Makes a no-op call. Only defined for stores that must reject all further calls after a failure.
   */
  probe?(): Promise<unknown>;
  close(): Promise<void>;
};

/**
 * The workload for a child process. Calls in the same array run concurrently. `restart` closes and
 * reopens the store, then verifies its contents.
 */
export type Script<Call> = readonly (readonly Call[] | "restart")[];

export type Fault =
  | { readonly type: "none" }
  /** The child kills itself at the given step (1-based). */
  | { readonly type: "kill"; readonly step: number }
  /**
   * The child discards its unflushed writes and kills itself at the given step (1-based), counting
   * only steps that have unflushed writes. If `step` is omitted, it just counts the steps.
   */
  | { readonly type: "powerLoss"; readonly step?: number }
  /** The `node:fs` call with the given number (1-based) fails. */
  | { readonly type: "failure"; readonly operation: number }
  /**
   * The first fsync of each file fails while the script element at `position` is running. The
   * script stops after that element.
   */
  | { readonly type: "failingSyncs"; readonly position: number };

/** A single run of the script against a fresh location. */
export type Trial = { readonly location: unknown; readonly fault: Fault };

export type PortName = "log storage" | "snapshot store" | "archive" | "durable state machine";

/** Tells a child process where to import one of the user's functions from. */
export type SetupExport = { readonly module: string; readonly exportName: string };

export type DecoderJob = SetupExport & { readonly messages: readonly Uint8Array[] };

/**
 * A list of trials for a child to run in order. The child then leaves the stores open and waits to
 * be killed.
 */
export type Job = SetupExport & {
  readonly port: PortName;
  readonly script: Script<unknown>;
  readonly trials: readonly Trial[];
};

/**
 * The state of a trial. The child sends this after every change, so the parent's copy is up to date
 * whenever the child is killed.
 */
export type Progress = {
  /** The trial's index in `Job.trials`. */
  trial: number;
  /** The number of calls that have started. */
  begun: number;
  /** The number of calls up to and including the latest one that resolved. */
  acknowledged: number;
  /** The number of possible crash points the child has passed so far. */
  steps: number;
  /** The number of points so far where the store may have been relying on unflushed writes. */
  unsyncedSteps: number;
  /** The number of `node:fs` calls made so far. */
  operations: number;
  /** A description of the fault, set once it has been injected. */
  fault?: string;
  hasKilledItself?: boolean;
  /**
   * True if the store wrote to a file while fsync failures were enabled, which means that it should
   * have called fsync.
   */
  neededSync?: boolean;
  /** The first error from the store. The trial stops at that point. */
  failure?: Failure;
  isFinished: boolean;
};

export type Failure = {
  /**
   * The error code and reason, in the form `CODE/reason`. Empty if the error doesn't have a code.
   */
  readonly code: string;
  readonly message: string;
  /** True if the store returned incorrect data rather than reporting an error. */
  readonly isWrongData: boolean;
  /** True if `probe` still succeeded after a call had failed. */
  readonly isStillUsable: boolean;
};

/**
 * The file descriptor that the child uses to send `Progress` reports, as newline-delimited JSON.
 */
export const PROGRESS_FD = 4;

/** An environment variable that's only set in child processes. */
export const CHILD_VARIABLE = "CONFORMANCE_CHILD";

/** Flattens a script into a list of calls, dropping the restarts. */
export function callsOf<Call>(script: Script<Call>): readonly Call[] {
  return script.flatMap((element) => (element === "restart" ? [] : element));
}
