// The operations of clients: commands and queries, with their records in the history.

/** A JSON value, as histories carry it. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [name: string]: Json };

/** How an operation goes into the history once its result is known. */
export type Recorded = {
  /** `fail`: the state machine rejected it without effect. `info`: the state machine no longer knows the outcome. */
  readonly type: "ok" | "fail" | "info";
  readonly value?: Json;
};

type Description = {
  /** Name of the operation, for example `write`. */
  readonly f: string;
  /** The object that it is about. */
  readonly key?: string;
  /** Its input. */
  readonly value?: Json;
};

/** Changes the replicated state. */
export type CommandOperation<Result> = Description & {
  readonly command: Uint8Array;
  /** Default: `ok` with the result as value. */
  readonly record?: (result: Result) => Recorded;
  /**
   * The client repeats the command, at any node, until it is answered: the state machine recognises repetitions. All of them
   * must have the same {@link Repeatable.answer}.
   */
  readonly repeatable?: Repeatable<Result>;
};

export type Repeatable<Result> = {
  /** Returns the answer in a result as text; undefined if the state machine has discarded it, as it may after an acknowledgement. */
  readonly answer: (result: Result) => string | undefined;
  /**
   * Returns true if the state machine no longer knows the client: then it must not answer the operation any more, and whether
   * it took effect before is unknown. Record it as `info`. Default: never.
   */
  readonly isExpired?: (result: Result) => boolean;
};

/** Reads the replicated state. */
export type QueryOperation<Query, Answer> = Description & {
  readonly query: Query;
  /** Default: `ok` with the answer as value. */
  readonly record?: (answer: Answer) => Recorded;
};

/** One thing that a client does. */
export type Operation<Query, Answer, Result> =
  | CommandOperation<Result>
  | QueryOperation<Query, Answer>;

/** The inputs for the next operation. A workload must use nothing else, or runs cannot be repeated. */
export type Draw = {
  /** Uniform in [0, 1). */
  readonly random: () => number;
  /** Number of the client, from 0. A client that meets another cluster id gets a new number. */
  readonly client: number;
  /** Number of the operation in this run, from 1: different for each, so good for unique values. */
  readonly operation: number;
};

/** Makes the next operation of a client. */
export type Workload<Query, Answer, Result> = (draw: Draw) => Operation<Query, Answer, Result>;
