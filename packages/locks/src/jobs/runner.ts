// The caller's side of jobs: asks for a due time, runs the work under the lock of the run, and
// repeats the interrupted runs of other instances. jobs.ts contains the rules of the cluster.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import * as inputs from "../state/inputs.ts";
import {
  type Blocked,
  type IncompleteRun,
  type JobRules,
  lockOfRun,
  type Started,
  type StartInput,
} from "../state/jobs.ts";
import { DEFAULT_TTL_MS, Lease, type LeaseParts, randomId } from "../leases/lease.ts";

/** The options of a job. */
export type JobOptions = Pick<JobRules, "noOverlap" | "maxAttempts"> & {
  /** How long a run outlives an instance that has died, from 100 ms to 24 hours. Default 10 000. */
  readonly ttlMs?: number;
  /**
   * Called at least once for each incomplete run, by the instance that starts a later one. Must not
   * throw. Default: prints it.
   */
  readonly onIncomplete?: (run: IncompleteRun & { readonly name: string }) => void;
  /** Called with errors that no caller awaits, as those of a repeated run. Default: prints them. */
  readonly onError?: (error: unknown) => void;
};

/** The options of one run of a job. */
export type RunOptions = JobOptions &
  JobRules & {
    /** The scheduled time in ms since 1970. It identifies the run, so all instances must agree. */
    readonly dueAt: number;
    /** The scheduled time before `dueAt`. Without it, missed due times are not reported. */
    readonly previousDueAt?: number | undefined;
    /** Runs the work here in any case, and uses up no due time. `noOverlap` sees the run. */
    readonly isManual?: boolean;
    /** Called if `noOverlap` skips the due time, on the first instance that asks for it. */
    readonly onOverlap?: () => void;
    /** Called before the work with the number of runs that `maxRuns` still allows. */
    readonly onRunsLeft?: (runsLeft: number) => void;
  };

/** The lock of a run, and its due time in ms since 1970. */
export type JobRun = {
  readonly token: number;
  readonly signal: AbortSignal;
  readonly dueAt: number;
  /** 1, or more if `maxAttempts` repeats an interrupted run. */
  readonly attempt: number;
};

/** The work of a job. */
export type Work = (run: JobRun) => unknown;

/** The work of a guard throws this if its scheduler has dropped the run. */
export class Interruption extends Error {}

type Request = { readonly name: string; readonly options: RunOptions; readonly work: Work };

/** The clocks of the instances may differ by this much without the loss of a due time. */
const MAX_CLOCK_OFFSET_MS = 2000;

const { callback, exactObject, flag, optional } = shape;
/** The shapes of `JobOptions`. Guards add those of their own options. */
export const jobMembers = {
  ttlMs: optional(inputs.ttlMs),
  noOverlap: inputs.jobRules.noOverlap,
  maxAttempts: inputs.jobRules.maxAttempts,
  onIncomplete: optional(callback),
  onError: optional(callback),
};
const runOptions = exactObject<RunOptions>({
  ...jobMembers,
  ...inputs.jobRules,
  dueAt: inputs.natural,
  previousDueAt: optional(inputs.natural),
  isManual: optional(flag),
  onOverlap: optional(callback),
  onRunsLeft: optional(callback),
});

export class Runner {
  readonly #parts: LeaseParts;
  /** The locks of the runs for which this instance has no answer yet. */
  readonly #asked = new Set<string>();
  /** The locks of the runs that this instance executes, or is ready to repeat. */
  readonly #attended = new Set<string>();
  /** For each job with `noOverlap`, the time at which its last run on this instance has ended. */
  readonly #busyUntil = new Map<string, number>();

  constructor(parts: LeaseParts) {
    this.#parts = parts;
  }

  /** See `Locks.runOnce`. */
  async runOnce(name: string, options: RunOptions, work: Work): Promise<boolean> {
    checkArgument(inputs.jobName, "name", name);
    checkArgument(runOptions, "options", options);
    checkArgument(callback, "work", work);
    const { activity } = this.#parts;
    if (options.isManual === true && !activity.startsRuns) {
      const message = `job "${name}" does not start, because its node, client or locks are closing`;
      throw new QuorateError({ code: "QUORATE_CLOSED", message });
    }
    if (!activity.startsRuns) return false;
    const run = this.#start({ name, options, work });
    activity.addRun(run);
    return run;
  }

  async #start(request: Request): Promise<boolean> {
    const { name, options } = request;
    const { dueAt, ttlMs = DEFAULT_TTL_MS } = options;
    const manualLock = options.isManual === true ? `${name}@${randomId().slice(-14)}` : undefined;
    const lease = new Lease(this.#parts, { name: lockOfRun(name, { dueAt, manualLock }), ttlMs });
    const previousDueAt = this.#previousDueAt(request);
    const input = { ...lease.claim, ...rulesOf(options), name, dueAt, previousDueAt, manualLock };
    const started = await this.#ask(lease, input);
    const { token, repeatable = [] } = started;
    for (const other of repeatable) {
      if (token === undefined || other !== dueAt) {
        this.#standBy({ ...request, options: { ...options, dueAt: other } });
      }
    }
    if (token === undefined) {
      notify(options, started);
      return false;
    }
    await this.#execute(request, lease, { ...started, token });
    return true;
  }

  async #ask(lease: Lease, input: StartInput): Promise<Started> {
    const { activity, caller, clock } = this.#parts;
    const previousLock = lockOfRun(input.name, { dueAt: input.previousDueAt });
    const previousAgeMs = Math.max(0, clock.wallTime() - input.previousDueAt);
    const awaitsUntilMs = clock.now() + MAX_CLOCK_OFFSET_MS - previousAgeMs;
    this.#asked.add(lease.claim.name);
    // A call without an answer may have started the run, so it is repeated even while closing.
    let wasToldToWait = false;
    try {
      return await lease.obtain(async (bounds): Promise<Started> => {
        if (wasToldToWait && !activity.startsRuns) return {};
        wasToldToWait = false;
        // After an election, the repeated calls of this instance arrive in any order.
        const awaitsPrevious = clock.now() < awaitsUntilMs || this.#asked.has(previousLock);
        const answer = await caller.call.locks.startRun({ ...input, awaitsPrevious }, bounds);
        wasToldToWait = answer.retryInMs !== undefined;
        return answer;
      }, input.ttlMs);
    } catch (error) {
      // Closing skips a due time. The scheduler must not log that as a failure.
      if (!activity.startsRuns && input.manualLock === undefined) return {};
      return explainBlock(error);
    } finally {
      this.#asked.delete(lease.claim.name);
    }
  }

  /** Returns 0 for a due time that the scheduler has skipped because of this instance's run. */
  #previousDueAt({ name, options }: Request): number {
    const { previousDueAt = 0 } = options;
    return previousDueAt > (this.#busyUntil.get(name) ?? 0) ? previousDueAt : 0;
  }

  async #execute(request: Request, lease: Lease, started: Started & { readonly token: number }) {
    const { name, options, work } = request;
    const { dueAt, onIncomplete = printIncomplete } = options;
    const { token, attempt = 1, incomplete = [] } = started;
    let hasFailed = false;
    let isDropped = false;
    this.#attended.add(lease.claim.name);
    try {
      notify(options, started);
      for (const found of incomplete) {
        onIncomplete({ name, ...found });
      }
      await work({ token, signal: lease.signal, dueAt, attempt });
    } catch (error) {
      hasFailed = true;
      isDropped = error instanceof Interruption;
      throw error;
    } finally {
      if (isDropped) {
        void lease.release();
      }
      const isRecorded = await this.#finish(lease, { name, hasFailed });
      this.#attended.delete(lease.claim.name);
      if (options.noOverlap === true) {
        this.#busyUntil.set(name, this.#parts.clock.wallTime());
      }
      if (!isRecorded && !isDropped && options.isManual !== true) {
        this.#standBy(request);
      }
    }
  }

  /** Returns false if the lock was lost first. The run then counts as interrupted. */
  async #finish(lease: Lease, run: { readonly name: string; readonly hasFailed: boolean }) {
    const { caller, activity } = this.#parts;
    const input = { ...run, id: lease.claim.id };
    try {
      await activity.checked(lease.send((bounds) => caller.call.locks.finishRun(input, bounds)));
      lease.end("QUORATE_LOCK_LOST", "the run has finished");
      return true;
    } catch {
      void lease.release();
      return false;
    }
  }

  /** Waits in the background until a run has finished, and repeats it if it is interrupted. */
  #standBy(request: Request): void {
    const { activity, caller } = this.#parts;
    const { maxAttempts = 1, onError = console.error } = request.options;
    const lock = lockOfRun(request.name, request.options);
    if (maxAttempts === 1 || this.#attended.has(lock)) return;
    if (!activity.startsRuns || caller.signal.aborted) return;
    const repetition = this.#repeat(request, lock).catch((error: unknown) => {
      if (!activity.isClosed && !caller.signal.aborted) {
        onError(error);
      }
    });
    activity.addRun(repetition);
  }

  async #repeat(request: Request, lock: string): Promise<void> {
    const { activity, caller } = this.#parts;
    const { name, options } = request;
    const lease = new Lease(this.#parts, { name: lock, ttlMs: options.ttlMs ?? DEFAULT_TTL_MS });
    const input = { ...lease.claim, ...rulesOf(options), name, dueAt: options.dueAt };
    this.#attended.add(lock);
    const started = await lease
      .obtain(
        async (bounds): Promise<Started> =>
          activity.startsRuns ? caller.call.locks.repeatRun(input, bounds) : {},
        Number.POSITIVE_INFINITY,
      )
      .finally(() => this.#attended.delete(lock));
    const { token } = started;
    if (token === undefined) return;
    const repeated = { ...request, options: { ...options, isManual: false } };
    await this.#execute(repeated, lease, { ...started, token });
  }
}

function rulesOf({ noOverlap, maxAttempts, maxRuns, minGapMs }: JobRules): JobRules {
  return { noOverlap, maxAttempts, maxRuns, minGapMs };
}

function notify({ onOverlap, onRunsLeft }: RunOptions, { overlaps, runsLeft }: Started): void {
  if (overlaps === true) {
    onOverlap?.();
  }
  if (runsLeft !== undefined) {
    onRunsLeft?.(runsLeft);
  }
}

/** A scheduler usually only prints its errors, so the message must contain the cause. */
function explainBlock(error: unknown): never {
  if (!isQuorateError(error) || error.code !== "QUORATE_JOB_BLOCKED") throw error;
  const details = error.details["refusal"] as Blocked; // the facts of this refusal
  const message =
    `job "${details.name}" is blocked: a wrong clock has started its due time ` +
    `${new Date(details.latestDueAt).toISOString()}, ` +
    `and the leader's clock now shows ${new Date(details.now).toISOString()}`;
  throw new QuorateError({ code: error.code, message, details, cause: error });
}

function printIncomplete(run: IncompleteRun & { readonly name: string }): void {
  const dueAt = new Date(run.dueAt).toISOString();
  if (run.reason === "interrupted") {
    console.warn(`job "${run.name}": the run of ${dueAt} was interrupted`);
    return;
  }
  const after = new Date(run.after).toISOString();
  console.warn(
    `job "${run.name}": every run after ${after} was missed, up to and including ${dueAt}`,
  );
}
