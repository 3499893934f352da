// The rules of jobs that run once. jobs/runner.ts is the caller's side.
//
// A job stores its latest due time and starts only later due times. Each run holds a lock of its
// own. If that lock ends before the run has finished, the run was interrupted.
//
// Due times are dates, so they depend on wall clocks. If the clocks of the leader and of a
// node are both ahead, a due time in the future starts and blocks all earlier due times.
// `startRun` reports this block, and `resetJob` removes it.

import { type Context, type ReadableTables, rejection, type WritableTables } from "@quorate/state";
import { privateTable } from "@quorate/state/internal";
import { firstClaim, firstLiveClaim, remainingMs } from "./claims.ts";
import type { ClaimInput, ClaimName } from "./inputs.ts";
import { acquire, type Grant, queueTables, release } from "./queue.ts";
import { restoreWaitMs } from "./restore-wait.ts";

/** Due times that did not complete, in ms since 1970. */
export type IncompleteRun =
  /** The owner lost the lock of the run. It may have done none, some or all of the work. */
  | { readonly reason: "interrupted"; readonly dueAt: number; readonly owner: string }
  /** No node started the due times from `after` (exclusive) to `dueAt` (inclusive). */
  | { readonly reason: "missed"; readonly dueAt: number; readonly after: number };

/** A run whose work has ended while it held its lock. Times are ms since 1970. */
export type FinishedRun = {
  readonly dueAt: number;
  readonly owner: string;
  /** Read from the leader's clock. */
  readonly finishedAt: number;
  readonly status: "succeeded" | "failed";
};

/** A run that has started and not finished. */
type Run = {
  /** Counts the runs of the job. Due times cannot order runs, because a reset sets them back. */
  readonly number: number;
  readonly dueAt: number;
  readonly owner: string;
  /** The id of the claim on the lock of this run. */
  readonly id: string;
  /** 1 for the first start of the due time. */
  readonly attempt: number;
  /** The name of the lock, if the run was started outside the schedule. */
  readonly manualLock?: string;
};

/** A record in the table of jobs. */
export type Job = {
  readonly latestDueAt: number;
  /** The number of the latest run that has started. */
  readonly latestRun: number;
  /**
   * The highest number of a finished run. The owner of that run has reported every incomplete run
   * whose `foundBy` is at most this number.
   */
  readonly finishedRun: number;
  /** The number of due times that have started since `maxRuns` was set for the job. */
  readonly countedRuns: number;
  readonly running: readonly Run[];
  /** `foundBy` is the number of the run that detected the incomplete run. */
  readonly incomplete: readonly { readonly run: IncompleteRun; readonly foundBy: number }[];
  readonly lastRun?: FinishedRun;
};

/** The rules of a job. Every node passes them with each due time. */
export type JobRules = {
  /** Skips a due time while a run of the job is in progress on any node. Default false. */
  readonly noOverlap?: boolean | undefined;
  /**
   * The largest number of starts of one due time, from 1 to 100. Only an interrupted run starts
   * again. A run that throws is not retried. Default 1.
   */
  readonly maxAttempts?: number | undefined;
  /**
   * The total number of due times that the job starts, on all nodes together. Default: no
   * limit.
   */
  readonly maxRuns?: number | undefined;
  /** Skips a due time that is less than this many ms after the latest due time. Default 0. */
  readonly minGapMs?: number | undefined;
};

export type RetryInput = ClaimInput & JobRules & { readonly dueAt: number };
export type StartInput = RetryInput & {
  /** The due time before `dueAt`, or 0 if no missed due time is to be reported. */
  readonly previousDueAt: number;
  /** True while a node with a slower clock may still request `previousDueAt`. */
  readonly awaitsPrevious?: boolean | undefined;
  /** The lock of a run outside the schedule. Such a run ignores the rules, and always starts. */
  readonly manualLock?: string | undefined;
};
export type FinishInput = ClaimName & { readonly hasFailed?: boolean };

/** The result of `startRun` and `retryRun`. The caller runs the work if it contains a token. */
export type Started = Grant & {
  /** 1 for the first start of the due time. Present if the token is present. */
  readonly attempt?: number;
  /** The runs that the caller must report. */
  readonly incomplete?: readonly IncompleteRun[];
  /** Present if `noOverlap` has skipped the due time. */
  readonly overlaps?: true;
  /** The number of runs that `maxRuns` still allows. Present if the job has `maxRuns`. */
  readonly runsLeft?: number;
  /** The due times of the unfinished runs that may start again. */
  readonly retryable?: readonly number[];
};

/** The details of the rejection `QUORATE_JOB_BLOCKED`. */
export type Blocked = { readonly name: string; readonly latestDueAt: number; readonly now: number };

export const jobTables = { ...queueTables, lockJobs: privateTable<Job>("locks.jobs") };
type Readable = ReadableTables<typeof jobTables>;
type Writable = WritableTables<typeof jobTables>;

const MAX_INCOMPLETE = 32;
const MAX_RUNNING = 32;
/** The clocks of the nodes may be this much ahead of the leader's clock. */
const MAX_AHEAD_MS = 60_000;
/** The pause of a caller that waits for another node to start the previous due time. */
const AWAIT_PREVIOUS_MS = 100;

/** Returns the name of the lock that a run holds. */
export function lockOfRun(name: string, run: Pick<StartInput, "dueAt" | "manualLock">): string {
  return run.manualLock ?? `${name}@${run.dueAt}`;
}

/**
 * Grants a due time to the first caller that requests it. If that caller retries the call, it gets
 * the same grant again.
 */
export function startRun(tables: Writable, input: StartInput, context: Context): Started {
  const { name, dueAt, maxRuns } = input;
  const { now } = context;
  if (dueAt > now + MAX_AHEAD_MS) throw rejection("QUORATE_CLOCK_AHEAD", { dueAt, now });
  const before = tables.lockJobs.get(name) ?? emptyJob(dueAt);
  if (isBlocked(before, context)) {
    const details: Blocked = { name, latestDueAt: before.latestDueAt, now };
    throw rejection("QUORATE_JOB_BLOCKED", details);
  }
  const started = decideStart(tables, { job: before, input }, context);
  const { running, countedRuns } = tables.lockJobs.get(name) ?? before;
  const retryable = running.filter((run) => mayRetry(run, input)).map((run) => run.dueAt);
  if (maxRuns === undefined) return { ...started, retryable };
  return { ...started, retryable, runsLeft: Math.max(0, maxRuns - countedRuns) };
}

/**
 * Grants an interrupted run to the first caller that requests it. While the run is still in
 * progress, the result tells the caller to wait. The result is empty once the run has finished or
 * has used all its attempts.
 */
export function retryRun(tables: Writable, input: RetryInput, context: Context): Started {
  const { name, id, owner, dueAt } = input;
  const job = tables.lockJobs.get(name);
  const run = job?.running.find((each) => each.dueAt === dueAt && each.manualLock === undefined);
  if (job === undefined || run === undefined) return {};
  if (run.id === id) return grantRun(tables, { job, input }, context);
  if (!mayRetry(run, input)) return {};
  const blockingRuns = input.noOverlap === true ? job.running : [run];
  for (const other of blockingRuns) {
    const holder = firstLiveClaim(tables, lockOfRun(name, other));
    if (holder === undefined) continue;
    return { retryInMs: remainingMs(tables, holder.key), watchKey: holder.key };
  }
  const retried = { ...run, id, owner, attempt: run.attempt + 1 };
  const running = job.running.map((each) => (each === run ? retried : each));
  return grantRun(tables, { job: { ...job, running }, input }, context);
}

/** Records the end of a run and releases its lock. */
export function finishRun(tables: Writable, input: FinishInput, { now }: Context): void {
  const { name, id } = input;
  const job = tables.lockJobs.get(name);
  const run = job?.running.find((each) => each.id === id);
  if (job === undefined || run === undefined) return;
  const status = input.hasFailed === true ? "failed" : "succeeded";
  release(tables, { name: lockOfRun(name, run), id });
  tables.lockJobs.set(name, {
    ...job,
    running: job.running.filter((each) => each !== run),
    finishedRun: Math.max(job.finishedRun, run.number),
    lastRun: { dueAt: run.dueAt, owner: run.owner, finishedAt: now, status },
  });
}

/**
 * Lets a blocked job continue with the first due time after the present. Earlier due times stay
 * skipped, because they may have started before the job was blocked.
 *
 * Returns false, and changes nothing, if the job is not blocked.
 */
export function resetJob(
  tables: Writable,
  { name }: { readonly name: string },
  context: Context,
): boolean {
  const job = tables.lockJobs.get(name);
  if (job === undefined || !isBlocked(job, context)) return false;
  const { now } = context;
  // The run in the future has listed all due times before it as missed. Remove the due times after
  // the present from these reports, because they can now start.
  const incomplete = job.incomplete.flatMap((found) => {
    const { run } = found;
    if (run.reason !== "missed" || run.dueAt <= now) return [found];
    return run.after < now ? [{ ...found, run: { ...run, dueAt: now } }] : [];
  });
  tables.lockJobs.set(name, { ...job, latestDueAt: now, incomplete });
  return true;
}

/** Returns true if the latest due time is so far ahead that `startRun` would reject it now. */
export function isBlocked({ latestDueAt }: Job, { now }: Context): boolean {
  return latestDueAt > now + MAX_AHEAD_MS;
}

/**
 * Splits the unfinished runs of a job: a run is `running` if it still holds its lock, and
 * `interrupted` otherwise.
 */
export function runsOf(tables: Readable, name: string, job: Job) {
  const running = job.running.filter(
    (run) => firstClaim(tables, lockOfRun(name, run))?.claim.id === run.id,
  );
  return { running, interrupted: job.running.filter((run) => !running.includes(run)) };
}

export function describeInterruption({ dueAt, owner }: Run): IncompleteRun {
  return { reason: "interrupted", dueAt, owner };
}

type Request = { readonly job: Job; readonly input: StartInput };

/** Applies the rules of the job to a due time: starts it, skips it, or tells the caller to wait. */
function decideStart(tables: Writable, request: Request, context: Context): Started {
  const { job, input } = request;
  const { name, id, dueAt, maxRuns = Number.POSITIVE_INFINITY, minGapMs = 0 } = input;
  const isDuplicateCall = job.running.some((run) => run.id === id);
  if (isDuplicateCall) return grantRun(tables, request, context);
  if (input.manualLock === undefined) {
    if (dueAt <= job.latestDueAt || job.countedRuns >= maxRuns) return {};
    if (job.latestRun > 0 && dueAt < job.latestDueAt + minGapMs) return {};
    if (isOvertakenDuringWait(tables, input)) return {};
    const holdsLock = (run: Run) => firstLiveClaim(tables, lockOfRun(name, run)) !== undefined;
    if (input.noOverlap === true && job.running.some(holdsLock)) {
      // Record the skipped due time. Otherwise a slower node could still start it, or the next
      // run would report it as missed.
      tables.lockJobs.set(name, { ...job, latestDueAt: dueAt });
      return { overlaps: true };
    }
    if (awaitsSlowerClock(request)) return { retryInMs: AWAIT_PREVIOUS_MS };
  }
  return grantRun(tables, { job: withNewRun(tables, request), input }, context);
}

/**
 * Acquires the lock of a run, and stores the job only if the lock is granted. A run that was
 * recorded without its lock would count as interrupted.
 */
function grantRun(
  tables: Writable,
  { job, input }: { readonly job: Job; readonly input: RetryInput },
  context: Context,
): Started {
  const retryInMs = restoreWaitMs(tables, input.ttlMs);
  if (retryInMs > 0) return { retryInMs };
  const claim = { ...input, name: lockOfRun(input.name, input), waits: false };
  const grant = acquire(tables, claim, context);
  if (grant.token === undefined) return grant;
  tables.lockJobs.set(input.name, job);
  const unreported = job.incomplete.filter(({ foundBy }) => foundBy > job.finishedRun);
  const attempt = job.running.find(({ id }) => id === input.id)?.attempt ?? 1;
  return { ...grant, attempt, incomplete: unreported.map(({ run }) => run) };
}

/** Returns the job with a new run, and with the incomplete runs that this run detects. */
function withNewRun(tables: Readable, { job, input }: Request): Job {
  const { id, owner, dueAt, manualLock } = input;
  const number = job.latestRun + 1;
  const run = { number, dueAt, owner, id, attempt: 1 };
  const isManual = manualLock !== undefined;
  const abandoned = findAbandoned(tables, { job, input });
  const remaining = job.running.filter((each) => !abandoned.includes(each));
  const missed = isManual ? [] : findMissed({ job, input });
  const found = [...abandoned.map(describeInterruption), ...missed];
  const incomplete = [...job.incomplete, ...found.map((each) => ({ run: each, foundBy: number }))];
  const withRun = {
    ...job,
    latestRun: number,
    running: append(remaining, isManual ? { ...run, manualLock } : run),
    incomplete: incomplete.slice(-MAX_INCOMPLETE),
  };
  const countedRuns = input.maxRuns === undefined ? 0 : job.countedRuns + 1;
  return isManual ? withRun : { ...withRun, latestDueAt: dueAt, countedRuns };
}

/**
 * Returns the interrupted runs that a new run removes from the job and reports. They never start
 * again.
 */
function findAbandoned(tables: Readable, { job, input }: Request): readonly Run[] {
  const { interrupted } = runsOf(tables, input.name, job);
  const isManual = input.manualLock !== undefined;
  const spent = isManual ? [] : interrupted.filter((each) => !mayRetry(each, input));
  // If the list is full, give up the oldest interrupted run. Otherwise every start would be
  // rejected. A rejection does not name the runs to retry, so no node would retry them, and
  // the list would stay full for ever.
  const isFull = job.running.length - spent.length >= MAX_RUNNING;
  return isFull ? interrupted.slice(0, 1) : spent;
}

function append(running: readonly Run[], run: Run): Run[] {
  if (running.length >= MAX_RUNNING) throw rejection("QUORATE_BUSY", { maxRunning: MAX_RUNNING });
  return [...running, run];
}

/** Returns a report of the due times before this run that no node has started, if any. */
function findMissed({ job, input }: Request): IncompleteRun[] {
  const { dueAt, previousDueAt } = input;
  // A scheduler that prevents overlap does not request the due times during its own run. These due
  // times were skipped on purpose, so they do not count as missed.
  const busyUntil = input.noOverlap === true ? (job.lastRun?.finishedAt ?? 0) : 0;
  const after = Math.max(job.latestDueAt, busyUntil);
  // After its clock was set back, a scheduler can name a previous due time in the future.
  const isMissed = after < previousDueAt && previousDueAt < dueAt;
  return isMissed ? [{ reason: "missed", dueAt: previousDueAt, after }] : [];
}

/**
 * Returns true if a node with a slower clock may be about to request the previous due time.
 *
 * If the later due time started now, the previous due time could never start. A gap of more than a
 * minute is no reason to wait: its cause is an outage, not a difference between clocks.
 */
function awaitsSlowerClock(request: Request): boolean {
  const { job, input } = request;
  const isShortGap = input.previousDueAt - job.latestDueAt <= MAX_AHEAD_MS;
  return input.awaitsPrevious === true && isShortGap && findMissed(request).length > 0;
}

/**
 * Returns true if the wait after a restore outlasts the next due time. Such due times would pile
 * up, and then all start at once. The next run reports them as missed.
 */
function isOvertakenDuringWait(tables: Writable, input: StartInput): boolean {
  const periodMs = input.dueAt - input.previousDueAt;
  const hasPeriod = input.previousDueAt > 0 && periodMs > 0;
  return hasPeriod && restoreWaitMs(tables, input.ttlMs) > periodMs;
}

function mayRetry(run: Run, { maxAttempts = 1 }: JobRules): boolean {
  return run.manualLock === undefined && run.attempt < maxAttempts;
}

/** Returns the record of a new job. Due times before `firstDueAt` do not count as missed. */
function emptyJob(firstDueAt: number): Job {
  const counts = { latestRun: 0, finishedRun: 0, countedRuns: 0 };
  return { latestDueAt: firstDueAt - 1, ...counts, running: [], incomplete: [] };
}
