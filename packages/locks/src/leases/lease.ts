// The caller's side of one claim: waits for the lock, renews it, and aborts its signal before the
// cluster lets the claim expire. state/queue.ts contains the rules of the cluster.
//
//   caller   sends ──────────── 0.9 × ttl ────────────► aborts
//   leader          receives ─────────────── ttl ───────────────► may grant to the next claim

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import { afterPossibleEffect, inEmptyContext } from "@quorate/contracts/internal";
import type { CallOptions, InternalCaller } from "../caller.ts";
import { waitingTtlMs } from "../state/claims.ts";
import type { ClaimInput } from "../state/inputs.ts";
import type { Grant, WatchedClaim } from "../state/queue.ts";
import type { Activity } from "./activity.ts";

/** Sends one call to the cluster. */
type Send<Result> = (options: CallOptions) => Promise<Result>;

/** The values that all leases of one `Locks` object share. */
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
 * A holder starts to watch its claim after this time. Most locks are released sooner, and need no
 * watch.
 */
const WATCH_AFTER_MS = 250;
/** The shortest time for the first response, so that a `waitMs` of 0 still gets a free lock. */
const MIN_RESPONSE_MS = 1000;
/** A caller with a limited time for retries gives up after this many grants that came too late. */
const MAX_LATE_GRANTS = 3;
const MIN_PAUSE_MS = 20;
const MAX_PAUSE_MS = 1000;

/** One claim on a lock, from the first request until the lock is released or lost. */
export class Lease {
  readonly claim: ClaimInput;
  readonly #parts: LeaseParts;
  readonly #ending = new AbortController();
  #hasEnded = false;
  /**
   * Returns the time for which the lock is certainly still held, in ms. Undefined until the lock is
   * granted.
   */
  #leftMs: (() => number) | undefined;
  #cancelExpiry = (): void => {};
  /** Ends the current pause. */
  #wake = (): void => {};
  /** True if the next call must be sent without a pause, usually because the watch has fired. */
  #isCallDue = false;
  #watching: { readonly key: string; readonly stop: AbortController } | undefined;
  /** The temporary failure of the latest call. It becomes the cause of the signal's reason. */
  #lastError: unknown;
  /** The calls that may have changed the claim since the cluster last reported its state. */
  #callsInDoubt = 0;
  /** The option `waitMs`, and the time of the monotonic clock at which that wait ends. */
  #waitLimit: { readonly waitMs: number; readonly untilMs: number } | undefined;
  #released: Promise<void> | undefined;

  constructor(parts: LeaseParts, claim: Pick<ClaimInput, "name" | "ttlMs">) {
    if (!parts.caller.signal.aborted) {
      parts.activity.checkOpen();
    }
    this.#parts = parts;
    this.claim = { ...claim, owner: parts.owner, id: randomId() };
    parts.activity.addLease(this);
    // After a stall, the holder's code may run before the timer of the expiry fires. So the signal
    // checks the time whenever the holder reads it.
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
   * Ends the lease if its time is over, or if its node or client has stopped. Returns true if the
   * lease continues.
   */
  check(): boolean {
    if (this.#hasEnded) return false;
    const { signal } = this.#parts.caller;
    if (signal.aborted) this.#onCallerStopped(signal.reason);
    else if (this.#leftMs !== undefined && this.#leftMs() <= 0) this.#expire();
    return !this.#hasEnded;
  }

  /**
   * Aborts the signal and stops the renewals. In the cluster, the claim keeps its place until it is
   * released or expires.
   */
  end(code: string, reason: string, cause: unknown = this.#lastError): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#parts.activity.deleteLease(this);
    this.#cancelExpiry();
    this.#stopWatching();
    this.#wake();
    const { name } = this.claim;
    const message = `lock "${name}": ${reason}`;
    const wasNeverGranted = this.#leftMs === undefined && this.#callsInDoubt === 0;
    const outcome = wasNeverGranted ? "none" : "unknown";
    const error = new QuorateError({ code, message, outcome, details: { name }, cause });
    // The call of another holder may have noticed the end, and the listeners would get its context.
    inEmptyContext(() => this.#ending.abort(error));
  }

  /**
   * Ends the lease and removes the claim. Never rejects: a claim that cannot be removed expires.
   */
  release(): Promise<void> {
    this.end("QUORATE_LOCK_LOST", "released");
    const { caller, activity } = this.#parts;
    const { name, id } = this.claim;
    if (this.#released === undefined && !caller.signal.aborted) {
      this.#released = caller.call.locks.release({ name, id }).catch(() => {});
      activity.addRelease(this.#released);
    }
    return this.#released ?? Promise.resolve();
  }

  /** Makes `obtain` reject with `QUORATE_WAIT_TIMEOUT` if the lock is not granted in this time. */
  limitWait(waitMs: number): void {
    const { clock } = this.#parts;
    this.#waitLimit = { waitMs, untilMs: clock.now() + waitMs };
    const giveUpMs = clock.now() + Math.max(waitMs, MIN_RESPONSE_MS);
    // The grant of the lock replaces this timer with the timer of the expiry.
    this.#cancelExpiry = clock.schedule(giveUpMs, () => this.#giveUp());
  }

  /** Makes a waiting lease send its next call at once. Has no effect once the lock is granted. */
  retryNow(): void {
    if (this.#leftMs === undefined) {
      this.#skipPause();
    }
  }

  /**
   * Requests the lock until it is granted or denied, and then keeps a granted lock renewed. Retries
   * temporary failures for `retryForMs`.
   */
  obtain<G extends Grant>(request: Send<G>, retryForMs: number): Promise<G> {
    const granting = this.#requestUntilDecided(request, retryForMs);
    // A call that failed may have left a claim behind.
    granting.catch(() => this.release());
    return this.#parts.activity.checkLeasesAfter(granting);
  }

  /**
   * Retries a call until it gets a response. Rejects if the lease ends, if a failure is permanent,
   * or if the failures last longer than `retryForMs`.
   *
   * The returned `leftMs` counts down from the moment at which the call was sent. The leader has
   * received the call later, so the claim cannot expire before this countdown ends.
   */
  async send<T>(request: Send<T>, retryForMs = Number.POSITIVE_INFINITY) {
    const { clock, maxClockDrift } = this.#parts;
    const { signal, claim } = this;
    const giveUpMs = clock.now() + retryForMs;
    let pauseMs = MIN_PAUSE_MS;
    for (;;) {
      signal.throwIfAborted();
      this.#isCallDue = false;
      const leftMs = countdown(clock, claim.ttlMs * (1 - maxClockDrift));
      this.#callsInDoubt += 1;
      try {
        const result = await request({ signal });
        this.#callsInDoubt = 0;
        this.#lastError = undefined;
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
      await this.#pause(pauseMs);
      pauseMs = Math.min(2 * pauseMs, claim.ttlMs / 20, MAX_PAUSE_MS);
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
        // The renewals may outlast the request that took the lock, so they leave its trace.
        inEmptyContext(() => this.#keepRenewed({ key, token })).catch((error: unknown) =>
          this.end("QUORATE_LOCK_LOST", "its renewal failed", error),
        );
        return result;
      } else {
        // The grant has arrived with little or no time left. The next request renews the claim.
        lateGrants += 1;
      }
    }
    const reason = `the cluster responds too slowly for a time to live of ${ttlMs} ms`;
    this.end("QUORATE_LOCK_LOST", reason);
    throw this.signal.reason;
  }

  /** Pauses until the lock may be free, the waiting claim needs a renewal, or `waitMs` is over. */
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

  /** Renews a granted lock until the lease ends. */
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
    this.end("QUORATE_LOCK_LOST", `not renewed within its time to live of ${this.claim.ttlMs} ms`);
  }

  /**
   * Watches a claim, and ends the pause when that claim has ended. A waiter watches the claim ahead
   * of it, and a holder watches its own claim.
   *
   * A watch may report an outdated state. So it only triggers the next call, and the result of that
   * call decides.
   */
  async #watch(claim: WatchedClaim): Promise<void> {
    if (this.#hasEnded || this.#watching?.key === claim.key) return;
    this.#stopWatching();
    const watching = { key: claim.key, stop: new AbortController() };
    this.#watching = watching;
    // The watch has no timeout, so that the lock is handed over as soon as an outage ends.
    const options = { signal: watching.stop.signal, timeoutMs: Number.POSITIVE_INFINITY };
    try {
      for await (const exists of this.#parts.caller.watch.locks.hasClaim(claim, options)) {
        if (!exists) {
          this.#skipPause();
        }
      }
    } catch {
      // A failed watch does no harm: the next renewal detects a change too, and starts another
      // watch.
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

/**
 * Returns true if a failed call should be retried.
 *
 * `QUORATE_POISON_COMMAND` is temporary only for locks. Two leaders in a row were lost during
 * the call, so the cluster suspects its command. The commands of locks are harmless, and two
 * elections must not end a lease.
 */
function isTemporary(error: unknown): boolean {
  if (!isQuorateError(error)) return false;
  if (error.retryable || error.outcome === "unknown") return true;
  return error.code === "QUORATE_POISON_COMMAND";
}

/**
 * Returns a function that returns how much of `ms` is left.
 *
 * It follows the clock that has advanced more, because each clock alone can miss time. The
 * monotonic clock stops while the machine is suspended, and the wall clock can be set back.
 */
function countdown(clock: Clock, ms: number): () => number {
  const startedMs = clock.now();
  const startedAt = clock.wallTime();
  return () => ms - Math.max(clock.now() - startedMs, clock.wallTime() - startedAt);
}

/** Returns 96 random bits as 21 digits and letters. */
export function randomId(): string {
  const parts = crypto.getRandomValues(new Uint32Array(3));
  return Array.from(parts, (part) => part.toString(36).padStart(7, "0")).join("");
}
