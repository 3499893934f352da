// The guard for jobs of Croner. It reads the due times and the options from the `Cron`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { jobFields, type JobOptions, type JobRun, type RunOptions } from "../jobs/options.ts";
import { quietOnClose } from "../jobs/quiet-close.ts";
import type { Locks } from "../locks.ts";
import { nextSecond } from "./due-times.ts";

/** The part of a `Cron` that the guard uses. */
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

/** The fields of a `Cron` that the guard needs, but that Croner does not declare as public. */
type Internals = {
  readonly constructor: new (pattern: string, options: object) => CronerJob;
  readonly fn: unknown;
  readonly _states: { readonly currentTimeout: unknown; maxRuns: number };
};

const jobOptions = schema.exactObject<JobOptions>(jobFields);

/**
 * Returns a callback for a named `Cron`. The callback runs `work` on one node for each due
 * time, and passes the run and Croner's `context` to it. The guide lists how the options of the
 * `Cron` apply across nodes.
 *
 * Errors go to Croner's option `catch`. Without that option, errors of the cluster go to `onError`.
 *
 * @example
 * new Cron("0 3 * * *", { name: "report", protect: true }, once(locks(node), report));
 */
export function once<Context = undefined>(
  locks: Locks,
  work: (run: JobRun, context: Context) => unknown,
  options: JobOptions = {},
): (job: CronerJob, context: Context) => Promise<void> {
  checkArgument(schema.port("Locks", "runOnce"), "locks", locks);
  checkArgument(schema.callback, "work", work);
  checkArgument(jobOptions, "options", options);
  return async function guard(job, context) {
    checkArgument(schema.text, "the option name of the Cron", job.name);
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
      // Without the option `catch`, a rejection of this callback ends the process. That is Croner's
      // behaviour for an error of the work, but an outage of the cluster must not cause it.
      if (hasStarted || Boolean(job.options.catch) || isManual) throw error;
      onError(error);
    }
  };
}

/**
 * Returns true if `trigger()` has called the guard, and not the schedule.
 *
 * During a scheduled call, the job has no timer: Croner sets the next timer after the callback has
 * returned. This test works only if the guard is the callback itself. A wrapper may call the guard
 * later, so all calls through a wrapper count as scheduled.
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
  // Each node counts the option `interval` from its own last call, so the nodes fire at
  // different matches of the pattern. Take the latest match as the due time, and let the cluster
  // enforce the gap. The second `Cron` has no callback, so it only calculates.
  const Cron = internalsOf(job).constructor;
  const [dueAt] = new Cron(pattern, { ...job.options, interval: 0 }).previousRuns(1, before);
  return { dueAt: Number(dueAt), minGapMs: interval * 1000 };
}

/**
 * Moves the count for `maxRuns` into the cluster. Croner counts each call as a run, even if the
 * cluster skips it, so Croner alone would stop the job too early.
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
  checkArgument(schema.object({ _states: schema.anyObject }), "the Cron of croner 11", job);
  return job as unknown as Internals; // checked above
}
