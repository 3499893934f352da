// The API of locks, leadership and jobs. It is the same on a member of the cluster and on a client.

import { type Clock, isQuorateError, QuorateError, systemClock } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import * as inputs from "./inputs.ts";
import { type Blocked, type IncompleteRun, lockOfRun } from "./jobs.ts";
import { Lease, type LeaseParts, leasesOf, type LocksCaller } from "./lease.ts";
import { state } from "./state.ts";

/** The options of `locks`. */
export type LocksOptions = {
  /** The name of this process that operators see. Default: the id of the member, or "client". */
  readonly owner?: string;
  /** The share of `ttlMs` by which a signal aborts early, for clocks of different speed and late timers: 0 to 0.5. Default 0.1. */
  readonly maxClockDrift?: number;
  /** Default: the system's clock. */
  readonly clock?: Clock;
};

/** The options of one lock. */
export type LockOptions = {
  /** How long the lock outlives a holder that has died, from 100 ms to 24 hours. Default 10 000. */
  readonly ttlMs?: number;
  /** Ends the waiting. For `lead`, it also ends the leadership. */
  readonly signal?: AbortSignal;
};

/** A lock that is held, and renewed until it is released or lost. */
export type Lock = AsyncDisposable & {
  readonly name: string;
  /** A safe integer that is larger than every earlier token. Send it with writes, so that their receiver can reject lower ones. */
  readonly token: number;
  /**
   * Aborted when the lock ends. Its reason has the code `QUORATE_LOCK_LOST`, `QUORATE_CLOSED`,
   * `QUORATE_ABORTED` or `QUORATE_CLUSTER_CHANGED`.
   */
  readonly signal: AbortSignal;
  /** Passes the lock on. Idempotent, and never rejects: if the cluster is unreachable, the lock expires. */
  readonly release: () => Promise<void>;
};

/** The options of a job. */
export type JobOptions = Pick<LockOptions, "ttlMs"> & {
  /** Called at least once for each incomplete run, by the instance that starts a later one. Must not throw. Default: prints it. */
  readonly onIncomplete?: (run: IncompleteRun & { readonly name: string }) => void;
};

/** The options of one run of a job. */
export type RunOptions = JobOptions & {
  /** The scheduled time in ms since 1970. It identifies the run, so it must be equal on all instances. */
  readonly dueAt: number;
  /** The scheduled time before `dueAt`. Without it, due times that no instance started are not reported. */
  readonly previousDueAt?: number | undefined;
};

/** The work of a job. It receives the lock of its run. */
export type Work = (run: Pick<Lock, "token" | "signal"> & { readonly dueAt: number }) => unknown;

const DEFAULT_TTL_MS = 10_000;
/** Covers failures that a second attempt overcomes, such as an expired session. */
const TRY_PATIENCE_MS = 1000;
const { callback, is, object, optional } = shape;
const shapes = {
  caller: is('a node or client whose state has "locks: locks.state"', (caller) => {
    return (caller as Partial<LocksCaller> | undefined)?.call?.locks !== undefined; // any value may lack the members
  }),
  locks: object<LocksOptions>({
    owner: optional(inputs.text),
    maxClockDrift: optional(
      is("from 0 to 0.5", (drift) => typeof drift === "number" && drift >= 0 && drift <= 0.5),
    ),
    clock: optional(shape.port("Clock", "now", "wallTime", "schedule")),
  }),
  lock: object<LockOptions>({ ttlMs: optional(inputs.ttlMs), signal: optional(shape.signal) }),
  run: object<RunOptions>({
    ttlMs: optional(inputs.ttlMs),
    onIncomplete: optional(callback),
    dueAt: inputs.natural,
    previousDueAt: optional(inputs.natural),
  }),
};

/**
 * Returns the locks of a node or a client. Its state must contain `locks: locks.state`. Throws `QUORATE_ARGUMENT_INVALID`.
 *
 * @example
 * await using lock = await locks(node).acquire("import", { ttlMs: 10_000 });
 */
export function locks(caller: LocksCaller, options: LocksOptions = {}): Locks {
  return new Locks(caller, options);
}
/** The definition of the replicated state. */
locks.state = state;

/** Locks, leadership and jobs. Names have 1 to 256 characters; invalid arguments are rejected with `QUORATE_ARGUMENT_INVALID`. */
export class Locks {
  readonly clock: Clock;
  readonly #parts: LeaseParts;
  readonly #owner: string;

  constructor(caller: LocksCaller, options: LocksOptions) {
    checkArgument(shapes.caller, "the first argument of locks", caller);
    checkArgument(shapes.locks, "options", options);
    const { owner, clock = systemClock, maxClockDrift = 0.1 } = options;
    this.clock = clock;
    this.#parts = { caller, clock, maxClockDrift };
    this.#owner = owner ?? caller.id ?? "client";
  }

  /**
   * Waits for a lock in the order of arrival, also while the cluster is unreachable. Locks are not reentrant.
   * Rejects with `QUORATE_ABORTED`, `QUORATE_CLOSED`, or a permanent error of the node or client.
   */
  async acquire(name: string, options: LockOptions = {}): Promise<Lock> {
    return this.#wait(this.#lease(name, options), options.signal);
  }

  /** Returns the lock, or undefined if another owner holds it. Rejects like any call if the cluster does not answer. */
  async tryAcquire(name: string, options: LockOptions = {}): Promise<Lock | undefined> {
    return this.#acquire(this.#lease(name, options), false, options.signal);
  }

  /**
   * Yields each time this process becomes the leader for a name. The leadership lasts until it is
   * lost or released, even if the body of the loop returns earlier. The loop ends when `signal`
   * aborts or the node or client is closed. It throws if the node fails, or if the client meets
   * another cluster.
   */
  async *lead(name: string, options: LockOptions = {}): AsyncGenerator<Lock, void, undefined> {
    const stopped = this.#parts.caller.signal;
    const isOver = () => stopped.aborted || options.signal?.aborted === true;
    while (!isOver()) {
      const lease = this.#lease(name, options);
      const unlink = link(lease, options.signal);
      try {
        yield await this.#wait(lease);
        if (lease.check())
          await new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
      } catch (error) {
        if (!isOver()) throw error;
      } finally {
        unlink();
        await this.#checked(lease.release());
      }
    }
    if (isQuorateError(stopped.reason)) throw stopped.reason;
  }

  /**
   * Runs `work` unless an instance has started this due time of the job, or a later one. Resolves
   * with true if it ran here. Rejects with the error of `work`, with `QUORATE_CLOCK_AHEAD`, with
   * `QUORATE_JOB_BLOCKED`, or like any call if the cluster does not answer for `ttlMs`.
   */
  async runOnce(name: string, options: RunOptions, work: Work): Promise<boolean> {
    checkArgument(inputs.jobName, "name", name);
    checkArgument(shapes.run, "options", options);
    checkArgument(callback, "work", work);
    const {
      dueAt,
      previousDueAt = 0,
      ttlMs = DEFAULT_TTL_MS,
      onIncomplete = printIncomplete,
    } = options;
    const { startRun, finishRun } = this.#parts.caller.call.locks;
    const lease = this.#lease(lockOfRun(name, dueAt), { ttlMs });
    const input = { ...lease.claim, name, dueAt, previousDueAt };
    const starting = lease.obtain((bounds) => startRun(input, bounds), ttlMs);
    const { token, incomplete = [] } = await this.#obtained(lease, starting.catch(explainBlock));
    if (token === undefined) return false;
    try {
      for (const run of incomplete) onIncomplete({ name, ...run });
      await work({ token, signal: lease.signal, dueAt });
      return true;
    } finally {
      // If the lock is lost first, a later run reports this one as interrupted.
      await this.#checked(lease.send((bounds) => finishRun({ name, id: input.id }, bounds))).then(
        () => lease.end("QUORATE_LOCK_LOST", "the run has finished"),
        () => void lease.release(),
      );
    }
  }

  /**
   * Returns the owner of a lock, its token, its remaining time and the waiting owners; undefined if
   * it is free. The remaining time does not pass while the cluster has no leader.
   */
  async inspect(name: string) {
    checkArgument(inputs.text, "name", name);
    return this.#checked(this.#parts.caller.read.locks.get(name));
  }

  /**
   * Returns the latest due time of a job, its running runs and its last 32 incomplete runs;
   * undefined if it never ran. `blockedForMs` is present if the job needs `resetJob`.
   */
  async inspectJob(name: string) {
    checkArgument(inputs.text, "name", name);
    return this.#checked(this.#parts.caller.read.locks.job(name));
  }

  /**
   * Unblocks a job whose latest due time is more than a minute in the future, because a clock was
   * wrong. The job continues with its next due time, and due times that started too early start
   * again. Returns false, and changes nothing, if the job is not blocked. A service requires the
   * role `admin`.
   */
  async resetJob(name: string): Promise<boolean> {
    checkArgument(inputs.text, "name", name);
    return this.#checked(this.#parts.caller.call.locks.resetJob({ name }));
  }

  /**
   * Takes a lock from its holder, whose signal aborts. The lock passes on when the holder releases it or its time is over. With
   * `immediately` it passes on at once, possibly before the signal aborts. Returns false if the lock was free.
   * A service requires the role `admin`.
   */
  async revoke(
    name: string,
    { immediately = false }: { readonly immediately?: boolean } = {},
  ): Promise<boolean> {
    checkArgument(inputs.text, "name", name);
    return this.#checked(this.#parts.caller.call.locks.revoke({ name, immediately }));
  }

  #lease(name: string, options: LockOptions): Lease {
    checkArgument(inputs.text, "name", name);
    checkArgument(shapes.lock, "options", options);
    return new Lease(this.#parts, {
      name,
      owner: this.#owner,
      ttlMs: options.ttlMs ?? DEFAULT_TTL_MS,
    });
  }

  async #wait(lease: Lease, signal?: AbortSignal): Promise<Lock> {
    const lock = await this.#acquire(lease, true, signal);
    if (lock === undefined) throw lease.signal.reason;
    return lock;
  }

  async #acquire(
    lease: Lease,
    waits: boolean,
    signal: AbortSignal | undefined,
  ): Promise<Lock | undefined> {
    const unlink = link(lease, signal);
    const { acquire } = this.#parts.caller.call.locks;
    const patienceMs = waits ? Infinity : TRY_PATIENCE_MS;
    const asking = lease.obtain((bounds) => acquire({ ...lease.claim, waits }, bounds), patienceMs);
    const { token } = await this.#obtained(lease, asking.finally(unlink));
    if (token === undefined) return undefined;
    const release = () => this.#checked(lease.release());
    return {
      name: lease.claim.name,
      token,
      signal: lease.signal,
      release,
      [Symbol.asyncDispose]: release,
    };
  }

  /** A call that failed may have left a claim behind. */
  #obtained<T>(lease: Lease, asking: Promise<T>): Promise<T> {
    asking.catch(() => lease.release());
    return this.#checked(asking);
  }

  /** Aborts the signals of all locks that have expired during a stall or a suspension, before the result is returned. */
  #checked<T>(result: Promise<T>): Promise<T> {
    return result.finally(() => leasesOf(this.#parts.caller).forEach((lease) => lease.check()));
  }
}

/** Ends a lease when the signal aborts, until the returned function is called. */
function link(lease: Lease, signal: AbortSignal | undefined): () => void {
  const abort = () => lease.end("QUORATE_ABORTED", "aborted by the caller's signal");
  if (signal?.aborted === true) abort();
  signal?.addEventListener("abort", abort);
  return () => signal?.removeEventListener("abort", abort);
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

function printIncomplete({ name, dueAt, reason }: IncompleteRun & { readonly name: string }): void {
  console.warn(`job "${name}": the run of ${new Date(dueAt).toISOString()} was ${reason}`);
}
