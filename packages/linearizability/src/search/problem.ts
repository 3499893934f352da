// Prepares one part of a history for the search, which works only with small integers. Operations
// are numbered in the order of their returns, and states in the order of their discovery. The
// model's hints become functions of these numbers.

import { type Action, actionText, type Operation } from "../history.ts";
import { canonicalText, type Json } from "../json.ts";
import type { Hints, Model } from "../model.ts";
import { itemAt } from "./cells.ts";

/** Means "none" where the number of a state or an operation is expected. */
export const none = -1;

/** A position after every event of a history. */
const forever = 0x3fffffff;

/** How many earlier equal operations `chainEqual` examines for each operation. */
const chainReach = 8;

/** Estimated bytes to store one state without its identity, and to store the result of one step. */
const stateBytes = 100;
const stepBytes = 40;

/**
 * An operation in a search. `until` is set if shrinking has made the operation optional, and is the
 * position at which it originally returned. It cannot take effect after a writing operation of
 * known outcome that was called after that position.
 */
export type Searched = Operation & { readonly until?: number };

/** The facts about an operation that the search uses. */
type Prepared = {
  readonly given: Searched;
  readonly called: number;
  /** The position of the return, or `forever` if the outcome is unknown. */
  readonly returned: number;
  /** The operation's `until` (see `Searched`), or `forever` if it has none. */
  readonly until: number;
  /** An equal operation that must take effect first, or `none`. See `chainEqual`. */
  before: number;
  /** The only state in which the operation can take effect, or `none` if there may be several. */
  readonly required: number;
  readonly isReadOnly: boolean;
  /**
   * The state after the operation, or `none` if it cannot take effect. Equal operations share this
   * function.
   */
  readonly step: (state: number) => number;
};

/** Returns the numbers of the operations that relate to a state in some way, ascending. */
type Selection = (state: number) => readonly number[];

/**
 * The input of a search. The first `knownCount` operations have a known outcome, and are ordered by
 * their returns. The others may take effect at any time after their calls, or never.
 */
export type Problem = {
  readonly operations: readonly Prepared[];
  readonly knownCount: number;
  /** The numbers of all operations, in the order of their calls. */
  readonly byCall: readonly number[];
  readonly initial: number;
  /** The operations that may produce a state. Undefined if the model has no `mayProduce` hint. */
  readonly producersOf: Selection | undefined;
  /** The operations that may observe a state. Undefined if the model has no `mayMatter` hint. */
  readonly witnessesOf: Selection | undefined;
  /** The operations that set a state from which the given state can be reached. */
  readonly settersFor: Selection;
  /** Whether operations that set no state may lead from one state to another. */
  readonly isReachable: (from: number, to: number) => boolean;
  /** See `Hints.bridge`; `undefined` if operations of unknown outcome are tried one by one. */
  readonly bridge:
    | ((from: number, to: number, pending: number[]) => Iterable<number[] | undefined>)
    | undefined;
  /** Memory of the states and the steps between them, in bytes; an estimate. */
  readonly sizeBytes: () => number;
};

/**
 * Which hints of the model a search uses. Most hints end a hopeless search early. So the search for
 * the longest partial order uses "only-unseen": it only skips operations of unknown outcome that no
 * other operation observes.
 */
export type HintUse = "all" | "only-unseen";

/** Prepares the operations of one part. They must not include any that the model ignores. */
export function buildProblem<State>(
  model: Model<State>,
  part: readonly Searched[],
  use: HintUse = "all",
): Problem {
  const all: Hints<State> = model.hints?.(part) ?? {};
  const hints: Hints<State> = use === "all" ? all : {};
  const { numberOf, stateOf, stepOf, sizeBytes } = internStates(model, hints);
  const initial = numberOf(model.initial);
  const sorted = part.toSorted(
    (one, other) => returnOf(one) - returnOf(other) || one.called - other.called,
  );
  const operations = sorted.map((given): Prepared => {
    const required = given.returned === undefined ? undefined : hints.requires?.(given);
    return {
      given,
      called: given.called,
      returned: returnOf(given),
      until: given.until ?? forever,
      before: none,
      required: required === undefined ? none : numberOf(required),
      isReadOnly: model.isReadOnly?.(given) ?? false,
      step: stepOf(given),
    };
  });
  const indexes = [...sorted.keys()];
  const byCall = indexes.toSorted(
    (one, other) => itemAt(sorted, one).called - itemAt(sorted, other).called,
  );
  chainEqual(operations, byCall);

  const select = (relates: (action: Action, state: State) => boolean): Selection =>
    memoized((number) => {
      const state = stateOf(number);
      return indexes.filter((index) => relates(itemAt(sorted, index), state));
    });
  const numbers = new Map<Operation, number>(
    sorted.map((operation, number) => [operation, number]),
  );
  function* bridge(from: number, to: number, pending: readonly number[]) {
    const candidates = pending.map((number) => itemAt(sorted, number));
    for (const way of hints.bridge?.(stateOf(from), stateOf(to), candidates) ?? []) {
      yield way?.flatMap((operation) => numbers.get(operation) ?? []);
    }
  }
  return {
    operations,
    knownCount: part.filter((each) => each.returned !== undefined).length,
    byCall,
    initial,
    producersOf: hints.mayProduce && select(hints.mayProduce),
    witnessesOf: all.mayMatter && select(all.mayMatter),
    settersFor: select((action, state) => {
      const set = hints.sets?.(action);
      return set !== undefined && (hints.isReachable?.(set, state) ?? true);
    }),
    isReachable: (from, to) => hints.isReachable?.(stateOf(from), stateOf(to)) ?? true,
    bridge: hints.bridge && bridge,
    sizeBytes,
  };
}

function returnOf(operation: Operation): number {
  return operation.returned ?? forever;
}

/**
 * Numbers the states from 0. Indistinguishable states share a number. The result of a step is
 * cached for each state, and shared by equal actions.
 */
function internStates<State>(model: Model<State>, { standIn = (state) => state }: Hints<State>) {
  const states: { readonly state: State }[] = [];
  const numbers = new Map<string | number, number>();
  const steps = new Map<string, Prepared["step"]>();
  let bytes = 0;
  const stateOf = (number: number): State => itemAt(states, number).state;
  const numberOf = (given: State): number => {
    const state = standIn(given);
    // The cast holds because a model without `identify` must have JSON states.
    const identity = model.identify?.(state) ?? canonicalText(state as Json);
    return remembered(numbers, identity, () => {
      bytes += stateBytes + 2 * String(identity).length;
      states.push({ state });
      return states.length - 1;
    });
  };
  const stepOf = (action: Action): Prepared["step"] =>
    remembered(steps, actionText(action), () =>
      memoized((from) => {
        bytes += stepBytes;
        const after = model.step(stateOf(from), action);
        return after === undefined ? none : numberOf(after);
      }),
    );
  return { numberOf, stateOf, stepOf, sizeBytes: () => bytes };
}

/**
 * Fixes the order of equal operations, so that the search never tries their permutations.
 *
 * Suppose A and B are equal, and A was called and returned no later than B. In any valid order, the
 * two can be exchanged so that A goes first. So B waits for A. No operation waits for an operation
 * with an `until`, because that operation may have become impossible.
 */
function chainEqual(operations: readonly Prepared[], byCall: readonly number[]): void {
  for (const equals of Map.groupBy(byCall, (number) => itemAt(operations, number).step).values()) {
    const earlier: number[] = [];
    for (const number of equals) {
      const operation = itemAt(operations, number);
      const mayGoFirst = (each: number) => itemAt(operations, each).returned <= operation.returned;
      operation.before = earlier.slice(-chainReach).findLast(mayGoFirst) ?? none;
      if (operation.until === forever) earlier.push(number);
    }
  }
}

/** Computes the result for each state once. */
function memoized<Result>(compute: (state: number) => Result): (state: number) => Result {
  const known = new Map<number, Result>();
  return (state) => remembered(known, state, compute);
}

/** Returns the value of a key. Computes and stores it if it is missing. */
function remembered<Key, Value>(
  known: Map<Key, Value>,
  key: Key,
  compute: (key: Key) => Value,
): Value {
  let value = known.get(key);
  if (value === undefined) {
    value = compute(key);
    known.set(key, value);
  }
  return value;
}
