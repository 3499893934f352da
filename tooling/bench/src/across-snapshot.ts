// Extends a write sample until every node has taken a snapshot. With a fixed duration, most samples
// would fall between two snapshots, so the median wouldn't include the cost of snapshotting.
//
// Each sample ends with a snapshot and the next sample picks up from there, so a sample covers one
// full snapshot interval. Only slow workloads end up taking more snapshots than they normally
// would.
import { elapsedMsOf, joinLoads, type Load } from "./load.ts";

/**
 * How long to wait for an automatic snapshot before forcing one, as a multiple of `--sample-ms`.
 */
export const PATIENCE = 50;

/** Observes and triggers snapshots in a running cluster. */
export interface Snapshots {
  /** Returns the index of each node's latest snapshot, or 0 for a node that hasn't taken one. */
  readonly latestIndexes: () => readonly number[];
  /** Asks every node to take a snapshot, and resolves once they all have. */
  readonly request: () => Promise<unknown>;
}

/**
 * Repeats `run` until every node has taken a snapshot, and returns the combined results. A slow
 * workload could take many minutes to trigger a snapshot, so one is forced after `patienceMs`. If
 * `snapshots` is undefined, `run` is only called once.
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
