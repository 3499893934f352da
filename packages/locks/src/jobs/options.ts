// The options of jobs and runs, and the argument that the work of a job receives.

import { schema } from "@quorate/contracts/adapter-kit";
import * as inputs from "../state/inputs.ts";
import type { IncompleteRun, JobRules } from "../state/jobs.ts";

/** The options that `every`, `runOnce` and all guards accept. */
export type JobOptions = Pick<JobRules, "noOverlap" | "maxAttempts"> & {
  /**
   * How long a run keeps its lock after its node has died, from 100 ms to 24 hours. Default
   * 10 000.
   */
  readonly ttlMs?: number;
  /**
   * Called at least once for each incomplete run, on the node that starts a later run. Must not
   * throw. Default: prints a warning.
   */
  readonly onIncomplete?: (run: IncompleteRun & { readonly name: string }) => void;
  /**
   * Called with errors that no caller awaits, such as the error of a retried run. Default: prints
   * the error.
   */
  readonly onError?: (error: unknown) => void;
};

/** The options of `runOnce`. */
export type RunOptions = JobOptions &
  JobRules & {
    /**
     * The scheduled time, in ms since 1970. It identifies the run, so all nodes must calculate
     * the same value.
     */
    readonly dueAt: number;
    /** The scheduled time before `dueAt`. Without it, missed due times are not reported. */
    readonly previousDueAt?: number | undefined;
    /**
     * Runs the work on this node, outside the schedule. The run uses up no due time. While it
     * is in progress, `noOverlap` skips due times.
     *
     * @internal
     */
    readonly isManual?: boolean;
    /**
     * Called if `noOverlap` skips the due time, on the first node that requests it.
     *
     * @internal
     */
    readonly onOverlap?: () => void;
    /**
     * Called before the work, with the number of runs that `maxRuns` still allows.
     *
     * @internal
     */
    readonly onRunsLeft?: (runsLeft: number) => void;
  };

/** The argument of the work of a job. */
export type JobRun = {
  /** The fencing token of the run's lock. */
  readonly token: number;
  /** Aborts when the run loses its lock. */
  readonly signal: AbortSignal;
  /** The scheduled time, in ms since 1970. */
  readonly dueAt: number;
  /** 1 for the first start, and higher if `maxAttempts` retries an interrupted run. */
  readonly attempt: number;
};

/** The work of a job. If it returns a promise, the run lasts until that promise settles. */
export type Work = (run: JobRun) => unknown;

const { callback, exactObject, flag, optional } = schema;

/** The schemas of the fields of `JobOptions`. Each guard adds the schemas of its own options. */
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
