// Enumerates the subsets of additions that add up to a given sum, for the counter model's `bridge`
// hint. Additions with the same delta are interchangeable, so we only vary how many of them are
// chosen, not which ones.

import type { Action, Operation } from "../history.ts";

/** A group of operations with the same delta. Groups are chained into a linked list. */
type Group = {
  readonly delta: number;
  readonly members: readonly Operation[];
  /** The smallest sum that can be made from this group and the ones after it. */
  readonly least: number;
  /** The largest sum that can be made from this group and the ones after it. */
  readonly greatest: number;
  /** Sums that we already know can't be made from this group and the ones after it. */
  readonly unreachable: Set<number>;
  readonly next: Group | undefined;
};

type Way = readonly Operation[] | undefined;
type Pace = { steps: number };

const stepsBetweenPauses = 256;

/**
 * Yields each subset of `operations` whose deltas add up to `sum`. Periodically yields `undefined`
 * so that the search can check its limits.
 */
export function* subsetsWithSum(
  sum: number,
  operations: readonly Operation[],
  delta: (action: Action) => number,
): Generator<Way, void> {
  // Try the largest deltas first, because there are fewer ways for them to fit.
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
 * Yields every way to extend `chosen` with operations from `group` onwards whose deltas add up to
 * `rest`. Returns true if there was at least one.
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
  // The most operations we can take from this group while leaving a remainder that the later groups
  // could still make up.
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
