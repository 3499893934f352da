// Tracks active leases and runs so that they can be shut down in the right order. Each node or
// client has one `Activity`, with a child activity for each of its `Locks` instances.
//
//   open ──► draining: no new runs ──► closed: signals abort, then claims are released

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import type { InternalCaller } from "../caller.ts";
import { Overflow } from "./overflow.ts";

/** The subset of `Lease` that `Activity` needs. */
type TrackedLease = {
  check(): boolean;
  retryNow(): void;
  end(code: string, reason: string): void;
  release(): Promise<void>;
};

/**
 * How long `close` waits for the cluster to release its claims, which is enough to ride out an
 * election. Any claim that isn't released in time will expire on its own.
 */
const RELEASE_MS = 1000;
/**
 * How long `close` waits for runs to finish, unless the node or the caller sets a different limit.
 */
export const DRAIN_MS = 10_000;

const activities = new WeakMap<InternalCaller, Activity>();

/**
 * Returns the root activity for a node or client, creating it on first use. The activity is closed
 * before the node or client stops.
 */
export function activityOf(caller: InternalCaller, clock: Clock): Activity {
  const known = activities.get(caller);
  if (known !== undefined) return known;
  const activity = new Activity(clock);
  activities.set(caller, activity);
  const onEnd = (): void => {
    // `close({ timeoutMs: 0 })` skips the `beforeClose` hooks, so new runs have to be stopped here
    // as well. If the node or client failed rather than being closed, keep attempting runs so that
    // each one reports the failure.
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

/** Tracks the active leases and runs that belong to a node, client or `Locks` instance. */
export class Activity {
  /** Shared by all the activities of a node or client. */
  readonly overflow: Overflow;
  readonly #clock: Clock;
  /**
   * If this activity belongs to a `Locks` instance, the parent is the node's or client's activity.
   */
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
    this.overflow = parent?.overflow ?? new Overflow();
  }

  /** Aborts when this activity stops starting new runs. */
  get draining(): AbortSignal {
    return this.#draining.signal;
  }

  get startsRuns(): boolean {
    return !this.draining.aborted && this.#parent?.startsRuns !== false;
  }

  get isClosed(): boolean {
    return this.#isClosed || this.#parent?.isClosed === true;
  }

  /** Throws `QUORATE_CLOSED` if locks can no longer be acquired. */
  checkOpen(): void {
    if (!this.isClosed) return;
    const message = "the `Locks` instance, or its node or client, has been closed";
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

  /** Ends any expired leases, across the whole node or client. */
  checkLeases(): void {
    for (const lease of (this.#parent ?? this).#leases) {
      lease.check();
    }
  }

  /**
   * Calls `checkLeases` before handing a result back to the user. If the process stalled during the
   * call, a lock may have expired without its signal having aborted yet, and the user would carry
   * on as if they still held it.
   */
  checkLeasesAfter<T>(result: Promise<T>): Promise<T> {
    return result.finally(() => this.checkLeases());
  }

  stopStarting(): void {
    this.#draining.abort();
  }

  /**
   * Waits for active runs to finish, then releases all leases. `limit` bounds the wait, and can be
   * either a signal or a timeout in milliseconds.
   *
   * We keep waiting even if the cluster is unreachable. Otherwise a brief outage could lose a run
   * that the cluster has already granted, or cause a finished run to be retried.
   */
  async close(limit: AbortSignal | number): Promise<void> {
    this.stopStarting();
    for (const lease of this.#leases) {
      lease.retryNow();
    }
    await this.#waitFor(this.#runs, limit);
    this.#isClosed = true;
    for (const lease of Array.from(this.#leases)) {
      // Abort the signal before releasing the lock. Otherwise the next holder could start while
      // this one is still working.
      lease.end("QUORATE_CLOSED", "its node, client or `Locks` instance was closed");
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
