// A guard for jobs of `croner`. It reads the due times and the options from the job.

import { checkArgument, shape } from "@quorate/contracts/internal";
import { nextSecond } from "./due-times.ts";
import type { Locks } from "../locks.ts";
import { quietOnClose } from "../jobs/quiet-close.ts";
import { jobMembers, type JobOptions, type JobRun, type RunOptions } from "../jobs/runner.ts";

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

/** Members that croner does not declare as public. */
type Internals = {
  readonly constructor: new (pattern: string, options: object) => CronerJob;
  readonly fn: unknown;
  readonly _states: { readonly currentTimeout: unknown; maxRuns: number };
};

const jobOptions = shape.exactObject<JobOptions>(jobMembers);

/**
 * Returns a callback for a `Cron` with a name, which runs `work` on one instance. The work receives
 * its run and croner's `context`. The options of the `Cron` hold across instances: see the README.
 * Errors go to croner's `catch`. Without it, errors of the cluster go to `onError`.
 *
 * @example
 * new Cron("0 3 * * *", { name: "report", protect: true }, once(locks(node), report));
 */
export function once<Context = undefined>(
  locks: Locks,
  work: (run: JobRun, context: Context) => unknown,
  options: JobOptions = {},
): (job: CronerJob, context: Context) => Promise<void> {
  checkArgument(shape.port("Locks", "runOnce"), "locks", locks);
  checkArgument(shape.callback, "work", work);
  checkArgument(jobOptions, "options", options);
  return async function guard(job, context) {
    checkArgument(shape.text, "the option name of the Cron", job.name);
    const now = locks.clock.wallTime();
    const onError = options.onError ?? catcherOf(job);
    const timing = isTriggered(job, guard)
      ? { dueAt: Math.floor(now), isManual: true }
      : { ...dueTimesOf(job, now), ...countInCluster(job) };
    const run = { ...protectionOf(job), ...options, ...timing, onError };
    let hasStarted = false;
    const begin = (started: JobRun) => {
      hasStarted = true;
      return work(started, context);
    };
    try {
      await locks.runOnce(
        String(job.name),
        run,
        "isManual" in timing ? begin : quietOnClose(begin),
      );
    } catch (error) {
      // Without `catch`, a rejection ends the process. An outage of the cluster must not do that.
      if (hasStarted || Boolean(job.options.catch) || "isManual" in timing) throw error;
      onError(error);
    }
  };
}

/**
 * Returns true for a call by `trigger()`. A job that fires has no timer until its callback has
 * returned. A wrapper may call the guard later than that, so its calls count as scheduled.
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
  // Each instance counts the interval from its own last call, so the instances fire at different
  // matches of the pattern. A job without a callback only calculates.
  const Cron = internalsOf(job).constructor;
  const [dueAt] = new Cron(pattern, { ...job.options, interval: 0 }).previousRuns(1, before);
  return { dueAt: Number(dueAt), minGapMs: interval * 1000 };
}

/** Croner counts each call as a run, even if the cluster skips it. It would stop too early. */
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

function catcherOf(job: CronerJob): (error: unknown) => void {
  const { catch: catcher } = job.options;
  if (typeof catcher === "function") return (error) => void catcher(error, job);
  return catcher === true ? () => {} : console.error;
}

function internalsOf(job: CronerJob): Internals {
  checkArgument(shape.object({ _states: shape.anyObject }), "the Cron of croner 11", job);
  return job as unknown as Internals; // checked above
}
