// The client side of a claim on a lock. A lease waits for the lock, keeps it renewed, and aborts
// its signal before the claim can expire in the cluster. See state/queue.ts for the cluster side.
//
//   caller   sends ──────────── 0.9 × ttl ────────────► aborts
//   leader          receives ─────────────── ttl ───────────────► may grant to the next claim

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import { afterPossibleEffect, inEmptyContext, isTemporary } from "@quorate/contracts/internal";
import type { CallOptions, InternalCaller } from "../caller.ts";
import { waitingTtlMs } from "../state/claims.ts";
import type { ClaimInput } from "../state/inputs.ts";
import type { FullQueue, Grant, WatchedClaim } from "../state/queue.ts";
import type { Activity } from "./activity.ts";

/** Sends a single call to the cluster. */
type Send<Result> = (options: CallOptions) => Promise<Result>;

/** Dependencies shared by all leases created by the same `Locks` instance. */
export type LeaseParts = {
  readonly caller: InternalCaller;
  readonly clock: Clock;
  readonly maxClockDrift: number;
  readonly owner: string;
  readonly activity: Activity;
};

export const DEFAULT_TTL_MS = 10_000;
const RENEWALS_PER_TTL = 3;
/**
 * How long a holder waits before it starts watching its own claim. Most locks are released sooner
 * than this, so they avoid the cost of a watch.
 */
const WATCH_AFTER_MS = 250;
/**
 * The minimum time allowed for the cluster's first response, so that a free lock can still be
 * acquired when `waitMs` is 0.
 */
const MIN_RESPONSE_MS = 1000;
/**
 * Unless the caller is retrying indefinitely, give up after this many grants have arrived too late
 * to be usable.
 */
const MAX_LATE_GRANTS = 3;
const MIN_PAUSE_MS = 20;
const MAX_PAUSE_MS = 1000;

/**
 * Manages a single claim on a lock, from the initial request until the lock is released or lost.
 */
export class Lease {
  readonly claim: ClaimInput;
  readonly #parts: LeaseParts;
  readonly #ending = new AbortController();
  #hasEnded = false;
  /**
   * Returns how many more milliseconds the lock is guaranteed to be held. Undefined until the lock
   * is granted.
   */
  #leftMs: (() => number) | undefined;
  #cancelExpiry = (): void => {};
  /** Wakes the lease early if it's sleeping. */
  #wake = (): void => {};
  /**
   * True if the next call should be sent without pausing first, usually because the watch has
   * fired.
   */
  #isCallDue = false;
  #watching: { readonly key: string; readonly stop: AbortController } | undefined;
  /**
   * The transient error from the most recent call, if any. It's used as the `cause` of the abort
   * reason if the lease ends.
   */
  #lastError: unknown;
  /**
   * The number of calls that may have changed the claim since the cluster last responded with its
   * state.
   */
  #callsInDoubt = 0;
  /** True if the lease ended while it had no place in the queue, so there's nothing to release. */
  #endedWithoutClaim = false;
  /** The `waitMs` option, and the corresponding deadline on the monotonic clock. */
  #waitLimit: { readonly waitMs: number; readonly untilMs: number } | undefined;
  #released: Promise<void> | undefined;

  constructor(parts: LeaseParts, claim: Pick<ClaimInput, "name" | "ttlMs">) {
    if (!parts.caller.signal.aborted) {
      parts.activity.checkOpen();
    }
    this.#parts = parts;
    this.claim = { ...claim, owner: parts.owner, id: randomId() };
    parts.activity.addLease(this);
    // After a process stall, the holder's code may run before the expiry timer fires. To cover that
    // case, check for expiry every time the holder reads the signal.
    const { signal } = this.#ending;
    Object.defineProperty(signal, "aborted", { get: () => !this.check() });
    signal.throwIfAborted = () => {
      if (!this.check()) throw signal.reason;
    };
  }

  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /**
   * Ends the lease if it has expired or its node or client has stopped. Returns true if the lease
   * is still active.
   */
  check(): boolean {
    if (this.#hasEnded) return false;
    const { signal } = this.#parts.caller;
    if (signal.aborted) this.#onCallerStopped(signal.reason);
    else if (this.#leftMs !== undefined && this.#leftMs() <= 0) this.#expire();
    return !this.#hasEnded;
  }

  /**
   * Aborts the signal and stops renewing. This doesn't notify the cluster, so the claim keeps its
   * place in the queue until it's released or expires.
   */
  end(code: string, reason: string, cause: unknown = this.#lastError): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    const { activity } = this.#parts;
    this.#endedWithoutClaim = activity.overflow.has(this) && this.#callsInDoubt === 0;
    activity.overflow.delete(this);
    activity.deleteLease(this);
    this.#cancelExpiry();
    this.#stopWatching();
    this.#wake();
    const { name } = this.claim;
    const message = `lock "${name}": ${reason}`;
    const wasNeverGranted = this.#leftMs === undefined && this.#callsInDoubt === 0;
    const outcome = wasNeverGranted ? "none" : "unknown";
    const error = new QuorateError({ code, message, outcome, details: { name }, cause });
    // We may have got here from another lock holder's call, so keep its async context from leaking
    // into the abort listeners.
    inEmptyContext(() => this.#ending.abort(error));
  }

  /**
   * Ends the lease and removes the claim from the cluster. Never rejects, because a claim that
   * can't be removed will expire anyway.
   */
  release(): Promise<void> {
    this.end("QUORATE_LOCK_LOST", "released");
    const { caller, activity } = this.#parts;
    const { name, id } = this.claim;
    if (this.#released === undefined && !caller.signal.aborted && !this.#endedWithoutClaim) {
      this.#released = caller.call.locks.release({ name, id }).catch(() => {});
      activity.addRelease(this.#released);
    }
    return this.#released ?? Promise.resolve();
  }

  /**
   * Makes `obtain` reject with `QUORATE_WAIT_TIMEOUT` if the lock isn't granted within `waitMs`.
   */
  limitWait(waitMs: number): void {
    const { clock } = this.#parts;
    this.#waitLimit = { waitMs, untilMs: clock.now() + waitMs };
    const giveUpMs = clock.now() + Math.max(waitMs, MIN_RESPONSE_MS);
    // Once the lock is granted, this timer is replaced by the expiry timer.
    this.#cancelExpiry = clock.schedule(giveUpMs, () => this.#giveUp());
  }

  /** Stops this lease from overtaking earlier ones that have found the lock's queue full. */
  waitBehindOverflow(): void {
    const { overflow } = this.#parts.activity;
    if (!this.#hasEnded && overflow.hasWaiters(this.claim.name)) {
      overflow.add(this);
    }
  }

  /**
   * Makes a lease that is still waiting send its next call immediately. Does nothing once the lock
   * has been granted.
   */
  retryNow(): void {
    if (this.#leftMs === undefined) {
      this.#skipPause();
    }
  }

  /**
   * Requests the lock until it's either granted or denied, and starts renewing it if granted.
   * Transient failures are retried for up to `retryForMs`.
   */
  obtain<G extends Grant>(request: Send<G>, retryForMs: number): Promise<G> {
    const granting = this.#requestUntilDecided(request, retryForMs);
    // Release on failure, because a failed call may still have left a claim in the queue.
    granting.catch(() => this.release());
    return this.#parts.activity.checkLeasesAfter(granting);
  }

  /**
   * Retries a call until it gets a response. Rejects if the lease ends, if the error is permanent,
   * or if the call is still failing after `retryForMs`.
   *
   * The returned `leftMs` counts down from when the call was sent. The leader can only have
   * received the call after that, so the claim can't expire before the countdown reaches zero.
   */
  async send<T>(request: Send<T>, retryForMs = Number.POSITIVE_INFINITY) {
    const { activity, clock, maxClockDrift } = this.#parts;
    const { signal, claim } = this;
    const giveUpMs = clock.now() + retryForMs;
    let pauseMs = MIN_PAUSE_MS;
    for (;;) {
      while (activity.overflow.isBehindAnother(this)) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      }
      signal.throwIfAborted();
      this.#isCallDue = false;
      const leftMs = countdown(clock, claim.ttlMs * (1 - maxClockDrift));
      this.#callsInDoubt += 1;
      try {
        const result = await request({ signal });
        this.#callsInDoubt = 0;
        this.#lastError = undefined;
        activity.overflow.delete(this);
        signal.throwIfAborted();
        return { result, leftMs };
      } catch (error) {
        signal.throwIfAborted();
        if (isQuorateError(error) && error.outcome === "none") this.#callsInDoubt -= 1;
        if (!isTemporary(error) || clock.now() >= giveUpMs) {
          throw this.#callsInDoubt === 0 ? error : afterPossibleEffect(error);
        }
        this.#lastError = error;
      }
      await this.#pauseAfterError(pauseMs);
      pauseMs = Math.min(2 * pauseMs, claim.ttlMs / 20, MAX_PAUSE_MS);
    }
  }

  /** Sleeps for `ms`, or if the lock's queue is full, until it's likely to have room. */
  async #pauseAfterError(ms: number): Promise<void> {
    const { overflow } = this.#parts.activity;
    const { maxClaims, watchKey } = fullQueueOf(this.#lastError);
    if (maxClaims !== undefined && !this.#hasEnded) {
      overflow.add(this);
    }
    if (overflow.isBehindAnother(this)) {
      this.#stopWatching();
    } else if (watchKey === undefined) {
      await this.#pause(ms);
    } else {
      await this.#waitForTurn(Number.POSITIVE_INFINITY, watchKey);
    }
  }

  async #requestUntilDecided<G extends Grant>(request: Send<G>, retryForMs: number): Promise<G> {
    const { ttlMs } = this.claim;
    let lateGrants = 0;
    while (lateGrants < MAX_LATE_GRANTS || retryForMs === Number.POSITIVE_INFINITY) {
      const { result, leftMs } = await this.send(request, retryForMs);
      const { token, retryInMs, watchKey: key } = result;
      if (retryInMs !== undefined) {
        await this.#waitForTurn(retryInMs, key);
      } else if (key === undefined || token === undefined) {
        this.end("QUORATE_LOCK_LOST", "held by another owner");
        return result;
      } else if (leftMs() > ttlMs / RENEWALS_PER_TTL) {
        this.#extend(leftMs);
        this.#stopWatching();
        // Renewals can outlive the request that acquired the lock, so keep them out of its trace.
        inEmptyContext(() => this.#keepRenewed({ key, token })).catch((error: unknown) =>
          this.end("QUORATE_LOCK_LOST", "renewal failed", error),
        );
        return result;
      } else {
        // The grant arrived with little or none of its TTL left. Loop again, since the next request
        // will renew the claim.
        lateGrants += 1;
      }
    }
    const reason = `the cluster is responding too slowly for a TTL of ${ttlMs} ms`;
    this.end("QUORATE_LOCK_LOST", reason);
    throw this.signal.reason;
  }

  /**
   * Sleeps until the lock might be free, the queued claim needs renewing, or `waitMs` runs out,
   * whichever comes first.
   */
  async #waitForTurn(retryInMs: number, key: string | undefined): Promise<void> {
    const untilMs = this.#waitLimit?.untilMs ?? Number.POSITIVE_INFINITY;
    const allowedMs = untilMs - this.#parts.clock.now();
    if (allowedMs <= 0) {
      this.#giveUp();
    } else if (key !== undefined) {
      void this.#watch({ key });
    }
    const renewalMs = waitingTtlMs(this.claim.ttlMs) / RENEWALS_PER_TTL;
    await this.#pauseUnlessCallDue(Math.min(retryInMs, renewalMs, allowedMs));
  }

  #giveUp(): void {
    this.end("QUORATE_WAIT_TIMEOUT", `not granted within ${this.#waitLimit?.waitMs} ms`);
  }

  /** Keeps renewing a granted lock until the lease ends. */
  async #keepRenewed({
    key,
    token,
  }: {
    readonly key: string;
    readonly token: number;
  }): Promise<void> {
    const { caller, maxClockDrift } = this.#parts;
    const { name, id, ttlMs } = this.claim;
    const leftAtRenewalMs = ttlMs * (1 - maxClockDrift) * (1 - 1 / RENEWALS_PER_TTL);
    const untilRenewalMs = () => (this.#leftMs?.() ?? 0) - leftAtRenewalMs;
    await this.#pause(Math.min(WATCH_AFTER_MS, untilRenewalMs()));
    while (this.check()) {
      void this.#watch({ key, token });
      await this.#pauseUnlessCallDue(untilRenewalMs());
      const { result: isRenewed, leftMs } = await this.send((options) =>
        caller.call.locks.renew({ name, id, token }, options),
      );
      if (isRenewed) {
        this.#extend(leftMs);
      } else {
        this.end("QUORATE_LOCK_LOST", "revoked");
      }
    }
  }

  #extend(leftMs: () => number): void {
    this.signal.throwIfAborted();
    const { clock } = this.#parts;
    this.#leftMs = leftMs;
    this.#cancelExpiry();
    this.#cancelExpiry = clock.schedule(clock.now() + leftMs(), () => this.#expire());
  }

  #onCallerStopped(cause: unknown): void {
    if (isQuorateError(cause) && cause.code === "QUORATE_CLUSTER_CHANGED") {
      this.end(cause.code, cause.message, cause);
    } else {
      this.end("QUORATE_CLOSED", "the node or client has stopped", cause);
    }
  }

  #expire(): void {
    this.end(
      "QUORATE_LOCK_LOST",
      `expired because it wasn't renewed within its ${this.claim.ttlMs} ms TTL`,
    );
  }

  /**
   * Watches a claim and wakes the lease when that claim goes away. A waiter watches the claim ahead
   * of it in the queue, while a holder watches its own.
   *
   * Watch results can be stale, so they're only used to trigger the next call. The response to that
   * call is what determines who holds the lock.
   */
  async #watch(claim: WatchedClaim): Promise<void> {
    if (this.#hasEnded || this.#watching?.key === claim.key) return;
    this.#stopWatching();
    const watching = { key: claim.key, stop: new AbortController() };
    this.#watching = watching;
    // Don't let the watch time out, so that the lock can be handed over as soon as an outage ends.
    const options = { signal: watching.stop.signal, timeoutMs: Number.POSITIVE_INFINITY };
    try {
      for await (const exists of this.#parts.caller.watch.locks.hasClaim(claim, options)) {
        if (!exists) {
          this.#skipPause();
        }
      }
    } catch {
      // It's safe to ignore a failed watch, because the next renewal will pick up any change and
      // start a new watch.
    }
    if (this.#watching === watching) {
      this.#watching = undefined;
    }
  }

  #stopWatching(): void {
    this.#watching?.stop.abort();
    this.#watching = undefined;
  }

  #skipPause(): void {
    this.#isCallDue = true;
    this.#wake();
  }

  async #pauseUnlessCallDue(ms: number): Promise<void> {
    if (!this.#isCallDue) await this.#pause(ms);
  }

  async #pause(ms: number): Promise<void> {
    if (this.#hasEnded) return;
    const { clock } = this.#parts;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#wake = resolve;
    const cancelTimer = clock.schedule(clock.now() + Math.max(ms, MIN_PAUSE_MS), resolve);
    await promise;
    cancelTimer();
  }
}

/** Returns the details of a full queue's rejection. They're missing from any other error. */
function fullQueueOf(error: unknown): Partial<FullQueue> {
  if (!isQuorateError(error) || error.code !== "QUORATE_BUSY") return {};
  return Object(error.details["rejection"]);
}

/**
 * Starts a countdown from `ms` and returns a function that reports the time remaining.
 *
 * The countdown uses whichever clock has advanced further, because either one can undercount on its
 * own. The monotonic clock stops while the host is suspended, and the wall clock can jump
 * backwards.
 */
function countdown(clock: Clock, ms: number): () => number {
  const startedMs = clock.now();
  const startedAt = clock.wallTime();
  return () => ms - Math.max(clock.now() - startedMs, clock.wallTime() - startedAt);
}

/** Returns a 96-bit random ID as 21 alphanumeric characters. */
export function randomId(): string {
  const parts = crypto.getRandomValues(new Uint32Array(3));
  return Array.from(parts, (part) => part.toString(36).padStart(7, "0")).join("");
}
