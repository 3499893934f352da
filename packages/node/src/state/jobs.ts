// Reads the jobs of `@quorate/locks` for the metrics.

import type { Call, State } from "@quorate/state";

/** A part of `ListedJob` of `@quorate/locks`. */
export type Job = {
  readonly name: string;
  readonly isFailing: boolean;
  readonly lastRun?: { readonly finishedAt: number } | undefined;
};

/** Callers choose the names of jobs, so the number of series needs a bound. */
const MAX_JOBS = 1000;

/** An application may give `locks.state` any name. */
export function nameOfLocksIn(state: State): string | undefined {
  return Object.entries(state).find(([, definition]) => definition.kind === "locks")?.[0];
}

export function readJobs(
  machine: { query(call: Call): unknown },
  nameOfLocks: string,
): readonly Job[] {
  const page = machine.query({ path: `${nameOfLocks}.listJobs`, input: { limit: MAX_JOBS } });
  // A definition of this kind has this query.
  return (page as { readonly jobs: readonly Job[] }).jobs;
}
