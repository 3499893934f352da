// The leases and runs in progress of one node, client or `Locks` object, and how they end when it
// is closed:
//
//   open ──► draining: no run starts ──► closed: signals abort, then claims are removed

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import type { Lease, LocksCaller } from "./lease.ts";

/** Long enough for an election. A claim that is not removed expires. */
const RELEASE_MS = 1000;
/** How long `close` waits for runs, unless a node or the caller sets the limit. */
export const DRAIN_MS = 10_000;

const activities = new WeakMap<LocksCaller, Activity>();

/** Returns the activity of a node or client, which is closed before the node or client stops. */
export function activityOf(caller: LocksCaller, clock: Clock): Activity {
  const known = activities.get(caller);
  if (known !== undefined) return known;
  const activity = new Activity(clock);
  activities.set(caller, activity);
  const onEnd = (): void => {
    // A close without time runs no hook. After a failure, each due time must still report it.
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

export class Activity {
  readonly #clock: Clock;
  /** The activity of the node or client, if this is the activity of one `Locks` object. */
  readonly #parent: Activity | undefined;
  readonly #leases = new Set<Lease>();
  readonly #runs = new Set<Promise<unknown>>();
  readonly #releases = new Set<Promise<void>>();
  #latestReleaseMs = 0;
  readonly #draining = new AbortController();
  #isClosed = false;

  constructor(clock: Clock, parent?: Activity) {
    this.#clock = clock;
    this.#parent = parent;
  }

  /** Aborted when this object starts no more runs. */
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
    throw new QuorateError({ code: "QUORATE_CLOSED", message });
  }

  addLease(lease: Lease): void {
    this.#leases.add(lease);
    this.#parent?.addLease(lease);
  }

  deleteLease(lease: Lease): void {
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

  /** Aborts the signals of all leases of the node or client whose time is over. */
  checkLeases(): void {
    for (const lease of (this.#parent ?? this).#leases) {
      lease.check();
    }
  }

  /** Returns the result after `checkLeases`, because the process may have stalled meanwhile. */
  checked<T>(result: Promise<T>): Promise<T> {
    return result.finally(() => this.checkLeases());
  }

  stopStarting(): void {
    this.#draining.abort();
  }

  /**
   * Waits for the runs until a signal aborts or for a number of ms. Then releases all leases.
   *
   * It also waits while the cluster does not answer. Otherwise a short outage would lose a run that
   * the cluster has granted, or leave a finished one to be repeated.
   */
  async close(limit: AbortSignal | number): Promise<void> {
    this.stopStarting();
    for (const lease of this.#leases) {
      lease.askAgain();
    }
    await this.#waitFor(this.#runs, limit);
    this.#isClosed = true;
    for (const lease of Array.from(this.#leases)) {
      // The signal aborts first: the next holder must not start while this one appears to hold.
      lease.end("QUORATE_CLOSED", "its node, client or locks were closed");
      void lease.release();
    }
    await this.#waitFor(this.#releases, this.#latestReleaseMs + RELEASE_MS - this.#clock.now());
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
