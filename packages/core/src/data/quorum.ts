// Majorities. Any two majorities share a server, so a later decision cannot miss an earlier one.
// Thesis 3.2.
//
// They are computed from scratch each time, which is cheap. Incremental computations in other
// implementations have committed entries without a majority (P21 in test/pitfalls/README.md).

import type { Configuration, NodeId } from "./types.ts";

/** Returns the size of a majority of `voters`. */
export function majorityOf(voters: readonly NodeId[]): number {
  return Math.floor(voters.length / 2) + 1;
}

/**
 * Returns the largest value that a majority has reached; in a joint configuration, both majorities.
 * Thesis 4.3.
 */
export function reachedByMajority(
  { voters, outgoing }: Configuration,
  valueOf: (voter: NodeId) => number,
): number {
  const reached = reachedBy(voters, valueOf);
  return outgoing === undefined ? reached : Math.min(reached, reachedBy(outgoing, valueOf));
}

/** The values are indexes, rounds and times, so they are never below 0. */
function reachedBy(voters: readonly NodeId[], valueOf: (voter: NodeId) => number): number {
  // Counting is faster than sorting: there are few voters, and this runs at every turn.
  const values = voters.map(valueOf);
  let largest = 0;
  for (const value of values) {
    let count = 0;
    for (const other of values) if (other >= value) count += 1;
    if (count >= majorityOf(voters)) largest = Math.max(largest, value);
  }
  return largest;
}

/** The state of an election. `lost` means that a majority can no longer be reached. */
export type Tally = "won" | "open" | "lost";

/** Counts only voters. A joint configuration requires both majorities. Thesis 3.4, 4.3. */
export function tallyOfMajority(
  { voters, outgoing }: Configuration,
  votes: ReadonlyMap<NodeId, boolean>,
): Tally {
  const verdict = tallyOf(voters, votes);
  if (outgoing === undefined || verdict === "lost") return verdict;
  const other = tallyOf(outgoing, votes);
  return other === "won" ? verdict : other;
}

/** Counts the votes for bootstrapping a cluster, which requires all voters. */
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
