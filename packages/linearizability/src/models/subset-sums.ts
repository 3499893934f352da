// Enumerates the subsets of additions that have a given sum, for the counter's `bridge` hint. Among
// additions with equal deltas only the count matters, so they are never permuted.

import type { Action, Operation } from "../history.ts";

/** The operations with the same delta. The groups form a linked list. */
type Group = {
  readonly delta: number;
  readonly members: readonly Operation[];
  /** The least sum that this group and the later groups can reach. */
  readonly least: number;
  /** The greatest sum that this group and the later groups can reach. */
  readonly greatest: number;
  /** Sums that this group and the later groups are known not to reach. */
  readonly unreachable: Set<number>;
  readonly next: Group | undefined;
};

type Way = readonly Operation[] | undefined;
type Pace = { steps: number };

const stepsBetweenPauses = 256;

/**
 * Yields each subset of the operations whose deltas add up to `sum`. Yields `undefined` now and
 * then, so that the search can check its limits.
 */
export function* subsetsWithSum(
  sum: number,
  operations: readonly Operation[],
  delta: (action: Action) => number,
): Generator<Way, void> {
  // The largest deltas come first, because they fit in few ways.
  const groups = [...Map.groupBy(operations, delta)]
    .filter(([each]) => each !== 0)
    .toSorted(([one], [other]) => Math.abs(other) - Math.abs(one) || other - one);
  let first: Group | undefined;
  for (const [each, members] of groups.toReversed()) {
    const least = (first?.least ?? 0) + Math.min(0, each * members.length);
    const greatest = (first?.greatest ?? 0) + Math.max(0, each * members.length);
    first = { delta: each, members, least, greatest, unreachable: new Set(), next: first };
  }
  yield* choose(first, sum, [], { steps: 0 });
}

/**
 * Yields each way to extend `chosen` from `group` and the later groups, with deltas that add up to
 * `rest`. Returns whether there was a way.
 */
function* choose(
  group: Group | undefined,
  rest: number,
  chosen: Operation[],
  pace: Pace,
): Generator<Way, boolean> {
  if (group === undefined) {
    if (rest === 0) yield chosen;
    return rest === 0;
  }
  if (group.unreachable.has(rest)) return false;
  const { least = 0, greatest = 0 } = group.next ?? {};
  // The largest count that the later groups can still complete to the sum.
  const most = Math.floor((rest - (group.delta > 0 ? least : greatest)) / group.delta);
  let isFound = false;
  for (let count = Math.min(group.members.length, most); count >= 0; count -= 1) {
    const left = rest - count * group.delta;
    if (left < least || left > greatest) break;
    pace.steps += 1;
    if (pace.steps % stepsBetweenPauses === 0) yield undefined;
    const extended = [...chosen, ...group.members.slice(0, count)];
    const isCompleted = yield* choose(group.next, left, extended, pace);
    if (isCompleted) isFound = true;
  }
  if (!isFound) group.unreachable.add(rest);
  return isFound;
}
