// Queries that let operators inspect and list locks and jobs.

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

/** Information about a held lock, as returned by `inspect` and `list`. */
export type LockInfo = {
  readonly name: string;
  readonly owner: string;
  /** Undefined if the previous holder has gone but `owner` hasn't collected its token yet. */
  readonly token: number | undefined;
  readonly ttlMs: number;
  readonly remainingMs: number;
  readonly isRevoked: boolean;
  /** The owners waiting for the lock, in arrival order. */
  readonly waiting: readonly string[];
};

/** Information about a job, as returned by `inspectJob`. */
export type JobInfo = {
  /**
   * The latest due time that was either started or skipped, in milliseconds since the Unix epoch.
   */
  readonly latestDueAt: number;
  /**
   * The time remaining until `latestDueAt`. Only set if that is more than a minute away, which
   * means the job is blocked.
   */
  readonly blockedForMs: number | undefined;
  readonly running: readonly { readonly dueAt: number; readonly owner: string }[];
  readonly incomplete: readonly IncompleteRun[];
  /** The most recently finished run. */
  readonly lastRun: FinishedRun | undefined;
  /**
   * True if the job is blocked, or if a run has failed or been interrupted and none has succeeded
   * since.
   */
  readonly isFailing: boolean;
};

/** Information about a job, as returned by `listJobs`. */
export type ListedJob = JobInfo & {
  readonly name: string;
  /** After a run is interrupted, the state stays `interrupted` until the next run starts. */
  readonly state: "idle" | "running" | "interrupted" | "blocked";
};

/**
 * A page of locks. To fetch the next page, pass `next` as the `after` option. `next` is omitted on
 * the last page.
 */
export type LockPage = { readonly locks: readonly LockInfo[]; readonly next?: string };
/**
 * A page of jobs. To fetch the next page, pass `next` as the `after` option. `next` is omitted on
 * the last page.
 */
export type JobPage = { readonly jobs: readonly ListedJob[]; readonly next?: string };

type Readable = ReadableTables<typeof jobTables>;

const DEFAULT_LIMIT = 100;
/**
 * A page is cut short once it covers this many claims, so that long wait queues can't make it too
 * large to send.
 */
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
  return row === undefined ? undefined : describeJob(tables, { name, row }, context);
}

export function listJobs(tables: Readable, options: ListOptions, context: Context): JobPage {
  const { entries, next } = tables.lockJobs.page(options);
  const jobs = entries.map(([name, row]): ListedJob => {
    const info = describeJob(tables, { name, row }, context);
    return { name, state: stateOf(row, info), ...info };
  });
  return next === undefined ? { jobs } : { jobs, next };
}

function describeJob(
  tables: Readable,
  { name, row }: { readonly name: string; readonly row: Job },
  context: Context,
): JobInfo {
  const { running, interrupted } = runsOf(tables, name, row);
  const hasFailed = row.lastRun?.status === "failed";
  // Count interruptions as failures too. A job that crashes its process on every run never records
  // a failed run, and will often appear to be `running`.
  const wasInterrupted =
    interrupted.some(({ number }) => number > row.finishedRun) ||
    row.incomplete.some(
      ({ run, foundBy }) => run.reason === "interrupted" && foundBy > row.finishedRun,
    );
  return {
    lastRun: row.lastRun,
    isFailing: hasFailed || wasInterrupted || isBlocked(row, context),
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
