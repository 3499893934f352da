// Quorum calculations. Raft relies on any two majorities having a server in common, which ensures
// that a later decision can't overlook an earlier one (thesis 3.2).
//
// Majorities are recomputed from scratch every time. This is cheap, and avoids a bug seen in other
// implementations, where incremental calculations committed entries without a majority (see P21 in
// test/pitfalls/README.md).

import type { Configuration, NodeId } from "./types.ts";

/** Returns the number of servers needed for a majority of `voters`. */
export function majorityOf(voters: readonly NodeId[]): number {
  return Math.floor(voters.length / 2) + 1;
}

/**
 * Returns the highest value that a majority of voters has reached. In a joint configuration, both
 * the old and new majorities must have reached it (thesis 4.3).
 */
export function reachedByMajority(
  { voters, outgoing }: Configuration,
  valueOf: (voter: NodeId) => number,
): number {
  const reached = reachedBy(voters, valueOf);
  return outgoing === undefined ? reached : Math.min(reached, reachedBy(outgoing, valueOf));
}

/** Assumes that values are never negative, which holds for indexes, rounds and timestamps. */
function reachedBy(voters: readonly NodeId[], valueOf: (voter: NodeId) => number): number {
  // This is a hot path, and with so few voters it's faster to count than to sort. A loop is also
  // measurably faster than `map` here.
  const values: number[] = [];
  for (const voter of voters) values.push(valueOf(voter));
  let largest = 0;
  for (const value of values) {
    let count = 0;
    for (const other of values) if (other >= value) count += 1;
    if (count >= majorityOf(voters)) largest = Math.max(largest, value);
  }
  return largest;
}

/** The outcome of an election so far. `lost` means that a majority is no longer possible. */
export type Tally = "won" | "open" | "lost";

/**
 * Tallies an election, ignoring responses from non-voters (thesis 3.4). In a joint configuration,
 * the candidate needs both the old and new majorities (thesis 4.3).
 */
export function tallyOfMajority(
  { voters, outgoing }: Configuration,
  votes: ReadonlyMap<NodeId, boolean>,
): Tally {
  const verdict = tallyOf(voters, votes);
  if (outgoing === undefined || verdict === "lost") return verdict;
  const other = tallyOf(outgoing, votes);
  return other === "won" ? verdict : other;
}

/** Tallies a cluster's first election, which must be unanimous. */
export function tallyOfAll({ voters }: Configuration, votes: ReadonlyMap<NodeId, boolean>): Tally {
  return tallyOf(voters, votes, voters.length);
}

function tallyOf(
  voters: readonly NodeId[],
  votes: ReadonlyMap<NodeId, boolean>,
  needed = majorityOf(voters),
): Tally {
  const granted = voters.filter((voter) => votes.get(voter) === true).length;
  const rejected = voters.filter((voter) => votes.get(voter) === false).length;
  if (granted >= needed) return "won";
  return voters.length - rejected >= needed ? "open" : "lost";
}
