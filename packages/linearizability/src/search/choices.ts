// The candidates for the next effect: operations called before the first pending return, in the order of their returns,
// because the one that returned first leaves the least room. A read that fits is taken at once, and nothing else is tried.

import { at, itemAt } from "./cells.ts";
import type { Configuration } from "./configuration.ts";
import { none, type Problem } from "./problem.ts";

/** Operations that take effect together, and the state after them. */
export type Move = { readonly operations: readonly number[]; readonly state: number };

type Choices = {
  /** Operations to try one by one, in the order of their numbers. */
  readonly singles: number[];
  /** Other states than the present one that operations require. */
  readonly targets: number[];
  /** Operations of unknown outcome that the model's `bridge` may combine to reach the targets. */
  readonly unknown: number[];
};

/**
 * Yields the moves from a configuration, and `undefined` for a step of the search that has found none. With `onlyFirstWay`,
 * one way to each required state is enough.
 */
export function* movesOf(
  problem: Problem,
  from: Configuration,
  onlyFirstWay: boolean,
): Generator<Move | undefined, void> {
  const { operations, knownCount, bridge, isReachable } = problem;
  const { state } = from;
  const choices = choicesOf(problem, from);
  if (choices === undefined) return;
  const { singles, targets, unknown } = choices;
  for (const operation of singles) {
    const after = itemAt(operations, operation).step(state);
    // An unknown operation without effect is as good as one that never happened, and stays available.
    const isIdle = operation >= knownCount && after === state;
    yield after === none || isIdle ? undefined : { operations: [operation], state: after };
  }
  if (bridge === undefined || unknown.length === 0) return;
  // A target is of no use if another one cannot be reached from it.
  for (const target of targets.filter((one) => targets.every((other) => isReachable(one, other)))) {
    // Beginning an enumeration is work, so it counts as a step even if there is no way.
    yield undefined;
    for (const way of bridge(state, target, unknown)) {
      yield way !== undefined && way.length > 0 ? { operations: way, state: target } : undefined;
      if (way !== undefined && onlyFirstWay) break;
    }
  }
}

/** Returns undefined if the configuration leads nowhere: some operation can no longer get the state that it requires. */
function choicesOf(problem: Problem, from: Configuration): Choices | undefined {
  const { operations, knownCount } = problem;
  const { state, firstPending, lastCalled } = from;
  const limit = itemAt(operations, firstPending).returned;
  const choices: Choices = { singles: [], targets: [], unknown: [] };
  for (
    let operation = from.calledAfter();
    operation !== none;
    operation = from.calledAfter(operation)
  ) {
    const { called, until, before, required, isReadOnly, step } = itemAt(operations, operation);
    const isKnown = operation < knownCount;
    if (called >= limit) break;
    if (until < lastCalled) continue;
    if (!isKnown && problem.bridge !== undefined) choices.unknown.push(operation);
    else if (before !== none && !from.has(before)) continue;
    else if (required !== none && required !== state) {
      if (!from.canServe(operation)) return undefined;
      if (!choices.targets.includes(required)) choices.targets.push(required);
    } else if (!isKnown || !isReadOnly) insertInOrder(choices.singles, operation);
    else if (step(state) === state) return { singles: [operation], targets: [], unknown: [] };
  }
  // Look past the operations called so far, to the next of all that requires a state.
  let next = firstPending;
  while (next < knownCount && (itemAt(operations, next).required === none || from.has(next)))
    next += 1;
  return next === knownCount || from.canServe(next) ? choices : undefined;
}

/** Faster than sorting afterwards, because the numbers arrive almost in order. */
function insertInOrder(numbers: number[], number: number): void {
  let place = numbers.length;
  for (; place > 0 && at(numbers, place - 1) > number; place -= 1)
    numbers[place] = at(numbers, place - 1);
  numbers[place] = number;
}
