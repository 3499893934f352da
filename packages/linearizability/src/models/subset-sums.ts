// Determines which pending additions can have a given sum. Equal deltas are counted, not permuted.

import type { Action, Operation } from "../history.ts";

/** The operations with one delta, in a list of such groups. */
type Group = {
  readonly delta: number;
  readonly members: readonly Operation[];
  /** Least and greatest sum that this group and the later ones can reach, and sums that they are known not to reach. */
  readonly least: number;
  readonly greatest: number;
  readonly unreachable: Set<number>;
  readonly next: Group | undefined;
};

type Way = readonly Operation[] | undefined;
type Pace = { steps: number };

const stepsBetweenPauses = 256;

/** Every choice of operations whose deltas sum to `sum`, up to exchange of equal ones; `undefined` is a pause. */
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

/** Completes `chosen` with the groups from one on, whose deltas must sum to `rest`. Returns whether that is possible. */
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
    if (yield* choose(group.next, left, [...chosen, ...group.members.slice(0, count)], pace))
      isFound = true;
  }
  if (!isFound) group.unreachable.add(rest);
  return isFound;
}
