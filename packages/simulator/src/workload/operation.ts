// The operations of clients: commands and queries, with their records in the history.

/** A JSON value, as histories carry it. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [name: string]: Json };

/** The entry that ends an operation in the history. */
export type Recorded = {
  /**
   * `fail`: the state machine rejected the operation, without effect. `info`: the state machine no
   * longer has the result.
   */
  readonly type: "ok" | "fail" | "info";
  readonly value?: Json;
};

type Description = {
  /** Name of the operation, for example `write`. */
  readonly f: string;
  /** The object that the operation reads or changes. */
  readonly key?: string;
  /** The input of the operation. */
  readonly value?: Json;
};

/** An operation that changes the replicated state. */
export type CommandOperation<Result> = Description & {
  readonly command: Uint8Array;
  /** Converts the result for the history. Default: `ok`, with the result as the value. */
  readonly record?: (result: Result) => Recorded;
  /**
   * Set it if the state machine recognises duplicates. The client then retries the command, at any
   * node, until it gets a response. All attempts must have the same {@link Retryable.resultText}.
   */
  readonly retryable?: Retryable<Result>;
};

export type Retryable<Result> = {
  /**
   * Returns the result as a string. Returns undefined if the state machine has
   * discarded the result, as it may after an acknowledgement.
   */
  readonly resultText: (result: Result) => string | undefined;
  /**
   * Returns true if the result means that the client's session has expired. The state machine must
   * not respond to the operation afterwards. An earlier attempt may have taken effect, so record
   * the operation as `info`. Default: never.
   */
  readonly isExpired?: (result: Result) => boolean;
};

/** An operation that reads the replicated state. */
export type QueryOperation<Query, QueryResult> = Description & {
  readonly query: Query;
  /** Converts the result for the history. Default: `ok`, with the result as the value. */
  readonly record?: (result: QueryResult) => Recorded;
};

export type Operation<Query, QueryResult, Result> =
  | CommandOperation<Result>
  | QueryOperation<Query, QueryResult>;

/** The inputs of a workload. If a workload uses anything else, its runs cannot be repeated. */
export type WorkloadContext = {
  /** Returns a random number from 0, inclusive, to 1, exclusive. */
  readonly random: () => number;
  /** Number of the client, from 0. A client that meets another cluster id gets a new number. */
  readonly client: number;
  /** The number of the operation in this run, from 1. Use it to create unique values. */
  readonly operation: number;
};

/** Creates the next operation of a client. */
export type Workload<Query, QueryResult, Result> = (
  context: WorkloadContext,
) => Operation<Query, QueryResult, Result>;
