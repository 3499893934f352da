// Chooses the operations that the search tries next.
//
// Only an operation that was called before the first pending return can be next. The candidates are
// tried in the order of their returns, because the first to return has the least freedom. A read
// that fits the state is taken without alternatives, since it cannot rule out any order.

import { at, itemAt } from "./cells.ts";
import type { Configuration } from "./configuration.ts";
import { none, type Problem } from "./problem.ts";

/** Operations that take effect together, and the state after them. */
export type Move = { readonly operations: readonly number[]; readonly state: number };

type Choices = {
  /** Operations to try one by one, in the order of their numbers. */
  readonly singles: number[];
  /** States other than the current state that candidates require. */
  readonly targets: number[];
  /** Operations of unknown outcome that the model's `bridge` may combine to reach the targets. */
  readonly unknown: number[];
};

/**
 * Yields the moves from a configuration. Yields `undefined` for work that found no move, so that
 * the work counts as a step. With `onlyFirstWay`, only one bridge to each required state is tried.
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
    // Skip an operation of unknown outcome that changes nothing here. It stays available for later.
    const isIdle = operation >= knownCount && after === state;
    yield after === none || isIdle ? undefined : { operations: [operation], state: after };
  }
  if (bridge === undefined || unknown.length === 0) return;
  // A target is useless if some other target cannot be reached from it.
  const useful = targets.filter((target) => targets.every((other) => isReachable(target, other)));
  for (const target of useful) {
    // Beginning an enumeration is work, so it counts as a step even if there is no way.
    yield undefined;
    for (const way of bridge(state, target, unknown)) {
      yield way !== undefined && way.length > 0 ? { operations: way, state: target } : undefined;
      if (way !== undefined && onlyFirstWay) break;
    }
  }
}

/**
 * Returns the candidates of a configuration. Returns undefined at a dead end, where some operation
 * can no longer get the state that it requires.
 */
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
    if (!isKnown && problem.bridge !== undefined) {
      choices.unknown.push(operation);
      continue;
    }
    const waitsForEqual = before !== none && !from.has(before);
    if (waitsForEqual) continue;
    if (required !== none && required !== state) {
      if (!from.canServe(operation)) return undefined;
      if (!choices.targets.includes(required)) choices.targets.push(required);
    } else if (!isKnown || !isReadOnly) {
      insertInOrder(choices.singles, operation);
    } else if (step(state) === state) {
      return { singles: [operation], targets: [], unknown: [] };
    }
  }
  // To find a dead end early, also check the next pending operation that requires a state, even if
  // it is not a candidate yet.
  let next = firstPending;
  while (next < knownCount && (itemAt(operations, next).required === none || from.has(next))) {
    next += 1;
  }
  return next === knownCount || from.canServe(next) ? choices : undefined;
}

/**
 * Inserts a number into a sorted array. This is faster than sorting afterwards, because the numbers
 * arrive almost in order.
 */
function insertInOrder(numbers: number[], number: number): void {
  let place = numbers.length;
  for (; place > 0 && at(numbers, place - 1) > number; place -= 1) {
    numbers[place] = at(numbers, place - 1);
  }
  numbers[place] = number;
}
