// The API of locks, leadership and jobs. It is the same on a node of the cluster and on a client.
// The methods check the user's arguments, and leave the work to leases/ and jobs/.

import { type Clock, isQuorateError, systemClock } from "@quorate/contracts";
import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { nodeOf, rethrowAtCaller } from "@quorate/contracts/internal";
import type { InternalCaller, LocksCaller } from "./caller.ts";
import { jobLogOf } from "./jobs/log.ts";
import { jobFields, type RunOptions, runOptions, type Work } from "./jobs/options.ts";
import { guardPeriods, type PeriodOptions } from "./jobs/periods.ts";
import { Runner } from "./jobs/runner.ts";
import { Activity, activityOf, DRAIN_MS } from "./leases/activity.ts";
import { DEFAULT_TTL_MS, Lease, type LeaseParts } from "./leases/lease.ts";
import { state } from "./state/definition.ts";
import * as inputs from "./state/inputs.ts";
import type { JobInfo, JobPage, LockInfo, LockPage } from "./state/queries.ts";

/** The options of `locks`. */
export type LocksOptions = {
  /** The name of this process that operators see. Default: the id of the node, or "client". */
  readonly owner?: string;
  /**
   * The share of `ttlMs` by which the signal of a lock aborts early, from 0 to 0.5. This margin
   * covers late timers and clocks of different speed. Default 0.1.
   */
  readonly maxClockDrift?: number;
  /** Default: the system's clock. */
  readonly clock?: Clock;
};

/** The options of one lock. */
export type LockOptions = {
  /**
   * How long the lock stays held after its holder has died, from 100 ms to 24 hours. Default
   * 10 000.
   */
  readonly ttlMs?: number;
  /** Ends the wait for the lock. For `lead`, it also ends the leadership. */
  readonly signal?: AbortSignal;
};

/** The options of `acquire`. */
export type AcquireOptions = LockOptions & {
  /**
   * The longest wait in ms. The cluster always gets at least a second for its first response, so 0
   * still acquires a free lock. Default: no limit.
   */
  readonly waitMs?: number | undefined;
};

/** The options of `every`. */
export type EveryOptions = Omit<PeriodOptions, "name"> & {
  /** Ends the schedule on this node. A run in progress continues. */
  readonly signal?: AbortSignal;
};

/** A lock that is held, and renewed until it is released or lost. */
export type Lock = AsyncDisposable & {
  readonly name: string;
  /**
   * The fencing token: a safe integer that is larger than every earlier token. Send it with each
   * write, so that the receiver can reject writes with lower tokens.
   */
  readonly token: number;
  /**
   * Aborts when the lock ends. Its reason has the code `QUORATE_LOCK_LOST`, `QUORATE_CLOSED`,
   * `QUORATE_ABORTED` or `QUORATE_CLUSTER_CHANGED`.
   */
  readonly signal: AbortSignal;
  /**
   * Passes the lock to the next waiter. Idempotent, and never rejects: if the cluster is
   * unreachable, the lock expires.
   */
  readonly release: () => Promise<void>;
};

/** How long `tryAcquire` retries temporary failures, such as an expired session. */
const TRY_RETRY_MS = 1000;
/**
 * The longest pause of the timer of `every`. It limits the delay of a run after the wall clock was
 * set, or after the machine was suspended.
 */
const MAX_SLEEP_MS = 10_000;
const { exactObject, is, optional } = schema;
const lockFields = { ttlMs: optional(inputs.ttlMs), signal: optional(schema.signal) };
const schemas = {
  caller: is('a node or client whose state has "locks: locks.state"', (caller) => {
    const { call, watch }: Partial<LocksCaller> = Object(caller);
    return call?.locks !== undefined && watch !== undefined;
  }),
  locks: exactObject<LocksOptions>({
    owner: optional(inputs.text),
    maxClockDrift: optional(
      is("from 0 to 0.5", (drift) => typeof drift === "number" && drift >= 0 && drift <= 0.5),
    ),
    clock: optional(schema.port("Clock", "now", "wallTime", "schedule")),
  }),
  lock: exactObject<LockOptions>(lockFields),
  acquire: exactObject<AcquireOptions>({ ...lockFields, waitMs: optional(schema.duration) }),
  every: exactObject<EveryOptions>({
    everyMs: inputs.everyMs,
    ...jobFields,
    signal: optional(schema.signal),
  }),
  list: exactObject<inputs.ListOptions>(inputs.listOptions),
  revoke: exactObject({ immediately: optional(schema.flag) }),
  close: exactObject({ timeoutMs: optional(schema.duration) }),
};

/**
 * Returns the locks of a node, a database or a client. Its state must contain `locks: locks.state`.
 * Throws `QUORATE_ARGUMENT_INVALID`.
 *
 * @example
 * const lock = await locks(node).acquire("import", { ttlMs: 10_000 });
 * try {
 *   await importOrders(lock.token);
 * } finally {
 *   await lock.release();
 * }
 */
export function locks(
  caller: LocksCaller | { readonly node: LocksCaller },
  options: LocksOptions = {},
): Locks {
  return new Locks(nodeOf(caller), options);
}
/** The definition of the replicated state. */
locks.state = state;

/**
 * Locks, leadership and jobs.
 *
 * The name of a lock has 1 to 256 characters, and the name of a job has 1 to 240. All methods
 * reject invalid arguments with `QUORATE_ARGUMENT_INVALID`.
 */
export class Locks {
  /**
   * The clock from which the guards of schedulers read the time.
   *
   * @internal
   */
  readonly clock: Clock;
  /**
   * The default of `onError`, for the guards of schedulers.
   *
   * @internal
   */
  readonly logError: (error: unknown) => void;
  readonly #parts: LeaseParts;
  readonly #runner: Runner;

  constructor(caller: LocksCaller, options: LocksOptions) {
    check(schemas.caller, {
      name: "the first argument of locks",
      value: caller,
      code: "QUORATE_ARGUMENT_INVALID",
      hint: 'pass the result of start or connect. In a test, use data: ":memory:", not localState',
    });
    checkArgument(schemas.locks, "options", options);
    const { owner = caller.id ?? "client", clock = systemClock, maxClockDrift = 0.1 } = options;
    // `locks.state` has all commands of the definition. Only its type hides some of them.
    const internalCaller = caller as InternalCaller;
    const activity = new Activity(clock, activityOf(internalCaller, clock));
    this.clock = clock;
    this.logError = jobLogOf(internalCaller).onError;
    this.#parts = { caller: internalCaller, clock, maxClockDrift, activity, owner };
    this.#runner = new Runner(this.#parts);
  }

  /**
   * Keeps Vue from wrapping this object in a proxy, through which private fields are not
   * accessible.
   */
  get [Symbol.toStringTag](): string {
    return "Locks";
  }

  /** Without this method, Chai and Vitest would call `inspect` to print this object. */
  [Symbol.for("chai/inspect")](): string {
    return "Locks";
  }

  /**
   * Waits for a lock in the order of arrival, even while the cluster is unreachable. Locks are not
   * reentrant. Rejects with `QUORATE_WAIT_TIMEOUT`, `QUORATE_ABORTED`, `QUORATE_CLOSED`, or a
   * permanent error of the node or client.
   */
  async acquire(name: string, options: AcquireOptions = {}): Promise<Lock> {
    checkArgument(inputs.text, "name", name);
    checkArgument(schemas.acquire, "options", options);
    const { waitMs = Number.POSITIVE_INFINITY } = options;
    const lease = this.#lease(name, options);
    if (Number.isFinite(waitMs)) {
      lease.limitWait(waitMs);
    }
    return this.#wait(lease, options.signal);
  }

  /**
   * Returns the lock, or undefined if another owner holds it. If the cluster does not respond, it
   * rejects like any other call.
   */
  async tryAcquire(name: string, options: LockOptions = {}): Promise<Lock | undefined> {
    checkArgument(inputs.text, "name", name);
    checkArgument(schemas.lock, "options", options);
    return this.#acquire(this.#lease(name, options), { waits: false, signal: options.signal });
  }

  /**
   * Yields a lock each time this process becomes the leader for a name. The leadership lasts until
   * it is lost or released, even if the body of the loop finishes earlier.
   *
   * The loop ends when `signal` aborts, or when the node or client is closed. It throws if the node
   * fails, or if the client reaches another cluster.
   */
  async *lead(name: string, options: LockOptions = {}): AsyncGenerator<Lock, void, undefined> {
    checkArgument(inputs.text, "name", name);
    checkArgument(schemas.lock, "options", options);
    const stopped = this.#parts.caller.signal;
    const { activity } = this.#parts;
    const isOver = () => stopped.aborted || activity.isClosed || options.signal?.aborted === true;
    while (!isOver()) {
      const lease = this.#lease(name, options);
      const unlink = link(lease, options.signal);
      try {
        yield await this.#wait(lease);
        if (lease.check()) {
          await new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
        }
      } catch (error) {
        if (!isOver()) throw error;
      } finally {
        unlink();
        await this.#checkLeasesAfter(lease.release());
      }
    }
    if (isQuorateError(stopped.reason)) rethrowAtCaller(stopped.reason);
  }

  /**
   * Runs `work` on one node in each period of `everyMs`, beginning with the current period.
   * Periods are counted from 1970 in UTC. The schedule ends when `signal` aborts, or when the node,
   * the client or this object is closed. Throws `QUORATE_ARGUMENT_INVALID`.
   *
   * @example
   * locks(node).every("cleanup", { everyMs: 60_000 }, cleanUp);
   */
  every(name: string, options: EveryOptions, work: Work): void {
    checkArgument(inputs.jobName, "name", name);
    checkArgument(schemas.every, "options", options);
    checkArgument(schema.callback, "work", work);
    const { signal, ...period } = options;
    const guard = guardPeriods(this, { ...period, name }, work);
    const { activity, caller, clock } = this.#parts;
    const ended = AbortSignal.any([caller.signal, activity.draining, signal ?? caller.signal]);
    let cancelTimer = (): void => {};
    const tick = () => {
      if (ended.aborted || !activity.startsRuns) return;
      const untilNextMs = Math.ceil(period.everyMs - (clock.wallTime() % period.everyMs));
      cancelTimer = clock.schedule(clock.now() + Math.min(untilNextMs, MAX_SLEEP_MS), tick);
      void guard();
    };
    ended.addEventListener("abort", () => cancelTimer());
    tick();
  }

  /**
   * Runs `work`, unless a node has started this due time of the job or a later due time.
   * Resolves with true if the work ran on this node. Once `close()` was called, it resolves
   * with false.
   *
   * Rejects with the error of `work`, with `QUORATE_CLOCK_AHEAD`, or with `QUORATE_JOB_BLOCKED`. If
   * the cluster does not respond for `ttlMs`, it rejects like any other call.
   */
  async runOnce(name: string, options: RunOptions, work: Work): Promise<boolean> {
    checkArgument(inputs.jobName, "name", name);
    checkArgument(runOptions, "options", options);
    checkArgument(schema.callback, "work", work);
    return this.#runner.runOnce(name, options, work);
  }

  /**
   * Returns a page of the locks that are held, each as `inspect` returns it. The lock of a job's
   * run has the name `JOB@DUE_TIME`. A page with long queues may have fewer locks than `limit`.
   */
  async list(options: inputs.ListOptions = {}): Promise<LockPage> {
    checkArgument(schemas.list, "options", options);
    const { prefix, after, limit } = options;
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.list({ prefix, after, limit }));
  }

  /** Returns a page of the jobs, each as `inspectJob` returns it, with `name` and `state`. */
  async listJobs(options: inputs.ListOptions = {}): Promise<JobPage> {
    checkArgument(schemas.list, "options", options);
    const { prefix, after, limit } = options;
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.listJobs({ prefix, after, limit }));
  }

  /**
   * Returns the owner of a lock, its token, its remaining time and the waiting owners. Returns
   * undefined if the lock is free. The remaining time does not decrease while the cluster has no
   * leader.
   */
  async inspect(name: string): Promise<LockInfo | undefined> {
    checkArgument(inputs.text, "name", name);
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.get(name));
  }

  /**
   * Returns the latest due time of a job, its runs in progress and its last 32 incomplete runs.
   * Returns undefined if the job never ran. `blockedForMs` is present if the job needs `resetJob`.
   */
  async inspectJob(name: string): Promise<JobInfo | undefined> {
    checkArgument(inputs.text, "name", name);
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.job(name));
  }

  /**
   * Unblocks a job whose latest due time is more than a minute in the future, because a clock was
   * wrong. The job continues with its next due time, and due times that started too early start
   * again. Returns false, and changes nothing, if the job is not blocked. A service requires the
   * role `admin`.
   */
  async resetJob(name: string): Promise<boolean> {
    checkArgument(inputs.text, "name", name);
    return this.#checkLeasesAfter(this.#parts.caller.call.locks.resetJob({ name }));
  }

  /**
   * Takes a lock from its holder, whose signal aborts. Returns false if the lock was free. A
   * service requires the role `admin`.
   *
   * The lock passes on when the holder releases it, or when its time to live is over. With
   * `immediately` it passes on at once, possibly before the holder's signal aborts.
   */
  async revoke(
    name: string,
    options: { readonly immediately?: boolean | undefined } = {},
  ): Promise<boolean> {
    checkArgument(inputs.text, "name", name);
    checkArgument(schemas.revoke, "options", options);
    const { immediately = false } = options;
    return this.#checkLeasesAfter(this.#parts.caller.call.locks.revoke({ name, immediately }));
  }

  /**
   * Closes the locks and jobs of this object. The `close()` of a node or client does the same.
   * Idempotent.
   *
   * No further job starts, and running jobs get `timeoutMs` (default 10 000) to finish. Then all
   * signals abort, waiters leave their queues, and all locks are released. The releases take at
   * most another second.
   */
  async close(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    checkArgument(schemas.close, "options", options);
    await this.#parts.activity.close(options.timeoutMs ?? DRAIN_MS);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #lease(name: string, options: LockOptions): Lease {
    return new Lease(this.#parts, { name, ttlMs: options.ttlMs ?? DEFAULT_TTL_MS });
  }

  async #wait(lease: Lease, signal?: AbortSignal): Promise<Lock> {
    const lock = await this.#acquire(lease, { waits: true, signal });
    if (lock === undefined) rethrowAtCaller(lease.signal.reason);
    return lock;
  }

  async #acquire(
    lease: Lease,
    { waits, signal }: { readonly waits: boolean; readonly signal: AbortSignal | undefined },
  ): Promise<Lock | undefined> {
    const unlink = link(lease, signal);
    const { acquire } = this.#parts.caller.call.locks;
    const input = { ...lease.claim, waits };
    const retryForMs = waits ? Number.POSITIVE_INFINITY : TRY_RETRY_MS;
    const granting = lease.obtain((options) => acquire(input, options), retryForMs);
    const { token } = await granting.finally(unlink).catch(rethrowAtCaller);
    if (token === undefined) return undefined;
    const release = () => this.#checkLeasesAfter(lease.release());
    return {
      name: lease.claim.name,
      token,
      signal: lease.signal,
      release,
      [Symbol.asyncDispose]: release,
    };
  }

  #checkLeasesAfter<T>(result: Promise<T>): Promise<T> {
    return this.#parts.activity.checkLeasesAfter(result);
  }
}

/** Ends a lease when the user's signal aborts. Returns a function that removes this link. */
function link(lease: Lease, signal: AbortSignal | undefined): () => void {
  const abort = () => lease.end("QUORATE_ABORTED", "aborted by the caller's signal");
  if (signal?.aborted === true) abort();
  signal?.addEventListener("abort", abort);
  return () => signal?.removeEventListener("abort", abort);
}
