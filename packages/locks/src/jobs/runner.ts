// The client side of jobs. It claims a due time, runs the job while holding that run's lock, and
// retries runs that were interrupted on other nodes. See state/jobs.ts for the cluster side.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import { inEmptyContext, rethrowAtCaller } from "@quorate/contracts/internal";
import { Span } from "@quorate/state/internal";
import type { CallOptions } from "../caller.ts";
import { DEFAULT_TTL_MS, Lease, type LeaseParts, randomId } from "../leases/lease.ts";
import {
  type Blocked,
  type JobRules,
  lockOfRun,
  type Started,
  type StartInput,
} from "../state/jobs.ts";
import { jobLogOf } from "./log.ts";
import type { RunOptions, Work } from "./options.ts";

/**
 * Thrown by a guard's `work` function when the scheduler has dropped the run, so that the run is
 * recorded as interrupted rather than failed.
 */
export class Interruption extends Error {}

type Request = { readonly name: string; readonly options: RunOptions; readonly work: Work };

/** The maximum clock skew between nodes that can be tolerated without missing a run. */
const MAX_CLOCK_OFFSET_MS = 2000;
/**
 * Keeps a manual run's lock name within the 256-character limit, even if the job name uses all 240
 * characters.
 */
const MANUAL_SUFFIX_LENGTH = 14;

/** Starts job runs on behalf of a single `Locks` instance. */
export class Runner {
  readonly #parts: LeaseParts;
  /**
   * Lock names for runs that this node has requested but the cluster hasn't yet granted or skipped.
   */
  readonly #requestedLocks = new Set<string>();
  /** Lock names for runs that this node is executing or standing by to retry. */
  readonly #handledLocks = new Set<string>();
  /** For each `noOverlap` job, the time its most recent run on this node ended. */
  readonly #busyUntil = new Map<string, number>();

  constructor(parts: LeaseParts) {
    this.#parts = parts;
  }

  /** See `Locks.runOnce`. */
  async runOnce(name: string, options: RunOptions, work: Work): Promise<boolean> {
    const { activity } = this.#parts;
    if (options.isManual === true && !activity.startsRuns) {
      const message = `can't start job "${name}" because its node, client or \`Locks\` instance is closing`;
      throw new QuorateError({ code: "QUORATE_CLOSED", message, outcome: "none" });
    }
    if (!activity.startsRuns) return false;
    let hasBegun = false;
    const begin: Work = (context) => {
      hasBegun = true;
      return work(context);
    };
    // The run could be granted to any node, so don't let it inherit this caller's async context.
    const run = inEmptyContext(() => this.#start({ name, options, work: begin }));
    activity.addRun(run);
    // If we're inside an HTTP request, the run's writes must still count towards the request's
    // outcome, even if the job later fails.
    void this.#parts.caller.observeWrite?.(Promise.allSettled([run]));
    // Leave the stack trace alone if `work` threw the error, since it already shows the job's own
    // async call chain.
    return run.catch((error: unknown) =>
      hasBegun ? Promise.reject(error) : rethrowAtCaller(error),
    );
  }

  async #start(request: Request): Promise<boolean> {
    const { name, options } = request;
    const { dueAt, ttlMs = DEFAULT_TTL_MS } = options;
    const manualLock = options.isManual === true ? newManualLock(name) : undefined;
    const lease = new Lease(this.#parts, { name: lockOfRun(name, { dueAt, manualLock }), ttlMs });
    const previousDueAt = this.#previousDueAt(request);
    const input = { ...lease.claim, ...rulesOf(options), name, dueAt, previousDueAt, manualLock };
    const started = await this.#requestStart(lease, input);
    const { token, retryable = [] } = started;
    // Stand by to retry every unfinished run, other than the one we're about to execute.
    for (const other of retryable) {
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

  /** Keeps sending `startRun` until the cluster either grants or skips the due time. */
  async #requestStart(lease: Lease, input: StartInput): Promise<Started> {
    const { activity, caller, clock } = this.#parts;
    const previousLock = lockOfRun(input.name, { dueAt: input.previousDueAt });
    const previousAgeMs = Math.max(0, clock.wallTime() - input.previousDueAt);
    const awaitsUntilMs = clock.now() + MAX_CLOCK_OFFSET_MS - previousAgeMs;
    this.#requestedLocks.add(lease.claim.name);
    // During shutdown, only give up if the cluster has told this node to wait. A call that got no
    // response may have started the run, so it still has to be retried.
    let wasToldToWait = false;
    try {
      return await lease.obtain(async (callOptions): Promise<Started> => {
        if (wasToldToWait && !activity.startsRuns) return {};
        wasToldToWait = false;
        // Give the previous due time a chance to start first. A node with a slower clock may not
        // have requested it yet, and even this node's own calls can arrive out of order after an
        // election.
        const awaitsPrevious =
          clock.now() < awaitsUntilMs || this.#requestedLocks.has(previousLock);
        const result = await caller.call.locks.startRun({ ...input, awaitsPrevious }, callOptions);
        wasToldToWait = result.retryInMs !== undefined;
        return result;
      }, input.ttlMs);
    } catch (error) {
      // If the request fails during shutdown, skip the run so that the scheduler doesn't log it as
      // a failure.
      if (!activity.startsRuns && input.manualLock === undefined) return {};
      throw explainBlock(error);
    } finally {
      this.#requestedLocks.delete(lease.claim.name);
    }
  }

  /**
   * Returns the previous due time, which is used to report missed runs. Returns 0 if this node was
   * still running the job at that time, because the scheduler will have skipped it deliberately.
   */
  #previousDueAt({ name, options }: Request): number {
    const { previousDueAt = 0 } = options;
    return previousDueAt > (this.#busyUntil.get(name) ?? 0) ? previousDueAt : 0;
  }

  async #execute(request: Request, lease: Lease, started: Started & { readonly token: number }) {
    const { name, options, work } = request;
    const { dueAt, onIncomplete = jobLogOf(this.#parts.caller).onIncomplete } = options;
    const { token, attempt = 1, incomplete = [] } = started;
    let hasFailed = false;
    let isDropped = false;
    this.#handledLocks.add(lease.claim.name);
    try {
      notify(options, started);
      for (const found of incomplete) {
        onIncomplete({ name, ...found });
      }
      const attributes = {
        "quorate.job.name": name,
        "quorate.job.due_at": dueAt,
        "quorate.job.attempt": attempt,
        "quorate.node.id": this.#parts.caller.id,
      };
      const span = new Span(`job ${name}`, { kind: "internal", attributes });
      await span.around(() => work({ token, signal: lease.signal, dueAt, attempt }));
    } catch (error) {
      hasFailed = true;
      isDropped = error instanceof Interruption;
      throw error;
    } finally {
      if (isDropped) {
        void lease.release();
      }
      const isRecorded = await this.#finish(lease, { name, hasFailed });
      this.#handledLocks.delete(lease.claim.name);
      if (options.noOverlap === true) {
        this.#busyUntil.set(name, this.#parts.clock.wallTime());
      }
      if (!isRecorded && !isDropped && options.isManual !== true) {
        this.#standBy(request);
      }
    }
  }

  /**
   * Records that a run has finished. Returns false if the lock was lost first, in which case the
   * run counts as interrupted.
   */
  async #finish(lease: Lease, run: { readonly name: string; readonly hasFailed: boolean }) {
    const { caller, activity } = this.#parts;
    const input = { ...run, id: lease.claim.id };
    try {
      const finishing = lease.send((callOptions) =>
        caller.call.locks.finishRun(input, callOptions),
      );
      await activity.checkLeasesAfter(finishing);
      lease.end("QUORATE_LOCK_LOST", "the run has finished");
      return true;
    } catch {
      void lease.release();
      return false;
    }
  }

  /** Waits in the background for a run to finish, and retries it if it gets interrupted. */
  #standBy(request: Request): void {
    const { activity, caller } = this.#parts;
    const { maxAttempts = 1, onError = jobLogOf(caller).onError } = request.options;
    const lock = lockOfRun(request.name, request.options);
    if (maxAttempts === 1 || this.#handledLocks.has(lock)) return;
    if (!activity.startsRuns || caller.signal.aborted) return;
    const retry = this.#retry(request, lock).catch((error: unknown) => {
      if (!activity.isClosed && !caller.signal.aborted) {
        onError(error);
      }
    });
    activity.addRun(retry);
  }

  async #retry(request: Request, lock: string): Promise<void> {
    const { activity, caller } = this.#parts;
    const { name, options } = request;
    const lease = new Lease(this.#parts, { name: lock, ttlMs: options.ttlMs ?? DEFAULT_TTL_MS });
    const input = { ...lease.claim, ...rulesOf(options), name, dueAt: options.dueAt };
    this.#handledLocks.add(lock);
    const sendRetry = async (callOptions: CallOptions): Promise<Started> =>
      activity.startsRuns ? caller.call.locks.retryRun(input, callOptions) : {};
    const started = await lease
      .obtain(sendRetry, Number.POSITIVE_INFINITY)
      .finally(() => this.#handledLocks.delete(lock));
    const { token } = started;
    if (token === undefined) return;
    const retried = { ...request, options: { ...options, isManual: false } };
    await this.#execute(retried, lease, { ...started, token });
  }
}

/** Generates a unique lock name for a manual run. */
function newManualLock(jobName: string): string {
  return `${jobName}@${randomId().slice(-MANUAL_SUFFIX_LENGTH)}`;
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

/**
 * Adds the details of a `QUORATE_JOB_BLOCKED` rejection to its message, because schedulers usually
 * log nothing but the message. Other errors are returned unchanged.
 */
function explainBlock(error: unknown): unknown {
  if (!isQuorateError(error) || error.code !== "QUORATE_JOB_BLOCKED") return error;
  const details = error.details["rejection"] as Blocked; // guaranteed by the error code
  const message =
    `job "${details.name}" is blocked: an incorrect clock caused the run scheduled for ` +
    `${new Date(details.latestDueAt).toISOString()} to start early (the leader's clock now ` +
    `reads ${new Date(details.now).toISOString()})`;
  return new QuorateError({ code: error.code, message, details, cause: error });
}
