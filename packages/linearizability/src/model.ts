// The type of a model, which specifies how an object behaves when operations run one at a time. The
// built-in models are in models/.

import type { Action, HistoryKey, Operation } from "./history.ts";
import { canonicalText, isList, type Json } from "./json.ts";

/**
 * The sequential behaviour of an object.
 *
 * All functions must be pure, and `step` must not modify a state. The checker treats two operations
 * with equal `f`, `input` and `completion` as interchangeable.
 */
export type Model<State> = {
  /** The name of the model in counterexamples. */
  readonly name: string;
  /** The state before the first operation. */
  readonly initial: State;
  /**
   * Returns the state after the action takes effect in `state`, or `undefined` if the action's
   * completion is impossible in that state.
   *
   * If the completion is `"unknown"`, every result is acceptable. A `fail` must leave the state
   * unchanged.
   */
  readonly step: (state: State, action: Action) => State | undefined;
  /**
   * Whether the checker may drop an action because it neither changes nor reveals the state, such
   * as a read of unknown outcome. Default: true for every `fail`.
   */
  readonly ignores?: (action: Action) => boolean;
  /** Whether an action never changes the state. This makes the search faster. Default: false. */
  readonly isReadOnly?: (action: Action) => boolean;
  /**
   * Returns the part that an operation belongs to. Each part is checked alone. Default: the key.
   */
  readonly partition?: (operation: Operation) => HistoryKey | undefined;
  /**
   * Returns a value that is equal for two states if and only if they are the same state. Default:
   * the state as JSON, with sorted property names.
   */
  readonly identify?: (state: State) => string | number;
  /** Returns why a call's function or input is invalid, or `undefined` if the call is valid. */
  readonly problemWithCall?: (f: string, input: Json | undefined) => string | undefined;
  /** Returns why the value of an `ok` is invalid, or `undefined` if it is valid. */
  readonly problemWithResult?: (
    f: string,
    input: Json | undefined,
    result: Json | undefined,
  ) => string | undefined;
  /** Describes an action, such as `write 1`. Default: function, input and result as JSON. */
  readonly describeAction?: (action: Action) => string;
  /** Describes a state. Default: the state as JSON. */
  readonly describeState?: (state: State) => string;
  /** Returns facts that shorten the search of one part. A wrong hint causes wrong verdicts. */
  readonly hints?: (operations: readonly Operation[]) => Hints<State>;
};

/** Facts about the operations of one part. Each is optional, and must hold without exception. */
export type Hints<State> = {
  /**
   * Returns the only state in which an action of known outcome can take effect, or `undefined` if
   * there are several. A read that returned 3 requires the state 3.
   */
  readonly requires?: (action: Action) => State | undefined;
  /** Whether an action can change some other state into `state`. */
  readonly mayProduce?: (action: Action, state: State) => boolean;
  /**
   * Whether `action` could depend on `state`, which an operation of unknown outcome has just
   * produced. If no pending action could, the search does not try that operation.
   */
  readonly mayMatter?: (action: Action, state: State) => boolean;
  /**
   * Returns the state after an action that overwrites the state, such as a write. Returns
   * `undefined` if the result depends on the previous state.
   */
  readonly sets?: (action: Action) => State | undefined;
  /**
   * Maps states that no operation of the part can ever distinguish to one representative. The
   * search then tries only one of the orders that lead to these states. Default: the state itself.
   */
  readonly standIn?: (state: State) => State;
  /**
   * Whether `to` equals `from`, or may be reached from it without an action that `sets` a state.
   */
  readonly isReachable?: (from: State, to: State) => boolean;
  /**
   * Yields the subsets of `pending` that lead from one state to another. Use it only if operations
   * of unknown outcome commute and can always take effect, like additions to a counter.
   *
   * A long enumeration should yield `undefined` now and then, so that the search can check its
   * limits.
   */
  readonly bridge?: (
    from: State,
    to: State,
    pending: readonly Operation[],
  ) => Iterable<readonly Operation[] | undefined>;
};

/**
 * Returns a problem if a read is invoked with `[key, null]`. Such a history has many keys, and
 * would get a wrong verdict if it were checked as one object.
 */
export function problemWithReadInput(f: string, input: Json | undefined): string | undefined {
  if (!isList(input) || input.length !== 2 || input[1] !== null) return undefined;
  return (
    `${f} is invoked with ${canonicalText(input)}: ` +
    "if values are [key, value], use the option --independent"
  );
}

/** Returns a problem unless the result repeats the input or is absent. */
export function problemWithEcho(
  f: string,
  input: Json | undefined,
  result: Json | undefined,
): string | undefined {
  if (result === undefined || canonicalText(result) === canonicalText(input)) return undefined;
  return `ok of ${f} carries ${canonicalText(result)}, but ${canonicalText(input)} was invoked`;
}
