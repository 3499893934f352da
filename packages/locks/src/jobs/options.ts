// Options for jobs and individual runs, and the argument that is passed to a job's `work` function.

import { schema } from "@quorate/contracts/adapter-kit";
import * as inputs from "../state/inputs.ts";
import type { IncompleteRun, JobRules } from "../state/jobs.ts";

/** Options accepted by `every`, `runOnce` and all scheduler guards. */
export type JobOptions = Pick<JobRules, "noOverlap" | "maxAttempts"> & {
  /**
   * How long a run's lock stays held if the node running it dies, in milliseconds. Must be between
   * 100 ms and 24 hours. Defaults to 10,000.
   */
  readonly ttlMs?: number;
  /**
   * Called at least once for each run that was missed or interrupted, on whichever node starts a
   * later run. Must not throw. By default, a warning is logged.
   */
  readonly onIncomplete?: (run: IncompleteRun & { readonly name: string }) => void;
  /**
   * Called with errors that have no caller to be thrown to, such as an error from a retried run. By
   * default, the error is logged.
   */
  readonly onError?: (error: unknown) => void;
};

/** Options for `runOnce`. */
export type RunOptions = JobOptions &
  JobRules & {
    /**
     * The time the run is scheduled for, in milliseconds since the Unix epoch. This identifies the
     * run, so every node must compute the same value.
     */
    readonly dueAt: number;
    /** The previous scheduled time before `dueAt`. If omitted, missed runs aren't reported. */
    readonly previousDueAt?: number | undefined;
    /**
     * Runs the job on this node outside its schedule, without consuming a due time. If `noOverlap`
     * is set, scheduled runs are skipped while the manual run is in progress.
     *
     * @internal
     */
    readonly isManual?: boolean;
    /**
     * Called if the run is skipped because of `noOverlap`. Only the first node to request the due
     * time gets this callback.
     *
     * @internal
     */
    readonly onOverlap?: () => void;
    /**
     * Called before `work` with the number of runs remaining under `maxRuns`.
     *
     * @internal
     */
    readonly onRunsLeft?: (runsLeft: number) => void;
  };

/** The argument passed to a job's `work` function. */
export type JobRun = {
  /** The fencing token for this run's lock. */
  readonly token: number;
  /** Aborts if the run loses its lock. */
  readonly signal: AbortSignal;
  /** The time the run was scheduled for, in milliseconds since the Unix epoch. */
  readonly dueAt: number;
  /**
   * The attempt number, starting at 1. It's only higher when an interrupted run is retried under
   * `maxAttempts`.
   */
  readonly attempt: number;
};

/**
 * The function that does a job's work. If it returns a promise, the run lasts until the promise
 * settles.
 */
export type Work = (run: JobRun) => unknown;

const { callback, exactObject, flag, optional } = schema;

/** Schemas for the `JobOptions` fields. Each guard extends these with its own options. */
export const jobFields = {
  ttlMs: optional(inputs.ttlMs),
  noOverlap: inputs.jobRules.noOverlap,
  maxAttempts: inputs.jobRules.maxAttempts,
  onIncomplete: optional(callback),
  onError: optional(callback),
};

export const runOptions = exactObject<RunOptions>({
  ...jobFields,
  ...inputs.jobRules,
  dueAt: inputs.natural,
  previousDueAt: optional(inputs.natural),
  isManual: optional(flag),
  onOverlap: optional(callback),
  onRunsLeft: optional(callback),
});
