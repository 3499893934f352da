// Detects a store that is an older copy of itself, such as a restored backup or a virtual machine
// that was set back. Such a copy is not corrupted, but it has forgotten votes and entries that its
// node had acknowledged.
//
// - A *generation* is a counter in the store. It grows at each start, every minute, with a new
//   cluster id, and when another process claims the store (restart-verifier.ts).
// - A *run* lasts from one start of the node to its stop. It has a random id.
// - A *mark* is the random id of one generation.
// - A *version* of a store is a generation together with its run and its mark.
//
// Peers store the last version that a node has announced. Suppose that peer B has seen generation 7
// of A, and A is restored from a backup of generation 5. B's next announcement names generation 7,
// which A's history lacks, so A stops. If A has meanwhile counted up to 7 again, the run differs.
// If A was set back with its memory, the run is equal, but the mark differs.
//
// A peer that has not seen a later generation accepts an older copy, and acknowledged writes can
// then be lost. To prevent that, a restart would have to wait for more than a majority. "Restored
// backups of a data directory" in docs/operate/disks.md lists these cases.

import type { Random } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";

/** One start of a node: all generations from `firstGeneration` until the next run begins. */
type StoreRun = { readonly firstGeneration: number; readonly id: number };

/** The generations of one store. */
export type StoreHistory = {
  readonly generation: number;
  /** The latest runs, ascending. The last run contains `generation`. */
  readonly runs: readonly StoreRun[];
  /** The marks of the latest generations. The last mark belongs to `generation`. */
  readonly marks: readonly number[];
};

/** One generation of one store. */
export type StoreVersion = {
  readonly incarnation: string;
  readonly generation: number;
  readonly run: number;
  readonly mark: number;
};

/** A peer that has missed this many starts may no longer detect an older copy. */
const MAX_RUNS = 64;
const MAX_MARKS = 64;

/** Returns the history with a new run. `history` is undefined for a store that was never used. */
export function withNewRun(history: StoreHistory | undefined, random: Random): StoreHistory {
  const generation = (history?.generation ?? 0) + 1;
  const run = { firstGeneration: generation, id: Math.floor(random() * 2 ** 48) };
  const runs = [...(history?.runs ?? []), run].slice(-MAX_RUNS);
  const marks = [...(history?.marks ?? []), run.id].slice(-MAX_MARKS);
  return { generation, runs, marks };
}

/**
 * Returns the history with a new generation. A machine that was set back can repeat its random
 * numbers, so the mark also depends on the exact time.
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

/** Returns the number that a node puts on its messages during the current generation. */
export function stampOf(history: StoreHistory): number {
  return (history.marks.at(-1) ?? 0) + history.generation;
}

/** False if the history lacks a version that a peer has seen. The store is then an older copy. */
export function containsVersion(history: StoreHistory, known: StoreVersion): boolean {
  if (known.generation > history.generation) return false;
  // A negative position counts from the end, where the mark of the current generation is.
  const mark = history.marks.at(known.generation - history.generation - 1);
  if (mark !== undefined && mark !== known.mark) return false;
  const run = history.runs.findLast(({ firstGeneration }) => firstGeneration <= known.generation);
  // The generation is older than all runs in the history, so it cannot be compared.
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
// `historySchema` applies this schema only to values that have the fields.
const ascending = schema.is("ascending runs", (value) => hasAscendingRuns(value as StoreHistory));

/** Accepts only a history that a correct node can have written. */
export const historySchema: schema.Schema = (value, path) =>
  fields(value, path) ?? ascending(value, path);

function hasAscendingRuns({ generation, runs, marks }: StoreHistory): boolean {
  if (marks.length === 0 || marks.length > MAX_MARKS) return false;
  if (runs.length === 0 || runs.length > MAX_RUNS) return false;
  const starts = runs.map(({ firstGeneration }) => firstGeneration);
  return starts.every((start, at) => start > (starts[at - 1] ?? 0) && start <= generation);
}
