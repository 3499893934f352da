// The caller's side of one claim: waits for the lock, renews it, and aborts its signal before the cluster lets it expire.
//
//   caller   sends ──────────── 0.9 × ttl ────────────► aborts
//   leader          receives ─────────────── ttl ───────────────► may grant the lock to the next claim

import { type Clock, codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import type { Calls, Reads, Watches } from "@quorate/state";
import type { Activity } from "./activity.ts";
import type { ClaimInput } from "../state/inputs.ts";
import type { Grant, WatchedClaim } from "../state/queue.ts";
import type { state } from "../state/definition.ts";

type State = { readonly locks: typeof state };
type Bounds = { readonly timeoutMs?: number; readonly signal?: AbortSignal };

/** A node or a client whose state contains `locks: locks.state`. */
export type LocksCaller = {
  readonly call: Calls<State, Bounds>;
  readonly read: Reads<State, Bounds>;
  readonly watch: Watches<State>;
  readonly signal: AbortSignal;
  readonly id?: string;
  /** Adds work that `close()` awaits. A node passes a signal that aborts when the time is over. */
  readonly beforeClose?: (hook: (signal?: AbortSignal) => Promise<void>) => unknown;
};

export type LeaseParts = {
  readonly caller: LocksCaller;
  readonly clock: Clock;
  readonly maxClockDrift: number;
  readonly owner: string;
  readonly activity: Activity;
};

export const DEFAULT_TTL_MS = 10_000;
const RENEWALS_PER_TTL = 3;
/** Most locks are released sooner, and need no watch. */
const WATCH_AFTER_MS = 250;
/** A free lock is granted even if `waitMs` is shorter than the first call. */
const MIN_ANSWER_MS = 1000;
const MIN_PAUSE_MS = 20;
const MAX_PAUSE_MS = 1000;

export class Lease {
  readonly claim: ClaimInput;
  readonly #parts: LeaseParts;
  readonly #ending = new AbortController();
  #hasEnded = false;
  /** Returns the time for which the lock is certainly held, in ms. Undefined until it is granted. */
  #leftMs: (() => number) | undefined;
  #cancelExpiry = (): void => {};
  #wake = (): void => {};
  /** The watch has reported a change since the last call was sent. */
  #hasNews = false;
  #watching: { readonly key: string; readonly stop: AbortController } | undefined;
  #lastError: unknown;
  /** The limit of the wait behind other claims: its length, and its end by the monotonic clock. */
  #waitLimit: { readonly waitMs: number; readonly untilMs: number } | undefined;
  #released: Promise<void> | undefined;

  constructor(parts: LeaseParts, claim: Pick<ClaimInput, "name" | "ttlMs">) {
    if (!parts.caller.signal.aborted) {
      parts.activity.checkOpen();
    }
    this.#parts = parts;
    this.claim = { ...claim, owner: parts.owner, id: randomId() };
    parts.activity.addLease(this);
    // After a stall, the holder's code may run before any timer. Its next look at the signal must show the loss.
    const { signal } = this.#ending;
    Object.defineProperty(signal, "aborted", { get: () => !this.check() });
    signal.throwIfAborted = () => {
      if (!this.check()) throw signal.reason;
    };
  }

  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /** Ends the lease if its time is over or its caller is closed. Returns true if it continues. */
  check(): boolean {
    if (this.#hasEnded) return false;
    const { signal } = this.#parts.caller;
    if (signal.aborted) this.#onCallerStopped(signal.reason);
    else if (this.#leftMs !== undefined && this.#leftMs() <= 0) this.#expire();
    return !this.#hasEnded;
  }

  /** Aborts the signal and stops the renewals. The claim keeps its place until it is released or expires. */
  end(code: string, reason: string, cause: unknown = this.#lastError): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#parts.activity.deleteLease(this);
    this.#cancelExpiry();
    this.#stopWatching();
    this.#wake();
    const { name } = this.claim;
    this.#ending.abort(
      new QuorateError({ code, message: `lock "${name}": ${reason}`, details: { name }, cause }),
    );
  }

  /** Ends the lease and removes the claim. Never rejects: a claim that cannot be removed expires. */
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
    const giveUpMs = clock.now() + Math.max(waitMs, MIN_ANSWER_MS);
    // The grant replaces this timer with the timer of the expiry.
    this.#cancelExpiry = clock.schedule(giveUpMs, () => this.#giveUp());
  }

  /** Ends the pause of a lease that waits. */
  askAgain(): void {
    if (this.#leftMs !== undefined) return;
    this.#hasNews = true;
    this.#wake();
  }

  /** Asks until the lock is granted or denied. Tolerates temporary failures for `patienceMs`. */
  obtain<G extends Grant>(ask: (bounds: Bounds) => Promise<G>, patienceMs: number): Promise<G> {
    const asking = this.#ask(ask, patienceMs);
    // A call that failed may have left a claim behind.
    asking.catch(() => this.release());
    return this.#parts.activity.checked(asking);
  }

  async #ask<G extends Grant>(ask: (bounds: Bounds) => Promise<G>, patienceMs: number): Promise<G> {
    const { ttlMs } = this.claim;
    for (let lateGrants = 0; lateGrants < 3 || patienceMs === Number.POSITIVE_INFINITY; ) {
      const { answer, leftMs } = await this.send(ask, patienceMs);
      const { token, retryInMs, watchKey: key } = answer;
      if (retryInMs !== undefined) {
        await this.#waitForTurn(retryInMs, key);
      } else if (key === undefined || token === undefined) {
        this.end("QUORATE_LOCK_LOST", "held by another owner");
        return answer;
      } else if (leftMs() > ttlMs / RENEWALS_PER_TTL) {
        this.#extend(leftMs);
        this.#stopWatching();
        this.#keep({ key, token }).catch((error: unknown) =>
          this.end("QUORATE_LOCK_LOST", "its renewal failed", error),
        );
        return answer;
      } else lateGrants += 1;
    }
    this.end(
      "QUORATE_LOCK_LOST",
      `the cluster answers too slowly for a time to live of ${ttlMs} ms`,
    );
    throw this.signal.reason;
  }

  /** Repeats a call until it is answered. Rejects if the lease ends, if the failure is permanent, or after `patienceMs`. */
  async send<T>(ask: (bounds: Bounds) => Promise<T>, patienceMs = Number.POSITIVE_INFINITY) {
    const { clock, maxClockDrift } = this.#parts;
    const { signal, claim } = this;
    const giveUpMs = clock.now() + patienceMs;
    for (
      let pauseMs = MIN_PAUSE_MS;
      ;
      pauseMs = Math.min(2 * pauseMs, claim.ttlMs / 20, MAX_PAUSE_MS)
    ) {
      signal.throwIfAborted();
      this.#hasNews = false;
      const leftMs = countdown(clock, claim.ttlMs * (1 - maxClockDrift));
      try {
        const answer = await ask({ signal });
        this.#lastError = undefined;
        signal.throwIfAborted();
        return { answer, leftMs };
      } catch (error) {
        signal.throwIfAborted();
        if (!isTemporary(error) || clock.now() >= giveUpMs) throw error;
        this.#lastError = error;
      }
      await this.#pause(pauseMs);
    }
  }

  async #waitForTurn(retryInMs: number, key: string | undefined): Promise<void> {
    const untilMs = this.#waitLimit?.untilMs ?? Number.POSITIVE_INFINITY;
    const allowedMs = untilMs - this.#parts.clock.now();
    if (allowedMs <= 0) {
      this.#giveUp();
    } else if (key !== undefined) {
      void this.#watch({ key });
    }
    const renewalMs = this.claim.ttlMs / RENEWALS_PER_TTL;
    await this.#pauseUnlessNews(Math.min(retryInMs, renewalMs, allowedMs));
  }

  #giveUp(): void {
    this.end("QUORATE_WAIT_TIMEOUT", `not granted within ${this.#waitLimit?.waitMs} ms`);
  }

  async #keep({ key, token }: { readonly key: string; readonly token: number }): Promise<void> {
    const { caller, maxClockDrift } = this.#parts;
    const { name, id, ttlMs } = this.claim;
    const untilRenewalMs = () =>
      (this.#leftMs?.() ?? 0) - ttlMs * (1 - maxClockDrift) * (1 - 1 / RENEWALS_PER_TTL);
    await this.#pause(Math.min(WATCH_AFTER_MS, untilRenewalMs()));
    while (this.check()) {
      void this.#watch({ key, token });
      await this.#pauseUnlessNews(untilRenewalMs());
      const { answer, leftMs } = await this.send((bounds) =>
        caller.call.locks.renew({ name, id, token }, bounds),
      );
      if (answer) this.#extend(leftMs);
      else this.end("QUORATE_LOCK_LOST", "revoked");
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
   * Wakes a waiter when the claim ahead has ended, and a holder when its own claim has ended. A
   * watch may be stale, so only calls decide.
   */
  async #watch(claim: WatchedClaim): Promise<void> {
    if (this.#hasEnded || this.#watching?.key === claim.key) return;
    this.#stopWatching();
    const watching = { key: claim.key, stop: new AbortController() };
    this.#watching = watching;
    // The watch outlasts an outage, so that the lock is handed over as soon as the outage ends.
    const options = { signal: watching.stop.signal, timeoutMs: Number.POSITIVE_INFINITY };
    try {
      for await (const exists of this.#parts.caller.watch.locks.hasClaim(claim, options)) {
        if (exists) continue;
        this.#hasNews = true;
        this.#wake();
      }
    } catch (error) {
      // The next renewal detects a change too, and starts another watch. After an ephemeral node
      // has dropped its data, the claim has probably ended, so that renewal is due now.
      if (codeOf(error) === "QUORATE_CLUSTER_CHANGED") {
        this.#hasNews = true;
        this.#wake();
      }
    }
    if (this.#watching === watching) {
      this.#watching = undefined;
    }
  }

  #stopWatching(): void {
    this.#watching?.stop.abort();
    this.#watching = undefined;
  }

  async #pauseUnlessNews(ms: number): Promise<void> {
    if (!this.#hasNews) await this.#pause(ms);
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
 * The cluster abandons a call if two leaders in a row were lost with it, because its command may be
 * the cause. The commands of locks are harmless, and two elections must not end a lock or a waiter.
 *
 * An ephemeral node goes on in another cluster. A client does not: its signal ends its leases.
 */
function isTemporary(error: unknown): boolean {
  if (!isQuorateError(error)) return false;
  if (error.retryable || error.outcome === "unknown") return true;
  return error.code === "QUORATE_COMMAND_ABANDONED" || error.code === "QUORATE_CLUSTER_CHANGED";
}

/** Counts down by the faster of two clocks: the monotonic one stops while a machine is suspended, and the wall clock can be set back. */
function countdown(clock: Clock, ms: number): () => number {
  const [startedMs, startedAt] = [clock.now(), clock.wallTime()];
  return () => ms - Math.max(clock.now() - startedMs, clock.wallTime() - startedAt);
}

export function randomId(): string {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (part) =>
    part.toString(36).padStart(7, "0"),
  ).join("");
}
