// Converts one part of a history into the form used by the search, which only works with small
// integers. Operations are numbered in return order and states in the order they're discovered, and
// the model's hints are wrapped to use those numbers.

import { type Action, actionText, type Operation } from "../history.ts";
import { canonicalText, type Json } from "../json.ts";
import type { Hints, Model } from "../model.ts";
import { itemAt } from "./cells.ts";

/** A sentinel for a missing state or operation number. */
export const none = -1;

/** A position later than any event in a history. */
const forever = 0x3fffffff;

/** How many earlier identical operations `chainEqual` considers for each operation. */
const chainReach = 8;

/**
 * Estimated memory cost, in bytes, of one state (excluding its identifier) and of one cached step.
 */
const stateBytes = 100;
const stepBytes = 40;

/**
 * An operation as seen by the search. If shrinking has made the operation optional, `until` is the
 * position at which it originally returned. The operation then can't take effect after any write
 * with a known outcome that was called later than `until`.
 */
export type Searched = Operation & { readonly until?: number };

/** Precomputed information about an operation, for use during the search. */
type Prepared = {
  readonly given: Searched;
  readonly called: number;
  /** The position at which the operation returned, or `forever` if its outcome is unknown. */
  readonly returned: number;
  /** The operation's `until` (see `Searched`), or `forever` if it has none. */
  readonly until: number;
  /** An identical operation that must take effect before this one, or `none`. See `chainEqual`. */
  before: number;
  /**
   * The only state in which the operation can take effect, or `none` if there may be more than one.
   */
  readonly required: number;
  readonly isReadOnly: boolean;
  /**
   * Returns the state after the operation, or `none` if the operation can't take effect in `state`.
   * Identical operations share the same function.
   */
  readonly step: (state: number) => number;
};

/**
 * Returns the numbers of the operations that match some condition for a given state, in ascending
 * order.
 */
type Selection = (state: number) => readonly number[];

/**
 * The input to a search. The first `knownCount` operations have known outcomes and are sorted in
 * return order. The rest may take effect at any time after they were called, or never.
 */
export type Problem = {
  readonly operations: readonly Prepared[];
  readonly knownCount: number;
  /** All operation numbers, sorted in call order. */
  readonly byCall: readonly number[];
  readonly initial: number;
  /**
   * Returns the operations that could produce a state. Undefined if the model doesn't provide the
   * `mayProduce` hint.
   */
  readonly producersOf: Selection | undefined;
  /**
   * Returns the operations that could observe a state. Undefined if the model doesn't provide the
   * `mayMatter` hint.
   */
  readonly witnessesOf: Selection | undefined;
  /**
   * Returns the operations that overwrite the state with a value from which the given state is
   * reachable.
   */
  readonly settersFor: Selection;
  /** Returns true if `to` might be reachable from `from` without overwriting the state. */
  readonly isReachable: (from: number, to: number) => boolean;
  /**
   * See `Hints.bridge`. If this is undefined, operations with unknown outcomes are tried one at a
   * time.
   */
  readonly bridge:
    | ((from: number, to: number, pending: number[]) => Iterable<number[] | undefined>)
    | undefined;
  /** Estimates the memory used by the states and cached steps, in bytes. */
  readonly sizeBytes: () => number;
};

/**
 * Selects which of the model's hints a search uses. Most hints abandon a doomed search early, which
 * is unhelpful when looking for the longest partial order. That search uses "only-unseen", which
 * just skips unknown-outcome operations that no other operation observes.
 */
export type HintUse = "all" | "only-unseen";

/**
 * Prepares one part's operations for the search. The caller must already have filtered out any
 * operations that the model ignores.
 */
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
 * Assigns each state a number, starting from 0, with indistinguishable states sharing the same
 * number. Step results are cached per state and shared between identical actions.
 */
function internStates<State>(model: Model<State>, { standIn = (state) => state }: Hints<State>) {
  const states: { readonly state: State }[] = [];
  const numbers = new Map<string | number, number>();
  const steps = new Map<string, Prepared["step"]>();
  let bytes = 0;
  const stateOf = (number: number): State => itemAt(states, number).state;
  const numberOf = (given: State): number => {
    const state = standIn(given);
    // The cast is safe because a model that doesn't define `identify` must use JSON states.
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
 * Imposes an order on identical operations, so that the search doesn't waste time permuting them.
 *
 * Suppose A and B are identical, and A was both called and returned no later than B. Any valid
 * order stays valid if the two are swapped to put A first, so we can make B wait for A. Nothing
 * waits for an operation that has an `until`, because that operation may no longer be able to take
 * effect.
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

/** Caches the result of `compute` for each state. */
function memoized<Result>(compute: (state: number) => Result): (state: number) => Result {
  const known = new Map<number, Result>();
  return (state) => remembered(known, state, compute);
}

/** Returns the value for `key`, computing and storing it first if it's missing. */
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
