// Detects older copies of a store, such as a restored backup or a reverted VM. An older copy isn't
// corrupt, but it has forgotten votes that the node cast and entries that it acknowledged.
//
// - A *generation* is a counter in the store. It goes up on every start, once a minute, when the
//   cluster ID changes and when a peer contests a restart (see restart-verifier.ts).
// - A *run* is one process lifetime, identified by a random ID.
// - A *mark* is a generation's random ID.
// - A *version* is a generation together with its run and mark.
//
// Peers save the last version that each node announced. For example, suppose B has seen A at
// generation 7, and A is then restored from a backup taken at generation 5. B's next announcement
// mentions generation 7, which isn't in A's history, so A stops. If A has counted up to 7 again by
// then, the run won't match. If A was reverted to a memory snapshot, the run will match but the
// mark won't.
//
// A peer that hasn't seen a later generation will accept an older copy, which can lose acknowledged
// writes. Closing that gap would mean making every restart wait for more than a majority. The cases
// are listed under "Restored backups of a data directory" in docs/operate/disks.md.

import type { Random } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";

/** A run covers every generation from `firstGeneration` until the next run starts. */
type StoreRun = { readonly firstGeneration: number; readonly id: number };

/** A store's current generation and its recent history. */
export type StoreHistory = {
  readonly generation: number;
  /** The most recent runs, oldest first. The last one contains `generation`. */
  readonly runs: readonly StoreRun[];
  /** The marks of the most recent generations, oldest first. The last one is for `generation`. */
  readonly marks: readonly number[];
};

/** Identifies one generation of a particular store. */
export type StoreVersion = {
  readonly incarnation: string;
  readonly generation: number;
  readonly run: number;
  readonly mark: number;
};

/** A peer that misses this many restarts may no longer be able to detect an older copy. */
const MAX_RUNS = 64;
const MAX_MARKS = 64;

/** Adds a run to the history. Pass undefined for a brand-new store. */
export function withNewRun(history: StoreHistory | undefined, random: Random): StoreHistory {
  const generation = (history?.generation ?? 0) + 1;
  const run = { firstGeneration: generation, id: Math.floor(random() * 2 ** 48) };
  const runs = [...(history?.runs ?? []), run].slice(-MAX_RUNS);
  const marks = [...(history?.marks ?? []), run.id].slice(-MAX_MARKS);
  return { generation, runs, marks };
}

/**
 * Adds a generation to the history. The current time is mixed into the mark because a reverted VM
 * can produce the same random numbers again.
 */
export function withNewGeneration(
  history: StoreHistory,
  random: Random,
  nowMs: number,
): StoreHistory {
  const mark = Math.floor(random() * 2 ** 48 + Math.abs(nowMs) * 1000) % 2 ** 48;
  const marks = [...history.marks, mark].slice(-MAX_MARKS);
  return { ...history, generation: history.generation + 1, marks };
}

export function versionOf(incarnation: string, history: StoreHistory): StoreVersion {
  const { generation, marks } = history;
  return { incarnation, generation, run: currentRun(history), mark: marks.at(-1) ?? 0 };
}

export function currentRun({ runs }: StoreHistory): number {
  return runs.at(-1)?.id ?? 0;
}

/** Returns the stamp that a node attaches to its messages during the current generation. */
export function stampOf(history: StoreHistory): number {
  return (history.marks.at(-1) ?? 0) + history.generation;
}

/** Returns false if a peer has seen a version that this history is missing (an older copy). */
export function containsVersion(history: StoreHistory, known: StoreVersion): boolean {
  if (known.generation > history.generation) return false;
  // The current generation's mark comes last, so index from the end.
  const mark = history.marks.at(known.generation - history.generation - 1);
  if (mark !== undefined && mark !== known.mark) return false;
  const run = history.runs.findLast(({ firstGeneration }) => firstGeneration <= known.generation);
  // The version predates every run we remember, so give the store the benefit of the doubt.
  if (run === undefined) return true;
  return run.id === known.run;
}

const bounded = schema.wholeNumber({ from: 0, to: 2 ** 48 });
const runSchema = schema.object<StoreRun>({ firstGeneration: bounded, id: bounded });
const fields = schema.object<StoreHistory>({
  generation: bounded,
  runs: schema.listOf(runSchema),
  marks: schema.listOf(bounded),
});
// The cast is safe because `historySchema` only runs this check once `fields` has passed.
const ascending = schema.is("ascending runs", (value) => hasAscendingRuns(value as StoreHistory));

/** Rejects any history that a correctly working node couldn't have written. */
export const historySchema: schema.Schema = (value, path) =>
  fields(value, path) ?? ascending(value, path);

function hasAscendingRuns({ generation, runs, marks }: StoreHistory): boolean {
  if (marks.length === 0 || marks.length > MAX_MARKS) return false;
  if (runs.length === 0 || runs.length > MAX_RUNS) return false;
  const starts = runs.map(({ firstGeneration }) => firstGeneration);
  return starts.every((start, at) => start > (starts[at - 1] ?? 0) && start <= generation);
}
