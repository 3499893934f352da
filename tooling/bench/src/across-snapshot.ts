// Makes a sample of writes include a snapshot of every node. Most samples of a fixed length would
// fall between two snapshots, so their median would leave that cost out.
//
// A sample ends with a snapshot, and the next one continues from there. So it covers the whole
// period between two snapshots. Only a slow load gets more snapshots than it would have by itself.
import { elapsedMsOf, joinLoads, type Load } from "./load.ts";

/** The longest wait for a snapshot, as a multiple of `--sample-ms`. */
export const PATIENCE = 50;

/** The snapshots of a running cluster. */
export interface Snapshots {
  /** Returns the index of each node's latest snapshot, or 0. */
  readonly latestIndexes: () => readonly number[];
  /** Resolves when each node has taken a snapshot. */
  readonly request: () => Promise<unknown>;
}

/**
 * Repeats `run` until every node has taken a snapshot, and returns all runs as one load. A slow
 * load would need many minutes, so the snapshot is requested after `patienceMs`. Without
 * `snapshots`, it runs once.
 */
export async function acrossSnapshot(
  run: () => Promise<Load>,
  snapshots: Snapshots | undefined,
  patienceMs: number,
): Promise<Load> {
  if (snapshots === undefined) return run();
  const before = snapshots.latestIndexes();
  const loads: Load[] = [];
  while (elapsedMsOf(loads) < patienceMs) {
    loads.push(await run());
    const isIncluded = snapshots.latestIndexes().every((index, at) => index !== before[at]);
    if (isIncluded) return joinLoads(loads);
  }
  return joinLoads([...loads, ...(await repeatDuring(snapshots.request(), run))]);
}

async function repeatDuring(work: Promise<unknown>, run: () => Promise<Load>): Promise<Load[]> {
  const ended = new AbortController();
  const end = () => ended.abort();
  void work.then(end, end);
  const loads: Load[] = [];
  while (!ended.signal.aborted) loads.push(await run());
  await work;
  return loads;
}
