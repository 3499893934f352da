// Decides which operations the search should try next.
//
// An operation can only go next if it was called before the first pending operation returned.
// Candidates are tried in return order, because the earliest to return is the most constrained. If
// a read matches the current state, we take it without considering alternatives, since doing so
// can't rule out any order.

import { at, itemAt } from "./cells.ts";
import type { Configuration } from "./configuration.ts";
import { none, type Problem } from "./problem.ts";

/** One or more operations that take effect together, and the resulting state. */
export type Move = { readonly operations: readonly number[]; readonly state: number };

type Choices = {
  /** Operations to try individually, in ascending order. */
  readonly singles: number[];
  /** States that some candidate requires, other than the current state. */
  readonly targets: number[];
  /**
   * Operations with unknown outcomes, which the model's `bridge` hint can combine to reach one of
   * the `targets`.
   */
  readonly unknown: number[];
};

/**
 * Yields the possible moves from a configuration. When an attempt doesn't produce a move, this
 * yields `undefined` so that the work still counts towards the step limit. If `onlyFirstWay` is
 * set, only the first `bridge` result for each required state is tried.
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
    // Skip an operation with an unknown outcome if it wouldn't change the state here. It remains
    // available for later moves.
    const isIdle = operation >= knownCount && after === state;
    yield after === none || isIdle ? undefined : { operations: [operation], state: after };
  }
  if (bridge === undefined || unknown.length === 0) return;
  // Moving to a target state is only useful if all the other targets are still reachable from it.
  const useful = targets.filter((target) => targets.every((other) => isReachable(target, other)));
  for (const target of useful) {
    // Starting an enumeration takes time even if it finds nothing, so count it as a step.
    yield undefined;
    for (const way of bridge(state, target, unknown)) {
      yield way !== undefined && way.length > 0 ? { operations: way, state: target } : undefined;
      if (way !== undefined && onlyFirstWay) break;
    }
  }
}

/**
 * Returns the candidate operations for a configuration, or undefined if it's a dead end because
 * some operation's required state is no longer reachable.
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
  // To detect dead ends sooner, also check the next pending operation that requires a specific
  // state, even if it isn't a candidate yet.
  let next = firstPending;
  while (next < knownCount && (itemAt(operations, next).required === none || from.has(next))) {
    next += 1;
  }
  return next === knownCount || from.canServe(next) ? choices : undefined;
}

/**
 * Inserts a number into a sorted array. The numbers arrive almost in order, so this is faster than
 * sorting at the end.
 */
function insertInOrder(numbers: number[], number: number): void {
  let place = numbers.length;
  for (; place > 0 && at(numbers, place - 1) > number; place -= 1) {
    numbers[place] = at(numbers, place - 1);
  }
  numbers[place] = number;
}
