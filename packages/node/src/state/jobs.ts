// Reads job status from `@quorate/locks` so that it can be exported as metrics.

import type { Call, State } from "@quorate/state";

/** A subset of the `ListedJob` type in `@quorate/locks`. */
export type Job = {
  readonly name: string;
  readonly isFailing: boolean;
  readonly lastRun?: { readonly finishedAt: number } | undefined;
};

/** Job names are chosen by callers, so cap the number of jobs to bound metric cardinality. */
const MAX_JOBS = 1000;

/** Finds `locks.state` by its kind, since an application can register it under any name. */
export function nameOfLocksIn(state: State): string | undefined {
  return Object.entries(state).find(([, definition]) => definition.kind === "locks")?.[0];
}

export function readJobs(
  machine: { query(call: Call): unknown },
  nameOfLocks: string,
): readonly Job[] {
  const page = machine.query({ path: `${nameOfLocks}.listJobs`, input: { limit: MAX_JOBS } });
  // The cast is safe because every locks definition has a `listJobs` query.
  return (page as { readonly jobs: readonly Job[] }).jobs;
}
