// Tracks the leases and runs in progress, so that closing can end them in order. Each node or
// client has one `Activity`, and each of its `Locks` objects has a child of that activity.
//
//   open ──► draining: no run starts ──► closed: signals abort, then claims are removed

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import type { InternalCaller } from "../caller.ts";

/** The part of a `Lease` that an activity uses. */
type TrackedLease = {
  check(): boolean;
  retryNow(): void;
  end(code: string, reason: string): void;
  release(): Promise<void>;
};

/**
 * How long `close` waits for the cluster to remove the claims. It is long enough for an election. A
 * claim that is not removed expires.
 */
const RELEASE_MS = 1000;
/** How long `close` waits for runs, unless a node or the caller sets the limit. */
export const DRAIN_MS = 10_000;

const activities = new WeakMap<InternalCaller, Activity>();

/** Returns the activity of a node or client. It is closed before the node or client stops. */
export function activityOf(caller: InternalCaller, clock: Clock): Activity {
  const known = activities.get(caller);
  if (known !== undefined) return known;
  const activity = new Activity(clock);
  activities.set(caller, activity);
  const onEnd = (): void => {
    // `close({ timeoutMs: 0 })` runs no hook, so new runs must be stopped here too. If the node or
    // client has failed instead, runs are still attempted, so that each due time reports the
    // failure.
    if (!isQuorateError(caller.signal.reason)) {
      activity.stopStarting();
    }
    activity.checkLeases();
  };
  if (caller.signal.aborted) {
    onEnd();
  }
  caller.signal.addEventListener("abort", onEnd);
  caller.beforeClose?.((signal) => activity.close(signal ?? DRAIN_MS));
  return activity;
}

/** The leases and runs in progress of one node, client or `Locks` object. */
export class Activity {
  readonly #clock: Clock;
  /** The activity of the node or client, if this is the activity of one `Locks` object. */
  readonly #parent: Activity | undefined;
  readonly #leases = new Set<TrackedLease>();
  readonly #runs = new Set<Promise<unknown>>();
  readonly #releases = new Set<Promise<void>>();
  #latestReleaseMs = 0;
  readonly #draining = new AbortController();
  #isClosed = false;

  constructor(clock: Clock, parent?: Activity) {
    this.#clock = clock;
    this.#parent = parent;
  }

  /** Aborts when this object stops starting runs. */
  get draining(): AbortSignal {
    return this.#draining.signal;
  }

  get startsRuns(): boolean {
    return !this.draining.aborted && this.#parent?.startsRuns !== false;
  }

  get isClosed(): boolean {
    return this.#isClosed || this.#parent?.isClosed === true;
  }

  /** Throws `QUORATE_CLOSED` if no lock may be acquired any more. */
  checkOpen(): void {
    if (!this.isClosed) return;
    const message = "the locks, or their node or client, were closed";
    throw new QuorateError({ code: "QUORATE_CLOSED", message, outcome: "none" });
  }

  addLease(lease: TrackedLease): void {
    this.#leases.add(lease);
    this.#parent?.addLease(lease);
  }

  deleteLease(lease: TrackedLease): void {
    this.#leases.delete(lease);
    this.#parent?.deleteLease(lease);
  }

  addRun(run: Promise<unknown>): void {
    keepUntilSettled(this.#runs, run);
    this.#parent?.addRun(run);
  }

  addRelease(release: Promise<void>): void {
    this.#latestReleaseMs = this.#clock.now();
    keepUntilSettled(this.#releases, release);
    this.#parent?.addRelease(release);
  }

  /** Ends every lease whose time is over, among all leases of the node or client. */
  checkLeases(): void {
    for (const lease of (this.#parent ?? this).#leases) {
      lease.check();
    }
  }

  /**
   * Calls `checkLeases` before a result reaches the user. The process may have stalled during the
   * call, and the user must not continue with a lost lock whose signal has not aborted.
   */
  checkLeasesAfter<T>(result: Promise<T>): Promise<T> {
    return result.finally(() => this.checkLeases());
  }

  stopStarting(): void {
    this.#draining.abort();
  }

  /**
   * Waits for the runs in progress, and then releases all leases. `limit` bounds the wait: it is a
   * signal or a number of ms.
   *
   * The wait continues while the cluster is unreachable. Otherwise a short outage could lose a run
   * that the cluster has granted, or cause a finished run to be retried.
   */
  async close(limit: AbortSignal | number): Promise<void> {
    this.stopStarting();
    for (const lease of this.#leases) {
      lease.retryNow();
    }
    await this.#waitFor(this.#runs, limit);
    this.#isClosed = true;
    for (const lease of Array.from(this.#leases)) {
      // Abort the signal before the release. Otherwise the next holder could start while this
      // holder still works.
      lease.end("QUORATE_CLOSED", "its node, client or locks were closed");
      void lease.release();
    }
    const releaseLimitMs = this.#latestReleaseMs + RELEASE_MS - this.#clock.now();
    await this.#waitFor(this.#releases, releaseLimitMs);
  }

  async #waitFor(pending: ReadonlySet<Promise<unknown>>, limit: AbortSignal | number) {
    if (pending.size === 0) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const stop = () => resolve();
    void Promise.allSettled(pending).then(stop);
    if (limit === Number.POSITIVE_INFINITY) {
      await promise;
    } else if (typeof limit === "number") {
      const cancelTimer = this.#clock.schedule(this.#clock.now() + limit, stop);
      await promise;
      cancelTimer();
    } else if (!limit.aborted) {
      limit.addEventListener("abort", stop);
      await promise;
    }
  }
}

function keepUntilSettled<T>(set: Set<Promise<T>>, promise: Promise<T>): void {
  const remove = () => set.delete(promise);
  set.add(promise);
  promise.then(remove, remove);
}
