// The queries for operators: one lock or job, and pages of them.

import type { Context, ReadableTables } from "@quorate/state";
import { nextLockName, queueOf, remainingMs } from "./claims.ts";
import type { ListOptions } from "./inputs.ts";
import {
  describeInterruption,
  type FinishedRun,
  type IncompleteRun,
  isBlocked,
  type Job,
  type jobTables,
  runsOf,
} from "./jobs.ts";

export type LockInfo = {
  readonly name: string;
  readonly owner: string;
  /** Undefined in the moment between two holders. */
  readonly token: number | undefined;
  readonly ttlMs: number;
  readonly remainingMs: number;
  readonly isRevoked: boolean;
  /** The owners that wait, in the order of their arrival. */
  readonly waiting: readonly string[];
};

export type JobInfo = {
  readonly latestDueAt: number;
  /** Present if `latestDueAt` is more than a minute in the future. */
  readonly blockedForMs: number | undefined;
  readonly running: readonly { readonly dueAt: number; readonly owner: string }[];
  readonly incomplete: readonly IncompleteRun[];
};

export type ListedJob = JobInfo & {
  readonly name: string;
  /** A job is `interrupted` from the interruption of a run until the next start. */
  readonly state: "idle" | "running" | "interrupted" | "blocked";
  /** The run that has finished last. */
  readonly lastRun: FinishedRun | undefined;
};

/** `next` is the `after` of the next page. It is absent on the last page. */
export type LockPage = { readonly locks: readonly LockInfo[]; readonly next?: string };
/** `next` is the `after` of the next page. It is absent on the last page. */
export type JobPage = { readonly jobs: readonly ListedJob[]; readonly next?: string };

type Readable = ReadableTables<typeof jobTables>;

const DEFAULT_LIMIT = 100;
/** Ends a page early, so that long queues cannot make it too large to send. */
const MAX_CLAIMS_PER_PAGE = 1000;

export function get(tables: Readable, name: string): LockInfo | undefined {
  const [first, ...others] = queueOf(tables, name);
  if (first === undefined) return undefined;
  const { owner, token, ttlMs, isRevoked } = first.claim;
  return {
    name,
    owner,
    token,
    ttlMs,
    remainingMs: Math.min(remainingMs(tables, first.key), ttlMs),
    isRevoked,
    waiting: others.map((other) => other.claim.owner),
  };
}

export function list(tables: Readable, options: ListOptions): LockPage {
  const { prefix, limit = DEFAULT_LIMIT } = options;
  const locks: LockInfo[] = [];
  let claims = 0;
  for (;;) {
    const last = locks.at(-1)?.name;
    const name = nextLockName(tables, { prefix, after: last ?? options.after });
    const lock = name === undefined ? undefined : get(tables, name);
    if (lock === undefined) return { locks };
    const isFull = locks.length >= limit || claims >= MAX_CLAIMS_PER_PAGE;
    if (isFull && last !== undefined) return { locks, next: last };
    locks.push(lock);
    claims += 1 + lock.waiting.length;
  }
}

export function job(tables: Readable, name: string, context: Context): JobInfo | undefined {
  const row = tables.lockJobs.get(name);
  return row && describeJob(tables, [name, row], context);
}

export function listJobs(tables: Readable, options: ListOptions, context: Context): JobPage {
  const { entries, next } = tables.lockJobs.page(options);
  const jobs = entries.map(([name, row]): ListedJob => {
    const info = describeJob(tables, [name, row], context);
    return { name, state: stateOf(row, info), lastRun: row.lastRun, ...info };
  });
  return next === undefined ? { jobs } : { jobs, next };
}

function describeJob(
  tables: Readable,
  [name, row]: readonly [string, Job],
  context: Context,
): JobInfo {
  const { running, interrupted } = runsOf(tables, name, row);
  return {
    latestDueAt: row.latestDueAt,
    blockedForMs: isBlocked(row, context) ? row.latestDueAt - context.now : undefined,
    running: running.map(({ dueAt, owner }) => ({ dueAt, owner })),
    incomplete: [...row.incomplete.map(({ run }) => run), ...interrupted.map(describeInterruption)],
  };
}

function stateOf(row: Job, { blockedForMs, running }: JobInfo): ListedJob["state"] {
  if (blockedForMs !== undefined) return "blocked";
  if (running.length > 0) return "running";
  return row.running.length > 0 ? "interrupted" : "idle";
}
