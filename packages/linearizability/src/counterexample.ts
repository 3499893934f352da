// Explains why a history isn't linearizable. A counterexample consists of a few operations that
// contradict each other, plus their longest valid partial order, which shows where the search gets
// stuck.

import { actionText, type HistoryKey, type Operation } from "./history.ts";
import { canonicalText, type Json } from "./json.ts";
import type { Model } from "./model.ts";
import type { Part } from "./pairing.ts";
import { itemAt } from "./search/cells.ts";
import { buildProblem, type Searched } from "./search/problem.ts";
import { Search } from "./search/search.ts";
import { shrink } from "./shrink.ts";

/** An operation in a counterexample, along with a human-readable description. */
export type NamedOperation = { readonly operation: Operation; readonly text: string };

/** One step in a valid partial order. */
export type OrderStep = {
  /** An index into the counterexample's `operations`. */
  readonly operation: number;
  /** A description of the state after this step. */
  readonly state: string;
};

/** A set of operations on one key whose results can't be explained by any order. */
export type Counterexample = {
  /** The name of the model that the history was checked against. */
  readonly model: string;
  /** The key that the operations apply to, or `undefined` if the history doesn't use keys. */
  readonly key: HistoryKey | undefined;
  /**
   * The operations in call order, which aren't linearizable even on their own. In addition to the
   * operations that contradict each other, this includes any that the longest order depends on, and
   * a write for each value that was read.
   */
  readonly operations: readonly NamedOperation[];
  /**
   * How many other operations on this key were left out. The contradiction holds with or without
   * them.
   */
  readonly omitted: number;
  /**
   * True if no single operation can be removed without losing the contradiction. False if shrinking
   * ran out of time.
   */
  readonly isMinimal: boolean;
  /** A description of the state before the first operation. */
  readonly initialState: string;
  /** The longest valid order that was found. */
  readonly order: readonly OrderStep[];
  /** The index of the earliest-returning operation that isn't in `order`. */
  readonly stuckAt: number;
  /**
   * The indexes of the operations that could come next, including `stuckAt`. Each one leads to a
   * dead end.
   */
  readonly candidates: readonly number[];
};

const stepsForLongest = 10_000;

/** Showing more optional operations than this would make the contradiction hard to spot. */
const mostShown = 12;

/** Builds a counterexample for a part of the history that's known not to be linearizable. */
export function explain<State>(
  model: Model<State>,
  part: Part,
  hasTime: () => boolean,
): Counterexample {
  const { core, optional, isMinimal } = shrink(model, part.relevant, hasTime);
  const whole = new Map(part.relevant.map((each) => [each.called, each]));
  const used = usedOptional(model, core, optional).flatMap(({ called }) => whole.get(called) ?? []);
  const shown = withSources(model, [...core, ...used], part.relevant).toSorted(
    (one, other) => one.called - other.called,
  );
  const order = longestOrder(model, shown);
  const inOrder = new Set(order);
  const pending = shown.filter((each) => !inOrder.has(each));
  const firstReturn = pending.reduce(
    (least, each) => Math.min(least, each.returned ?? Infinity),
    Infinity,
  );
  return {
    model: model.name,
    key: part.key,
    operations: shown.map((operation) => ({ operation, text: describeAction(model, operation) })),
    omitted: part.all.length - shown.length,
    isMinimal,
    initialState: describeState(model, model.initial),
    order: stepsAlong(model, order, shown),
    stuckAt: shown.findIndex((each) => each.returned === firstReturn),
    candidates: pending
      .filter((each) => each.called < firstReturn)
      .map((each) => shown.indexOf(each)),
  };
}

/**
 * Adds the writes that account for observed values. If an operation observed a value that none of
 * the displayed operations could have produced, this adds the latest one that could. Otherwise the
 * value would seem to come from nowhere, and the user would blame the wrong operation.
 */
function withSources<State>(
  model: Model<State>,
  explained: readonly Operation[],
  all: readonly Operation[],
): Operation[] {
  const { requires, mayProduce } = model.hints?.(all) ?? {};
  const shown = [...explained];
  for (const operation of explained) {
    const state = operation.returned === undefined ? undefined : requires?.(operation);
    if (state === undefined || mayProduce === undefined) continue;
    const canProduce = (each: Operation): boolean =>
      each !== operation && each.called < (operation.returned ?? 0) && mayProduce(each, state);
    const source = shown.some(canProduce) ? undefined : all.findLast(canProduce);
    if (source !== undefined) shown.push(source);
  }
  return shown;
}

/**
 * Returns the optional operations that the longest order depends on, or an empty array if there are
 * so many that they'd obscure the contradiction.
 */
function usedOptional<State>(
  model: Model<State>,
  core: readonly Operation[],
  optional: readonly Searched[],
) {
  const countKnown = (order: readonly Searched[]): number =>
    order.filter((each) => each.returned !== undefined).length;
  const longest = longestOrder(model, [...core, ...optional]);
  let used = longest.filter((each) => each.returned === undefined);
  for (let chunk = used.length; chunk > 0; chunk = Math.floor(chunk / 2)) {
    for (let end = used.length; end > 0; end -= chunk) {
      const others = [...used.slice(0, Math.max(0, end - chunk)), ...used.slice(end)];
      if (countKnown(longestOrder(model, [...core, ...others])) >= countKnown(longest)) {
        used = others;
      }
    }
    if (used.length > chunk * mostShown) return [];
  }
  return used;
}

/**
 * Returns the longest valid order that a short search can find. Most of the model's hints are
 * disabled because they prune the search early, and a longer order makes for a better explanation.
 */
function longestOrder<State>(
  model: Model<State>,
  operations: readonly Searched[],
): readonly Searched[] {
  const problem = buildProblem(model, operations, "only-unseen");
  const search = new Search(problem);
  search.run(stepsForLongest);
  return search.longest.map((number) => itemAt(problem.operations, number).given);
}

function stepsAlong<State>(
  model: Model<State>,
  order: readonly Operation[],
  shown: readonly Operation[],
): OrderStep[] {
  let state = model.initial;
  return order.map((operation) => {
    const next = model.step(state, operation);
    if (next === undefined) {
      throw new Error(
        `the model rejected ${actionText(operation)} while replaying an order that it had ` +
          "accepted earlier",
      );
    }
    state = next;
    return { operation: shown.indexOf(operation), state: describeState(model, state) };
  });
}

function describeAction<State>(model: Model<State>, operation: Operation): string {
  if (model.describeAction !== undefined) return model.describeAction(operation);
  const { f, input, completion } = operation;
  const result = completion.kind === "ok" ? canonicalText(completion.value) : completion.kind;
  return `${f}(${input === undefined ? "" : canonicalText(input)}) -> ${result}`;
}

function describeState<State>(model: Model<State>, state: State): string {
  // The cast is safe because a model that doesn't define `describeState` must use JSON states.
  return model.describeState?.(state) ?? canonicalText(state as Json);
}
