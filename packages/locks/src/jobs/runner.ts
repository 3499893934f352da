// The caller's side of jobs: requests a due time, runs the work under the lock of the run, and
// retries the interrupted runs of other nodes. state/jobs.ts contains the rules of the cluster.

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
 * Thrown by the work of a guard if its scheduler has dropped the run. The run then counts as
 * interrupted, not as failed.
 */
export class Interruption extends Error {}

type Request = { readonly name: string; readonly options: RunOptions; readonly work: Work };

/** The clocks of the nodes may differ by this much without the loss of a due time. */
const MAX_CLOCK_OFFSET_MS = 2000;
/** Keeps the lock of a manual run within 256 characters, even if the job's name has 240. */
const MANUAL_SUFFIX_LENGTH = 14;

/** Starts the runs of one `Locks` object. */
export class Runner {
  readonly #parts: LeaseParts;
  /** The locks of the runs that this node has requested, and that are not decided yet. */
  readonly #requestedLocks = new Set<string>();
  /** The locks of the runs that this node executes, or is ready to retry. */
  readonly #handledLocks = new Set<string>();
  /** For each job with `noOverlap`, the time at which its last run on this node ended. */
  readonly #busyUntil = new Map<string, number>();

  constructor(parts: LeaseParts) {
    this.#parts = parts;
  }

  /** See `Locks.runOnce`. */
  async runOnce(name: string, options: RunOptions, work: Work): Promise<boolean> {
    const { activity } = this.#parts;
    if (options.isManual === true && !activity.startsRuns) {
      const message = `job "${name}" does not start, because its node, client or locks are closing`;
      throw new QuorateError({ code: "QUORATE_CLOSED", message, outcome: "none" });
    }
    if (!activity.startsRuns) return false;
    let hasBegun = false;
    const begin: Work = (context) => {
      hasBegun = true;
      return work(context);
    };
    // Any node may get this run, so the work must not depend on the context of this caller.
    const run = inEmptyContext(() => this.#start({ name, options, work: begin }));
    activity.addRun(run);
    // Its writes must still count in the outcome of an HTTP request, even if the work fails later.
    void this.#parts.caller.observeWrite?.(Promise.allSettled([run]));
    // An error of the work keeps its stack, which has the awaiting functions of that work.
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
    // Be ready to retry each unfinished run, except the run that this call executes itself.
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

  /** Sends `startRun` until the cluster has granted or skipped the due time. */
  async #requestStart(lease: Lease, input: StartInput): Promise<Started> {
    const { activity, caller, clock } = this.#parts;
    const previousLock = lockOfRun(input.name, { dueAt: input.previousDueAt });
    const previousAgeMs = Math.max(0, clock.wallTime() - input.previousDueAt);
    const awaitsUntilMs = clock.now() + MAX_CLOCK_OFFSET_MS - previousAgeMs;
    this.#requestedLocks.add(lease.claim.name);
    // While closing, give up only if the cluster has told this node to wait. A call without a
    // response may have started the run, so that call is retried.
    let wasToldToWait = false;
    try {
      return await lease.obtain(async (callOptions): Promise<Started> => {
        if (wasToldToWait && !activity.startsRuns) return {};
        wasToldToWait = false;
        // Let the previous due time start first. A node with a slower clock may still request
        // it. So may this node, because its calls arrive in any order after an election.
        const awaitsPrevious =
          clock.now() < awaitsUntilMs || this.#requestedLocks.has(previousLock);
        const result = await caller.call.locks.startRun({ ...input, awaitsPrevious }, callOptions);
        wasToldToWait = result.retryInMs !== undefined;
        return result;
      }, input.ttlMs);
    } catch (error) {
      // A due time that fails during closing is skipped. The scheduler must not log it as a
      // failure.
      if (!activity.startsRuns && input.manualLock === undefined) return {};
      throw explainBlock(error);
    } finally {
      this.#requestedLocks.delete(lease.claim.name);
    }
  }

  /**
   * Returns the previous due time for the report of missed runs. Returns 0 if that due time fell
   * into a run of this node: the scheduler has then skipped it on purpose.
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
   * Records the end of a run. Returns false if the lock was lost first, so that the run counts as
   * interrupted.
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

  /** Waits in the background until a run has finished, and retries it if it is interrupted. */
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

/** Returns a new name for the lock of a run outside the schedule. */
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
 * Returns the rejection `QUORATE_JOB_BLOCKED` with its details in the message, because a scheduler
 * usually prints only the message. Returns any other error unchanged.
 */
function explainBlock(error: unknown): unknown {
  if (!isQuorateError(error) || error.code !== "QUORATE_JOB_BLOCKED") return error;
  const details = error.details["rejection"] as Blocked; // the details of this rejection
  const message =
    `job "${details.name}" is blocked: a wrong clock has started its due time ` +
    `${new Date(details.latestDueAt).toISOString()}, ` +
    `and the leader's clock now shows ${new Date(details.now).toISOString()}`;
  return new QuorateError({ code: error.code, message, details, cause: error });
}
