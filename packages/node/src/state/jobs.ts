// Reads the jobs of `@quorate/locks` for the metrics. This package does not import that one, so it
// recognizes the definition by its tables and queries.

import type { Call, Definition, State } from "@quorate/state";

/** A part of `ListedJob` of `@quorate/locks`. */
export type Job = {
  readonly name: string;
  readonly isFailing: boolean;
  readonly lastRun?: { readonly finishedAt: number } | undefined;
};

/** Callers choose the names of jobs, so the number of series needs a bound. */
const MAX_JOBS = 1000;

export function nameOfLocksIn(state: State): string | undefined {
  return Object.entries(state).find(([, definition]) => isLocks(definition))?.[0];
}

export function readJobs(
  machine: { query(call: Call): unknown },
  nameOfLocks: string,
): readonly Job[] {
  const page = machine.query({ path: `${nameOfLocks}.listJobs`, input: { limit: MAX_JOBS } });
  // `isLocks` has identified the query.
  return (page as { readonly jobs: readonly Job[] }).jobs;
}

/** An application may give `locks.state` any name, and may use its tables in other definitions. */
function isLocks({ tables, queries }: Definition): boolean {
  const hasLockTable = Object.values(tables).some(({ name }) => name === "locks.claims");
  return hasLockTable && "list" in queries && "listJobs" in queries;
}
