// The cluster side of run-once jobs. See jobs/runner.ts for the client side.
//
// Each job records its latest due time and only starts runs for later ones. Every run holds its own
// lock, and counts as interrupted if it loses that lock before finishing.
//
// Due times are timestamps, so they depend on wall clocks. If the leader and the requesting node
// both have fast clocks, a run can start for a due time that's still in the future, which blocks
// every due time before it. `startRun` reports when a job is blocked in this way, and `resetJob`
// unblocks it.

import { type Context, type ReadableTables, rejection, type WritableTables } from "@quorate/state";
import { privateTable } from "@quorate/state/internal";
import { firstClaim, firstLiveClaim, remainingMs } from "./claims.ts";
import type { ClaimInput, ClaimName } from "./inputs.ts";
import { acquire, type Grant, queueTables, release } from "./queue.ts";
import { restoreWaitMs } from "./restore-wait.ts";

/**
 * Describes a run that was interrupted, or a range of runs that were missed. Times are in
 * milliseconds since the Unix epoch.
 */
export type IncompleteRun =
  /** The owner lost the run's lock. It may have done none, some or all of the work. */
  | { readonly reason: "interrupted"; readonly dueAt: number; readonly owner: string }
  /** No node started the runs due between `after` (exclusive) and `dueAt` (inclusive). */
  | { readonly reason: "missed"; readonly dueAt: number; readonly after: number };

/**
 * A run that finished while it still held its lock. Times are in milliseconds since the Unix epoch.
 */
export type FinishedRun = {
  readonly dueAt: number;
  readonly owner: string;
  /** When the run finished, according to the leader's clock. */
  readonly finishedAt: number;
  readonly status: "succeeded" | "failed";
};

/** A run that has started but not yet finished. */
type Run = {
  /**
   * The run's sequence number within the job. Runs can't be ordered by due time, because resetting
   * a job moves its due time backwards.
   */
  readonly number: number;
  readonly dueAt: number;
  readonly owner: string;
  /** The ID of the claim on this run's lock. */
  readonly id: string;
  /** The attempt number for this due time, starting at 1. */
  readonly attempt: number;
  /** The lock name, if this is a manual run rather than a scheduled one. */
  readonly manualLock?: string;
};

/** A record in the jobs table. */
export type Job = {
  readonly latestDueAt: number;
  /** The sequence number of the most recently started run. */
  readonly latestRun: number;
  /**
   * The highest sequence number of any finished run. That run's owner has already reported every
   * incomplete run whose `foundBy` is less than or equal to this.
   */
  readonly finishedRun: number;
  /** The number of scheduled runs that have started since `maxRuns` was set on the job. */
  readonly countedRuns: number;
  readonly running: readonly Run[];
  /**
   * Missed and interrupted runs. `foundBy` is the sequence number of the run that detected each
   * one.
   */
  readonly incomplete: readonly { readonly run: IncompleteRun; readonly foundBy: number }[];
  readonly lastRun?: FinishedRun;
};

/** Rules that control when a job runs. Nodes send them with every request to start a run. */
export type JobRules = {
  /** If true, a run is skipped when the job is already running on any node. Defaults to false. */
  readonly noOverlap?: boolean | undefined;
  /**
   * The maximum number of attempts for each due time, from 1 to 100. Only interrupted runs are
   * retried, not runs that throw. Defaults to 1.
   */
  readonly maxAttempts?: number | undefined;
  /**
   * The maximum number of scheduled runs, counted across all nodes. By default, there's no limit.
   */
  readonly maxRuns?: number | undefined;
  /**
   * Skips a run that is due less than this many milliseconds after the job's latest due time.
   * Defaults to 0.
   */
  readonly minGapMs?: number | undefined;
};

export type RetryInput = ClaimInput & JobRules & { readonly dueAt: number };
export type StartInput = RetryInput & {
  /** The due time before `dueAt`, or 0 if missed runs shouldn't be reported. */
  readonly previousDueAt: number;
  /** True if a node with a slower clock might still request `previousDueAt`. */
  readonly awaitsPrevious?: boolean | undefined;
  /** The lock name for a manual run. Manual runs bypass the job's rules and always start. */
  readonly manualLock?: string | undefined;
};
export type FinishInput = ClaimName & { readonly hasFailed?: boolean };

/**
 * The result of `startRun` or `retryRun`. If it includes a token, the caller should run the job.
 */
export type Started = Grant & {
  /** The attempt number for this due time, starting at 1. Set whenever `token` is. */
  readonly attempt?: number;
  /** Missed or interrupted runs that the caller is responsible for reporting. */
  readonly incomplete?: readonly IncompleteRun[];
  /** Set if the run was skipped because of `noOverlap`. */
  readonly overlaps?: true;
  /** The number of runs remaining under `maxRuns`. Only set if the job uses that option. */
  readonly runsLeft?: number;
  /** The due times of unfinished runs that can be retried if they're interrupted. */
  readonly retryable?: readonly number[];
};

/** The details attached to a `QUORATE_JOB_BLOCKED` rejection. */
export type Blocked = { readonly name: string; readonly latestDueAt: number; readonly now: number };

export const jobTables = { ...queueTables, lockJobs: privateTable<Job>("locks.jobs") };
type Readable = ReadableTables<typeof jobTables>;
type Writable = WritableTables<typeof jobTables>;

const MAX_INCOMPLETE = 32;
const MAX_RUNNING = 32;
/** How far a node's clock is allowed to be ahead of the leader's. */
const MAX_AHEAD_MS = 60_000;
/** The retry interval for a caller that is waiting for another node to start the previous run. */
const AWAIT_PREVIOUS_MS = 100;

/** Returns the name of a run's lock. */
export function lockOfRun(name: string, run: Pick<StartInput, "dueAt" | "manualLock">): string {
  return run.manualLock ?? `${name}@${run.dueAt}`;
}

/**
 * Grants a run to the first caller that requests its due time. If that caller retries the call, it
 * receives the same grant again.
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
 * Grants an interrupted run to the first caller that asks to retry it. If the run is still in
 * progress, the caller is told to wait. Returns an empty result if the run has finished or has no
 * attempts left.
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

/** Records that a run has finished and releases its lock. */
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
 * Unblocks a job so that it resumes at the first due time after the current time. Earlier due times
 * are still skipped, because they may have already run before the job became blocked.
 *
 * If the job isn't blocked, this does nothing and returns false.
 */
export function resetJob(
  tables: Writable,
  { name }: { readonly name: string },
  context: Context,
): boolean {
  const job = tables.lockJobs.get(name);
  if (job === undefined || !isBlocked(job, context)) return false;
  const { now } = context;
  // The run that started early will have recorded all the due times before it as missed. Trim those
  // records back to the current time, since the later due times can now run after all.
  const incomplete = job.incomplete.flatMap((found) => {
    const { run } = found;
    if (run.reason !== "missed" || run.dueAt <= now) return [found];
    return run.after < now ? [{ ...found, run: { ...run, dueAt: now } }] : [];
  });
  tables.lockJobs.set(name, { ...job, latestDueAt: now, incomplete });
  return true;
}

/**
 * Returns true if the job's latest due time is so far in the future that `startRun` would currently
 * reject it.
 */
export function isBlocked({ latestDueAt }: Job, { now }: Context): boolean {
  return latestDueAt > now + MAX_AHEAD_MS;
}

/**
 * Splits a job's unfinished runs into those that still hold their lock (`running`) and those that
 * have lost it (`interrupted`).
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

/**
 * Applies the job's rules to decide whether to start a run, skip it, or tell the caller to wait.
 */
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
      // Record the skipped due time. Otherwise a slower node could still start it, or the next run
      // would report it as missed.
      tables.lockJobs.set(name, { ...job, latestDueAt: dueAt });
      return { overlaps: true };
    }
    if (awaitsSlowerClock(request)) return { retryInMs: AWAIT_PREVIOUS_MS };
  }
  return grantRun(tables, { job: withNewRun(tables, request), input }, context);
}

/**
 * Acquires a run's lock, and only stores the updated job if the lock is granted. If the run were
 * recorded without its lock, it would appear to have been interrupted.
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

/**
 * Returns a copy of the job with a new run added, along with any missed or interrupted runs
 * detected in the process.
 */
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
 * Returns the interrupted runs that should be given up on when a new run starts. They're removed
 * from the job and reported, and are never retried.
 */
function findAbandoned(tables: Readable, { job, input }: Request): readonly Run[] {
  const { interrupted } = runsOf(tables, input.name, job);
  const isManual = input.manualLock !== undefined;
  const spent = isManual ? [] : interrupted.filter((each) => !mayRetry(each, input));
  // If the list of unfinished runs is full, abandon the oldest interrupted one. Otherwise every new
  // run would be rejected, and since a rejection doesn't tell nodes which runs to retry, the list
  // would stay full forever.
  const isFull = job.running.length - spent.length >= MAX_RUNNING;
  return isFull ? interrupted.slice(0, 1) : spent;
}

function append(running: readonly Run[], run: Run): Run[] {
  if (running.length >= MAX_RUNNING) throw rejection("QUORATE_BUSY", { maxRunning: MAX_RUNNING });
  return [...running, run];
}

/** Returns the range of due times before this run that no node started, if there are any. */
function findMissed({ job, input }: Request): IncompleteRun[] {
  const { dueAt, previousDueAt } = input;
  // A scheduler that prevents overlapping runs doesn't request due times while the job is running.
  // Those were skipped deliberately, so don't count them as missed.
  const busyUntil = input.noOverlap === true ? (job.lastRun?.finishedAt ?? 0) : 0;
  const after = Math.max(job.latestDueAt, busyUntil);
  // If a scheduler's clock has jumped backwards, its previous due time can be in the future.
  const isMissed = after < previousDueAt && previousDueAt < dueAt;
  return isMissed ? [{ reason: "missed", dueAt: previousDueAt, after }] : [];
}

/**
 * Returns true if a node with a slower clock may be about to request the previous due time.
 *
 * Starting the later run now would prevent the previous one from ever starting. There's no point in
 * waiting if the gap is more than a minute, because that indicates an outage rather than clock
 * skew.
 */
function awaitsSlowerClock(request: Request): boolean {
  const { job, input } = request;
  const isShortGap = input.previousDueAt - job.latestDueAt <= MAX_AHEAD_MS;
  return input.awaitsPrevious === true && isShortGap && findMissed(request).length > 0;
}

/**
 * Returns true if the post-restore wait will last beyond the job's next due time. These runs are
 * skipped because they would otherwise pile up and all start at once. The next run reports them as
 * missed.
 */
function isOvertakenDuringWait(tables: Writable, input: StartInput): boolean {
  const periodMs = input.dueAt - input.previousDueAt;
  const hasPeriod = input.previousDueAt > 0 && periodMs > 0;
  return hasPeriod && restoreWaitMs(tables, input.ttlMs) > periodMs;
}

function mayRetry(run: Run, { maxAttempts = 1 }: JobRules): boolean {
  return run.manualLock === undefined && run.attempt < maxAttempts;
}

/**
 * Returns the initial record for a new job. Due times before `firstDueAt` don't count as missed.
 */
function emptyJob(firstDueAt: number): Job {
  const counts = { latestRun: 0, finishedRun: 0, countedRuns: 0 };
  return { latestDueAt: firstDueAt - 1, ...counts, running: [], incomplete: [] };
}
