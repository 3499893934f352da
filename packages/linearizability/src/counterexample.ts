// Explains why a history is not linearizable. A counterexample has a few operations that contradict
// each other, and the longest valid order of them, which shows where the search is stuck.

import { actionText, type HistoryKey, type Operation } from "./history.ts";
import { canonicalText, type Json } from "./json.ts";
import type { Model } from "./model.ts";
import type { Part } from "./pairing.ts";
import { itemAt } from "./search/cells.ts";
import { buildProblem, type Searched } from "./search/problem.ts";
import { Search } from "./search/search.ts";
import { shrink } from "./shrink.ts";

/** An operation of a counterexample, with its description. */
export type NamedOperation = { readonly operation: Operation; readonly text: string };

/** One step of a valid partial order. */
export type OrderStep = {
  /** Index into the counterexample's operations. */
  readonly operation: number;
  /** A description of the state after this step. */
  readonly state: string;
};

/** Operations on one key that no order explains. */
export type Counterexample = {
  /** Name of the model. */
  readonly model: string;
  /** The key; `undefined` in a history without keys. */
  readonly key: HistoryKey | undefined;
  /**
   * The operations in the order of their calls. They are not linearizable by themselves. Besides
   * the operations that contradict each other, the list has the operations that the longest order
   * needs, and a write for each value that was read.
   */
  readonly operations: readonly NamedOperation[];
  /** The number of omitted operations on the key. The contradiction holds with or without them. */
  readonly omitted: number;
  /** Whether no further single operation can be omitted. False if shrinking ran out of time. */
  readonly isMinimal: boolean;
  /** A description of the state before the first operation. */
  readonly initialState: string;
  /** The longest valid order that was found. */
  readonly order: readonly OrderStep[];
  /** The index of the operation that returned first among the operations outside `order`. */
  readonly stuckAt: number;
  /** The indexes of the operations that could come next, including `stuckAt`. All are dead ends. */
  readonly candidates: readonly number[];
};

const stepsForLongest = 10_000;

/** More optional operations than this would bury the contradiction. */
const mostShown = 12;

/** Finds the counterexample in a part that is not linearizable. */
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
 * Adds the writes that explain observed values. If no shown operation can have produced a value
 * that another observed, the latest operation that can is added. Without it, a reader would suspect
 * the wrong operation.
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
 * Returns the optional operations that the longest order needs. Returns none if there are so many
 * that they would hide the contradiction.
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
 * Returns the longest valid order that a short search finds. It ignores most hints of the model,
 * because they end the search early, and a longer order explains more.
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
      throw new Error(`${actionText(operation)} does not fit an order that was found to work`);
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
  // The cast holds because a model without `describeState` must have JSON states.
  return model.describeState?.(state) ?? canonicalText(state as Json);
}
