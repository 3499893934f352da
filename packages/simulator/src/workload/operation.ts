// Types for the commands and queries that clients send, and for how they're recorded in the
// history.

/** A JSON value that can be recorded in a history. */
export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** How an operation's completion is recorded in the history. */
export type Recorded = {
  /**
   * Use `fail` if the state machine rejected the operation and it had no effect, or `info` if the
   * state machine no longer has the result.
   */
  readonly type: "ok" | "fail" | "info";
  readonly value?: Json;
};

type Description = {
  /** The name of the operation, for example `write`. */
  readonly f: string;
  /** Identifies the object that the operation reads or modifies. */
  readonly key?: string;
  /** The operation's input. */
  readonly value?: Json;
};

/** An operation that modifies the replicated state. */
export type CommandOperation<Result> = Description & {
  readonly command: Uint8Array;
  /**
   * Converts the result into a history entry. By default, the operation is recorded as `ok` with
   * the result as its value.
   */
  readonly record?: (result: Result) => Recorded;
  /**
   * Set this if the state machine deduplicates commands. The client will then retry the command
   * against any node until it gets a response. Every attempt must produce the same
   * {@link Retryable.resultText}.
   */
  readonly retryable?: Retryable<Result>;
};

export type Retryable<Result> = {
  /**
   * Returns the result as a string, or undefined if the state machine has discarded the result,
   * which it may do once the client has acknowledged it.
   */
  readonly resultText: (result: Result) => string | undefined;
  /**
   * Returns true if the result indicates that the client's session has expired. From then on, the
   * state machine must not return a normal result for the operation. An earlier attempt may still
   * have taken effect, so you should record the operation as `info`. By default, sessions never
   * expire.
   */
  readonly isExpired?: (result: Result) => boolean;
};

/** An operation that reads the replicated state. */
export type QueryOperation<Query, QueryResult> = Description & {
  readonly query: Query;
  /**
   * Converts the result into a history entry. By default, the operation is recorded as `ok` with
   * the result as its value.
   */
  readonly record?: (result: QueryResult) => Recorded;
};

export type Operation<Query, QueryResult, Result> =
  CommandOperation<Result> | QueryOperation<Query, QueryResult>;

/**
 * The inputs available to a workload. If the workload depends on anything else, its runs won't be
 * reproducible.
 */
export type WorkloadContext = {
  /** Returns a seeded random number in the range [0, 1). */
  readonly random: () => number;
  /**
   * The client's number, starting from 0. A client gets a new number if it encounters a different
   * cluster ID.
   */
  readonly client: number;
  /**
   * The operation's sequence number within the run, starting from 1. Use it to generate unique
   * values.
   */
  readonly operation: number;
};

/** Generates the next operation for a client to send. */
export type Workload<Query, QueryResult, Result> = (
  context: WorkloadContext,
) => Operation<Query, QueryResult, Result>;
