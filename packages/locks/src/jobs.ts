// The rules of jobs that run once. A job stores its latest due time and starts only later ones.
// Each run holds its own lock: if that lock ends before the run has finished, the run was
// interrupted.
//
// Due times are dates. If the clocks of the leader and of an instance are ahead, a due time in the
// future starts, and blocks all earlier ones. `startRun` reports that, and `resetJob` ends it.

import {
  type Context,
  type ReadableTables,
  refusal,
  table,
  type WritableTables,
} from "@quorate/state";
import { firstClaim } from "./claims.ts";
import type { ClaimInput, ClaimName } from "./inputs.ts";
import { acquire, type Grant, queueTables, release } from "./queue.ts";
import { untilOldEnoughMs } from "./young-cluster.ts";

/** Due times that did not complete, in ms since 1970. */
export type IncompleteRun =
  /** The owner lost the lock of the run. It may have done none, some or all of the work. */
  | { readonly reason: "interrupted"; readonly dueAt: number; readonly owner: string }
  /** No instance started the due times from `after` (exclusive) to `dueAt` (inclusive). */
  | { readonly reason: "missed"; readonly dueAt: number; readonly after: number };

/** A row of the table of jobs. Runs have numbers, because a reset takes due times backwards. */
export type Job = {
  readonly latestDueAt: number;
  /** The number of the latest run that has started. */
  readonly latestRun: number;
  /** The highest number of a finished run. Its owner has reported all that was found until then. */
  readonly finishedRun: number;
  readonly running: readonly {
    readonly number: number;
    readonly dueAt: number;
    readonly owner: string;
    readonly id: string;
  }[];
  /** `foundBy` is the number of the run that detected the incomplete run. */
  readonly incomplete: readonly { readonly run: IncompleteRun; readonly foundBy: number }[];
};

export type StartInput = ClaimInput & { readonly dueAt: number; readonly previousDueAt: number };
export type Started = Grant & { readonly incomplete?: readonly IncompleteRun[] };
/** The facts of the refusal `QUORATE_JOB_BLOCKED`. */
export type Blocked = { readonly name: string; readonly latestDueAt: number; readonly now: number };

export const jobTables = { ...queueTables, lockJobs: table<Job>("locks.jobs") };
type Readable = ReadableTables<typeof jobTables>;
type Writable = WritableTables<typeof jobTables>;

const MAX_INCOMPLETE = 32;
const MAX_RUNNING = 32;
/** The clocks of the instances may be this much ahead of the leader's clock. */
const MAX_AHEAD_MS = 60_000;

export function lockOfRun(name: string, dueAt: number): string {
  return `${name}@${dueAt}`;
}

/**
 * Grants a due time to its first caller, which may repeat the call. Also returns the incomplete
 * runs that the caller must report.
 */
export function startRun(tables: Writable, input: StartInput, context: Context): Started {
  const { name, id, dueAt } = input;
  const { now } = context;
  if (dueAt > now + MAX_AHEAD_MS) throw refusal("QUORATE_CLOCK_AHEAD", { dueAt, now });
  const retryInMs = untilOldEnoughMs(input.ttlMs, context);
  if (retryInMs > 0) return { retryInMs };
  const known = tables.lockJobs.get(name);
  if (known !== undefined && isBlocked(known, context)) {
    const facts: Blocked = { name, latestDueAt: known.latestDueAt, now };
    throw refusal("QUORATE_JOB_BLOCKED", facts);
  }
  const job = known === undefined || dueAt > known.latestDueAt ? addRun(tables, input) : known;
  if (!job.running.some((run) => run.id === id && run.dueAt === dueAt)) return {};
  const unreported = job.incomplete.filter(({ foundBy }) => foundBy > job.finishedRun);
  const grant = acquire(tables, { ...input, name: lockOfRun(name, dueAt), waits: false }, context);
  return { ...grant, incomplete: unreported.map(({ run }) => run) };
}

/** Records the end of a run and releases its lock. */
export function finishRun(tables: Writable, { name, id }: ClaimName): void {
  const job = tables.lockJobs.get(name);
  const run = job?.running.find((each) => each.id === id);
  if (job === undefined || run === undefined) return;
  const running = job.running.filter((each) => each !== run);
  const finishedRun = Math.max(job.finishedRun, run.number);
  tables.lockJobs.set(name, { ...job, running, finishedRun });
  release(tables, { name: lockOfRun(name, run.dueAt), id });
}

/**
 * Lets a blocked job continue with the first due time after the present. Earlier due times may have
 * started before the job was blocked. Returns false, without effect, if the job is not blocked.
 */
export function resetJob(
  tables: Writable,
  { name }: { readonly name: string },
  context: Context,
): boolean {
  const job = tables.lockJobs.get(name);
  if (job === undefined || !isBlocked(job, context)) return false;
  const { now } = context;
  // The run in the future has listed the due times before it as missed. Most of them can now start.
  const incomplete = job.incomplete.flatMap((found) => {
    const { run } = found;
    if (run.reason !== "missed" || run.dueAt <= now) return [found];
    return run.after < now ? [{ ...found, run: { ...run, dueAt: now } }] : [];
  });
  tables.lockJobs.set(name, { ...job, latestDueAt: now, incomplete });
  return true;
}

/** Returns true if the latest due time is so far ahead that `startRun` would refuse it now. */
export function isBlocked({ latestDueAt }: Job, { now }: Context): boolean {
  return latestDueAt > now + MAX_AHEAD_MS;
}

/** Separates the unfinished runs that still hold their lock from the others. */
export function runsOf(tables: Readable, name: string, job: Job) {
  const running = job.running.filter(
    ({ id, dueAt }) => firstClaim(tables, lockOfRun(name, dueAt))?.claim.id === id,
  );
  const interrupted = job.running
    .filter((run) => !running.includes(run))
    .map(({ dueAt, owner }): IncompleteRun => ({ reason: "interrupted", dueAt, owner }));
  return { running, interrupted };
}

function addRun(tables: Writable, { name, id, owner, dueAt, previousDueAt }: StartInput): Job {
  const before = tables.lockJobs.get(name) ?? emptyJob(dueAt);
  const { running, interrupted: found } = runsOf(tables, name, before);
  if (running.length >= MAX_RUNNING) throw refusal("QUORATE_BUSY", { maxRunning: MAX_RUNNING });
  // After its clock was set back, a scheduler can name a previous due time in the future.
  if (before.latestDueAt < previousDueAt && previousDueAt < dueAt) {
    found.push({ reason: "missed", dueAt: previousDueAt, after: before.latestDueAt });
  }
  const number = before.latestRun + 1;
  const incomplete = [...before.incomplete, ...found.map((run) => ({ run, foundBy: number }))];
  const job = {
    latestDueAt: dueAt,
    latestRun: number,
    finishedRun: before.finishedRun,
    running: [...running, { number, dueAt, owner, id }],
    incomplete: incomplete.slice(-MAX_INCOMPLETE),
  };
  tables.lockJobs.set(name, job);
  return job;
}

function emptyJob(latestDueAt: number): Job {
  return { latestDueAt, latestRun: 0, finishedRun: 0, running: [], incomplete: [] };
}
