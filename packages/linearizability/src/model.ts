// Defines the `Model` type, which specifies how an object behaves when operations run one at a
// time. The built-in models are in models/.

import type { Action, HistoryKey, Operation } from "./history.ts";
import { canonicalText, isList, type Json } from "./json.ts";

/**
 * The sequential specification of an object.
 *
 * Every function must be pure, and `step` must not mutate the state. The checker treats operations
 * as interchangeable if they have the same `f`, `input` and `completion`.
 */
export type Model<State> = {
  /** The name to show for this model in counterexamples. */
  readonly name: string;
  /** The state before the first operation. */
  readonly initial: State;
  /**
   * Applies an action to `state` and returns the new state, or `undefined` if the action couldn't
   * have completed the way it did in that state.
   *
   * If the completion is `"unknown"`, any result is acceptable. A `fail` must leave the state
   * unchanged.
   */
  readonly step: (state: State, action: Action) => State | undefined;
  /**
   * Returns true if the checker can drop an action because it neither changes nor reveals the
   * state, such as a read with an unknown outcome. By default, every `fail` is ignored.
   */
  readonly ignores?: (action: Action) => boolean;
  /**
   * Returns true if an action never changes the state, which speeds up the search. By default, no
   * action is treated as read-only.
   */
  readonly isReadOnly?: (action: Action) => boolean;
  /**
   * Returns the part of the history that an operation belongs to. Each part is checked
   * independently. By default, operations are partitioned by key.
   */
  readonly partition?: (operation: Operation) => HistoryKey | undefined;
  /**
   * Returns an identifier for a state. Two states must have the same identifier if and only if
   * they're equal. Defaults to the state as JSON, with property names sorted.
   */
  readonly identify?: (state: State) => string | number;
  /**
   * Validates a call's function name and input. Returns an error message, or `undefined` if the
   * call is valid.
   */
  readonly problemWithCall?: (f: string, input: Json | undefined) => string | undefined;
  /**
   * Validates the value of an `ok` event. Returns an error message, or `undefined` if the value is
   * valid.
   */
  readonly problemWithResult?: (
    f: string,
    input: Json | undefined,
    result: Json | undefined,
  ) => string | undefined;
  /**
   * Formats an action for display, for example `write 1`. By default, shows the function name, with
   * the input and result as JSON.
   */
  readonly describeAction?: (action: Action) => string;
  /** Formats a state for display. Defaults to the state as JSON. */
  readonly describeState?: (state: State) => string;
  /**
   * Returns hints that speed up the search for one part of the history. An incorrect hint can cause
   * an incorrect verdict.
   */
  readonly hints?: (operations: readonly Operation[]) => Hints<State>;
};

/**
 * Facts about one part's operations that let the checker prune its search. Every hint is optional,
 * but any that you provide must always be correct.
 */
export type Hints<State> = {
  /**
   * Returns the only state in which an action with a known outcome can take effect, or `undefined`
   * if there's more than one. For example, a read that returned 3 requires the state to be 3.
   */
  readonly requires?: (action: Action) => State | undefined;
  /** Returns true if the action could turn some other state into `state`. */
  readonly mayProduce?: (action: Action, state: State) => boolean;
  /**
   * Returns true if `action` could depend on `state`, which has just been produced by an operation
   * with an unknown outcome. The search skips that operation if no pending action could depend on
   * it.
   */
  readonly mayMatter?: (action: Action, state: State) => boolean;
  /**
   * Returns the new state if the action overwrites the state unconditionally, as a write does.
   * Returns `undefined` if the new state depends on the previous one.
   */
  readonly sets?: (action: Action) => State | undefined;
  /**
   * Maps states that the part's operations can never tell apart to a single representative, so that
   * the search only explores one of the orders leading to them. By default, each state represents
   * itself.
   */
  readonly standIn?: (state: State) => State;
  /**
   * Returns true if `to` equals `from`, or might be reachable from it without an action that
   * overwrites the state (see `sets`).
   */
  readonly isReachable?: (from: State, to: State) => boolean;
  /**
   * Yields each subset of `pending` that takes the state from `from` to `to`. Only provide this
   * hint if operations with unknown outcomes commute and can always take effect, like additions to
   * a counter.
   *
   * A long enumeration should periodically yield `undefined`, so that the search can check its
   * limits.
   */
  readonly bridge?: (
    from: State,
    to: State,
    pending: readonly Operation[],
  ) => Iterable<readonly Operation[] | undefined>;
};

/**
 * Returns an error message if a read is invoked with `[key, null]`. That input means the history
 * covers multiple keys, so checking it as a single object would give the wrong verdict.
 */
export function problemWithReadInput(f: string, input: Json | undefined): string | undefined {
  if (!isList(input) || input.length !== 2 || input[1] !== null) return undefined;
  return (
    `${f} was invoked with ${canonicalText(input)}; if the values are [key, value] pairs, use ` +
    "the `--independent` option"
  );
}

/** Returns an error message if the result is present but doesn't match the input. */
export function problemWithEcho(
  f: string,
  input: Json | undefined,
  result: Json | undefined,
): string | undefined {
  if (result === undefined || canonicalText(result) === canonicalText(input)) return undefined;
  return (
    `${f} completed with ${canonicalText(result)}, but was ` +
    `invoked with ${canonicalText(input)}`
  );
}
