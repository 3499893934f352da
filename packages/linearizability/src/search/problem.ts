// One part of a history made ready for the search: operations are numbered in the order of their returns, states are
// interned as small numbers, and the model's hints become questions about these numbers.

import { type Action, actionText, type Operation } from "../history.ts";
import { canonicalText, type Json } from "../json.ts";
import type { Hints, Model } from "../model.ts";
import { itemAt } from "./cells.ts";

/** Means "none" where the number of a state or an operation is expected. */
export const none = -1;

/** Beyond every position. */
const forever = 0x3fffffff;

/** How many earlier equal operations are looked at for one that goes first. */
const chainReach = 8;

/** Rough cost in bytes of keeping one state besides its text, and of keeping the result of one step. */
const stateBytes = 100;
const stepBytes = 40;

/**
 * An operation of unknown outcome may have a position before which it returned: it cannot take effect after an operation
 * with an effect, of known outcome, that was called later. Shrinking makes operations optional like that.
 */
export type Searched = Operation & { readonly until?: number };

/** The facts about an operation that the search uses. */
type Prepared = {
  readonly given: Searched;
  readonly called: number;
  /** Beyond every position if the outcome is unknown. */
  readonly returned: number;
  /** See `Searched`; beyond every position if the operation is never too late. */
  readonly until: number;
  /** An equal operation that may always go first, or `none`. */
  before: number;
  /** The only state in which the operation can take effect, or `none` if there may be several. */
  readonly required: number;
  readonly isReadOnly: boolean;
  /** The state after the operation, or `none` if it cannot take effect. Equal operations share this function. */
  readonly step: (state: number) => number;
};

/** Returns some operations for a state, in the order of their numbers. */
type Selection = (state: number) => readonly number[];

/** Operations 0 to `knownCount` exclusive returned, in that order; the others may take effect any time or never. */
export type Problem = {
  readonly operations: readonly Prepared[];
  readonly knownCount: number;
  /** The numbers of all operations, in the order of their calls. */
  readonly byCall: readonly number[];
  readonly initial: number;
  /** Operations that may lead to a state from another; `undefined` without such a hint of the model. */
  readonly producersOf: Selection | undefined;
  /** Operations that may depend on a state that an unknown one produced; `undefined` without such a hint of the model. */
  readonly witnessesOf: Selection | undefined;
  /** Operations that set a state from which a given one can be reached. */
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
 * The hints of the model that a search follows. All of them end it early; to find the longest partial order, it follows only
 * the one that leaves out unknown operations without a visible effect.
 */
export type HintUse = "all" | "only-unseen";

/** Prepares operations of one part. Ignored ones must be gone. */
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

/** Numbers the states from 0, indistinguishable ones alike. Each step from a state is computed once for equal actions. */
function internStates<State>(model: Model<State>, { standIn = (state) => state }: Hints<State>) {
  const states: { readonly state: State }[] = [];
  const numbers = new Map<string | number, number>();
  const steps = new Map<string, Prepared["step"]>();
  let bytes = 0;
  const stateOf = (number: number): State => itemAt(states, number).state;
  const numberOf = (given: State): number => {
    const state = standIn(given);
    // Without `identify`, states are JSON: the model's documentation asks for it.
    const identity = model.identify?.(state) ?? canonicalText(state as Json);
    return remembered(numbers, identity, () => {
      bytes += stateBytes + 2 * String(identity).length;
      return states.push({ state }) - 1;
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
 * Of two equal operations, one that was called and returned no later than the other may go first: exchanging them in an
 * order that works gives another that works. So each waits for such a predecessor, and permutations are never tried. One
 * that can be too late is never waited for.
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
