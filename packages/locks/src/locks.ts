// The public API for locks, leader election and jobs, which works the same way on cluster nodes and
// on clients. These methods validate their arguments and delegate the real work to leases/ and
// jobs/.

import { type Clock, isQuorateError, systemClock } from "@quorate/contracts";
import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { cancellable, nodeOf, rethrowAtCaller } from "@quorate/contracts/internal";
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

/** Options for `locks`. */
export type LocksOptions = {
  /**
   * The name shown to operators for locks held by this process. Defaults to the node ID, or
   * "client" on a client.
   */
  readonly owner?: string;
  /**
   * How early a lock's signal aborts, as a fraction of `ttlMs` between 0 and 0.5. This safety
   * margin allows for late timers and clock drift. Defaults to 0.1.
   */
  readonly maxClockDrift?: number;
  /** Defaults to the system clock. */
  readonly clock?: Clock;
};

/** Options for an individual lock. */
export type LockOptions = {
  /**
   * How long the lock stays held if its holder dies, in milliseconds. Must be between 100 ms and 24
   * hours. Defaults to 10,000.
   */
  readonly ttlMs?: number;
  /** Cancels the wait for the lock. With `lead`, aborting the signal also gives up leadership. */
  readonly signal?: AbortSignal;
};

/** Options for `acquire`. */
export type AcquireOptions = LockOptions & {
  /**
   * The maximum time to wait for the lock, in milliseconds. The cluster is always given at least
   * one second for its first response, so a value of 0 can still acquire a free lock. By default,
   * there's no limit.
   */
  readonly waitMs?: number | undefined;
};

/** Options for `every`. */
export type EveryOptions = Omit<PeriodOptions, "name"> & {
  /** Stops scheduling the job on this node. A run that's already in progress isn't affected. */
  readonly signal?: AbortSignal;
};

/** A held lock. It's renewed automatically until it's released or lost. */
export type Lock = AsyncDisposable & {
  readonly name: string;
  /**
   * The fencing token, a safe integer greater than every token issued before it. Include it with
   * each write, so that the receiver can reject writes that carry a lower token.
   */
  readonly token: number;
  /**
   * Aborts when the lock is no longer held. The abort reason's code is `QUORATE_LOCK_LOST`,
   * `QUORATE_CLOSED`, `QUORATE_ABORTED` or `QUORATE_CLUSTER_CHANGED`.
   */
  readonly signal: AbortSignal;
  /**
   * Releases the lock to the next waiter. This is idempotent and never rejects. If the cluster is
   * unreachable, the lock is left to expire.
   */
  readonly release: () => Promise<void>;
};

/** How long `tryAcquire` keeps retrying transient failures, such as an expired session. */
const TRY_RETRY_MS = 1000;
/**
 * The longest that `every` sleeps before checking the time again. This limits how late a run can be
 * after the wall clock is adjusted or the host is suspended.
 */
const MAX_SLEEP_MS = 10_000;
const { exactObject, is, optional } = schema;
const lockFields = { ttlMs: optional(inputs.ttlMs), signal: optional(schema.signal) };
const schemas = {
  caller: is("a node or client whose state includes `locks: locks.state`", (caller) => {
    const { call, watch }: Partial<LocksCaller> = Object(caller);
    return call?.locks !== undefined && watch !== undefined;
  }),
  locks: exactObject<LocksOptions>({
    owner: optional(inputs.text),
    maxClockDrift: optional(
      is(
        "a number from 0 to 0.5",
        (drift) => typeof drift === "number" && drift >= 0 && drift <= 0.5,
      ),
    ),
    clock: optional(schema.port("a clock", "now", "wallTime", "schedule")),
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
 * Returns the locks API for a node, database or client, whose state must include `locks:
 * locks.state`. Throws `QUORATE_ARGUMENT_INVALID` if an argument is invalid.
 *
 * @category Start here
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
/**
 * The replicated state definition for locks and jobs. Add it to your state as `locks: locks.state`.
 */
locks.state = state;

/**
 * Provides distributed locks, leader election and scheduled jobs.
 *
 * Lock names must be 1 to 256 characters long, and job names 1 to 240. All methods reject invalid
 * arguments with `QUORATE_ARGUMENT_INVALID`.
 *
 * @category Start here
 */
export class Locks {
  /**
   * The clock that scheduler guards use to read the time.
   *
   * @internal
   */
  readonly clock: Clock;
  /**
   * The default `onError` handler for scheduler guards.
   *
   * @internal
   */
  readonly logError: (error: unknown) => void;
  readonly #parts: LeaseParts;
  readonly #runner: Runner;

  constructor(caller: LocksCaller, options: LocksOptions) {
    check(schemas.caller, {
      name: "the first argument to `locks`",
      value: caller,
      code: "QUORATE_ARGUMENT_INVALID",
      hint:
        'pass the result of `start` or `connect`. In tests, use `data: ":memory:"` instead of ' +
        "`localState`",
    });
    checkArgument(schemas.locks, "options", options);
    const { owner = caller.id ?? "client", clock = systemClock, maxClockDrift = 0.1 } = options;
    // This cast is safe because `locks.state` includes the internal commands at run time, even
    // though its type hides them.
    const internalCaller = caller as InternalCaller;
    const activity = new Activity(clock, activityOf(internalCaller, clock));
    this.clock = clock;
    this.logError = jobLogOf(internalCaller).onError;
    this.#parts = { caller: internalCaller, clock, maxClockDrift, activity, owner };
    this.#runner = new Runner(this.#parts);
  }

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "Locks";
  }

  /**
   * Without this, Chai and Vitest would mistake our `inspect` method for a custom formatter and
   * call it when printing the object.
   */
  [Symbol.for("chai/inspect")](): string {
    return "Locks";
  }

  /**
   * Acquires a lock, waiting for it if necessary, even while the cluster is unreachable. Waiters
   * are served in FIFO order, and locks aren't reentrant. Rejects with `QUORATE_WAIT_TIMEOUT`,
   * `QUORATE_ABORTED`, `QUORATE_CLOSED`, or a permanent error from the node or client.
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
   * Acquires a lock without queueing for it, and returns undefined if another owner holds it. Like
   * any other call, this rejects if the cluster doesn't respond.
   */
  async tryAcquire(name: string, options: LockOptions = {}): Promise<Lock | undefined> {
    checkArgument(inputs.text, "name", name);
    checkArgument(schemas.lock, "options", options);
    return this.#acquire(this.#lease(name, options), { waits: false, signal: options.signal });
  }

  /**
   * Runs a leader election for `name`, yielding a lock each time this process becomes the leader.
   * Leadership lasts until the lock is lost or released, even if the loop body finishes first.
   *
   * The loop ends when `signal` aborts or the node or client is closed. It throws if the node
   * fails, or if the client finds itself connected to a different cluster.
   */
  lead(name: string, options: LockOptions = {}): AsyncGenerator<Lock, void, undefined> {
    return cancellable((cancelled) => this.#lead(name, options, cancelled));
  }

  async *#lead(
    name: string,
    options: LockOptions,
    cancelled: AbortSignal,
  ): AsyncGenerator<Lock, void, undefined> {
    checkArgument(inputs.text, "name", name);
    checkArgument(schemas.lock, "options", options);
    const stopped = this.#parts.caller.signal;
    const { activity } = this.#parts;
    const isOver = () =>
      cancelled.aborted || stopped.aborted || activity.isClosed || options.signal?.aborted === true;
    while (!isOver()) {
      const lease = this.#lease(name, options);
      const unlink = link(lease, options.signal);
      const release = (): void => void lease.release();
      cancelled.addEventListener("abort", release);
      try {
        yield await this.#wait(lease);
        if (lease.check()) {
          await new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
        }
      } catch (error) {
        if (!isOver()) throw error;
      } finally {
        unlink();
        cancelled.removeEventListener("abort", release);
        await this.#checkLeasesAfter(lease.release());
      }
    }
    if (isQuorateError(stopped.reason)) rethrowAtCaller(stopped.reason);
  }

  /**
   * Runs `work` on one node every `everyMs` milliseconds, starting with the current period. Periods
   * are aligned to the Unix epoch (UTC). Scheduling stops when `signal` aborts, or when the node,
   * client or this `Locks` instance is closed. Throws `QUORATE_ARGUMENT_INVALID` if an argument is
   * invalid.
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
   * Runs `work` unless some node has already started the job for this due time or a later one.
   * Resolves to true if `work` ran on this node. After `close()` has been called, it resolves to
   * false.
   *
   * Rejects with the error thrown by `work`, or with `QUORATE_CLOCK_AHEAD` or
   * `QUORATE_JOB_BLOCKED`. If the cluster doesn't respond within `ttlMs`, it rejects like any other
   * call.
   */
  async runOnce(name: string, options: RunOptions, work: Work): Promise<boolean> {
    checkArgument(inputs.jobName, "name", name);
    checkArgument(runOptions, "options", options);
    checkArgument(schema.callback, "work", work);
    return this.#runner.runOnce(name, options, work);
  }

  /**
   * Returns a page of currently held locks, in the same format as `inspect`. Locks held by job runs
   * are named `JOB@DUE_TIME`. A page may contain fewer than `limit` locks if they have long wait
   * queues.
   */
  async list(options: inputs.ListOptions = {}): Promise<LockPage> {
    checkArgument(schemas.list, "options", options);
    const { prefix, after, limit } = options;
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.list({ prefix, after, limit }));
  }

  /**
   * Returns a page of jobs, in the same format as `inspectJob` but with additional `name` and
   * `state` fields.
   */
  async listJobs(options: inputs.ListOptions = {}): Promise<JobPage> {
    checkArgument(schemas.list, "options", options);
    const { prefix, after, limit } = options;
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.listJobs({ prefix, after, limit }));
  }

  /**
   * Returns a lock's owner, token, remaining TTL and waiters, or undefined if the lock is free. The
   * remaining TTL doesn't count down while the cluster has no leader.
   */
  async inspect(name: string): Promise<LockInfo | undefined> {
    checkArgument(inputs.text, "name", name);
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.get(name));
  }

  /**
   * Returns a job's latest due time, its active runs and its last 32 incomplete runs, or undefined
   * if the job has never run. If `blockedForMs` is set, the job needs to be unblocked with
   * `resetJob`.
   */
  async inspectJob(name: string): Promise<JobInfo | undefined> {
    checkArgument(inputs.text, "name", name);
    return this.#checkLeasesAfter(this.#parts.caller.read.locks.job(name));
  }

  /**
   * Unblocks a job whose latest due time is more than a minute in the future because of an
   * incorrect clock. The job resumes at its next due time, and any runs that started too early will
   * run again. If the job isn't blocked, this does nothing and returns false. Requires the `admin`
   * role when called on a service.
   */
  async resetJob(name: string): Promise<boolean> {
    checkArgument(inputs.text, "name", name);
    return this.#checkLeasesAfter(this.#parts.caller.call.locks.resetJob({ name }));
  }

  /**
   * Takes a lock away from its holder and causes the holder's signal to abort. Returns false if the
   * lock was free. Requires the `admin` role when called on a service.
   *
   * The next waiter gets the lock once the holder releases it or its TTL expires. With
   * `immediately`, the lock is handed over straight away, possibly before the holder's signal has
   * aborted.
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
   * Shuts down this instance's locks and jobs. This is idempotent, and also happens automatically
   * when you close the node or client.
   *
   * No new runs are started, and those in progress are given `timeoutMs` (10,000 by default) to
   * finish. After that, all signals abort, waiters leave their queues, and all locks are released.
   * Releasing the locks takes at most one more second.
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
    if (waits) {
      lease.waitBehindOverflow();
    }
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

/** Ends the lease when the user's signal aborts. Returns a function that removes the listener. */
function link(lease: Lease, signal: AbortSignal | undefined): () => void {
  const abort = () => lease.end("QUORATE_ABORTED", "aborted by the caller's signal");
  if (signal?.aborted === true) abort();
  signal?.addEventListener("abort", abort);
  return () => signal?.removeEventListener("abort", abort);
}
