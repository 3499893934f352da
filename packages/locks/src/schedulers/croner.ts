// The guard for Croner jobs. It takes its due times and options from the `Cron` instance.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { jobFields, type JobOptions, type JobRun, type RunOptions } from "../jobs/options.ts";
import { quietOnClose } from "../jobs/quiet-close.ts";
import type { Locks } from "../locks.ts";
import { nextSecond } from "./due-times.ts";

/** The subset of Croner's `Cron` class that the guard uses. */
export type CronerJob = {
  readonly name: string | undefined;
  readonly options: {
    readonly protect?: unknown;
    readonly catch?: unknown;
    readonly maxRuns?: number;
    readonly interval?: number;
  };
  previousRuns(count: number, before: Date): Date[];
  getPattern(): string | undefined;
  isStopped(): boolean;
  stop(): void;
};

/** Fields on `Cron` that the guard needs but that aren't part of Croner's public API. */
type Internals = {
  readonly constructor: new (pattern: string, options: object) => CronerJob;
  readonly fn: unknown;
  readonly _states: { readonly currentTimeout: unknown; maxRuns: number };
};

const jobOptions = schema.exactObject<JobOptions>(jobFields);

/**
 * Returns a callback for a named `Cron` that runs `work` on only one node for each due time. `work`
 * receives the run and Croner's `context`. See the guide for how each `Cron` option behaves across
 * nodes.
 *
 * Errors are passed to Croner's `catch` option. If that isn't set, cluster errors are passed to
 * `onError`.
 *
 * @example
 * new Cron("0 3 * * *", { name: "report", protect: true }, once(locks(node), report));
 */
export function once<Context = undefined>(
  locks: Locks,
  work: (run: JobRun, context: Context) => unknown,
  options: JobOptions = {},
): (job: CronerJob, context: Context) => Promise<void> {
  checkArgument(schema.port("a `Locks` instance", "runOnce"), "locks", locks);
  checkArgument(schema.callback, "work", work);
  checkArgument(jobOptions, "options", options);
  return async function guard(job, context) {
    checkArgument(schema.text, "the Cron's `name` option", job.name);
    const now = locks.clock.wallTime();
    const onError = options.onError ?? catcherOf(job) ?? locks.logError;
    const isManual = isTriggered(job, guard);
    const timing = isManual
      ? { dueAt: Math.floor(now), isManual }
      : { ...dueTimesOf(job, now), ...countInCluster(job) };
    const run = { ...protectionOf(job), ...options, ...timing, onError };
    let hasStarted = false;
    const begin = (started: JobRun) => {
      hasStarted = true;
      return work(started, context);
    };
    try {
      await locks.runOnce(String(job.name), run, isManual ? begin : quietOnClose(begin));
    } catch (error) {
      // Unless the `catch` option is set, rejecting here terminates the process. That's Croner's
      // normal behaviour when a job throws, but a cluster outage shouldn't have the same effect.
      if (hasStarted || Boolean(job.options.catch) || isManual) throw error;
      onError(error);
    }
  };
}

/**
 * Returns true if the guard was invoked manually through `trigger()` rather than by the schedule.
 *
 * Croner only sets the next timer after the callback returns, so a job has no timer during a
 * scheduled call. That test is only reliable if the guard is the callback itself. A wrapper might
 * call the guard later, so calls through a wrapper are always treated as scheduled.
 */
function isTriggered(job: CronerJob, guard: unknown): boolean {
  const { fn, _states: states } = internalsOf(job);
  return fn === guard && (states.currentTimeout !== undefined || job.isStopped());
}

function dueTimesOf(job: CronerJob, now: number): RunOptions {
  const before = new Date(nextSecond(now));
  const { interval = 0 } = job.options;
  const pattern = job.getPattern();
  if (interval <= 1 || pattern === undefined) {
    const [dueAt, previousDueAt] = job.previousRuns(2, before).map(Number);
    return { dueAt: Number(dueAt), previousDueAt };
  }
  // Each node measures `interval` from its own last call, so different nodes fire on different
  // matches of the pattern. Use the most recent match as the due time and let the cluster enforce
  // the gap. The second `Cron` has no callback and is only used to calculate that match.
  const Cron = internalsOf(job).constructor;
  const [dueAt] = new Cron(pattern, { ...job.options, interval: 0 }).previousRuns(1, before);
  return { dueAt: Number(dueAt), minGapMs: interval * 1000 };
}

/**
 * Makes the cluster responsible for counting runs towards `maxRuns`. Croner counts every call as a
 * run, including those that the cluster skips, so it would otherwise stop the job too early.
 */
function countInCluster(job: CronerJob): Pick<RunOptions, "maxRuns" | "onRunsLeft"> {
  const { maxRuns = Number.POSITIVE_INFINITY } = job.options;
  if (maxRuns === Number.POSITIVE_INFINITY) return {};
  const { _states: states } = internalsOf(job);
  states.maxRuns += 1;
  const onRunsLeft = (runsLeft: number) => {
    states.maxRuns = runsLeft;
    if (runsLeft === 0) {
      job.stop();
    }
  };
  return { maxRuns, onRunsLeft };
}

function protectionOf(job: CronerJob): Pick<RunOptions, "noOverlap" | "onOverlap"> {
  const { protect } = job.options;
  if (typeof protect !== "function") return { noOverlap: Boolean(protect) };
  return { noOverlap: true, onOverlap: () => void protect(job) };
}

function catcherOf(job: CronerJob): ((error: unknown) => void) | undefined {
  const { catch: catcher } = job.options;
  if (typeof catcher === "function") return (error) => void catcher(error, job);
  return catcher === true ? () => {} : undefined;
}

function internalsOf(job: CronerJob): Internals {
  checkArgument(schema.object({ _states: schema.anyObject }), "the Croner 11 job", job);
  return job as unknown as Internals; // checked above
}
