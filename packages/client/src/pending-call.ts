// One request of a client, from its first attempt to its result. An attempt sends the request to
// one node, through `links/`. A round tries one node after the other, and follows redirects to the
// leader. The call pauses between rounds, and retries them until its deadline.
//
// Start at `send`. Every attempt begins in `#ask`, and its response arrives in `onResponse`.
//
// A slow attempt stays open while the next node is tried as well (a hedged request). That is safe
// for a command, because the leader recognizes its identity: see `commands.ts`.

import { backoffMs } from "@quorate/connection";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import { Attempts, type CallStart } from "@quorate/state/internal";
import {
  type CallResult,
  decodeResult,
  dependsOnRelease,
  errorOf,
  markRetry,
} from "@quorate/state/protocol";
import { missingClusterId, tooLarge, unreadableResponse, withOutcome } from "./call-errors.ts";
import type { ClientCalls } from "./calls.ts";
import type { Endpoints } from "./endpoints.ts";
import { baseOf, type Receiver, type Sent } from "./links/link.ts";
import { maxContentBytes } from "./protocol/frames.ts";
import {
  type ClientRequest,
  type EncodedRequest,
  encodeRequest,
  markReadAsRetry,
} from "./protocol/requests.ts";

/** The properties of a request that decide where it is sent, and whether it may be retried. */
export type CallKind = {
  /** Names the request in errors, such as `counters.add`. */
  readonly name: string;
  /** True if only the leader serves the request. */
  readonly needsLeader: boolean;
  /**
   * The effect of sending the request several times.
   *
   * - `none`: retrying it is harmless, as for a query or a request about a session.
   * - `once`: a command, whose `CommandIdentity` lets the leader recognize a retry.
   * - `each time`: every attempt may take effect, so an unknown outcome ends the call.
   */
  readonly effect: "none" | "once" | "each time";
  /** The nodes that can serve the request. Default: the endpoints of the client. */
  readonly endpoints?: Endpoints;
  /** True if nodes of any cluster serve it. Its result does not bind the client to a cluster. */
  readonly isForAnyCluster?: boolean;
  /** True if the command was part of a bundle that got no response. */
  readonly isRetry?: boolean;
};

/** The sequence number or idempotency key by which a leader recognizes the retry of a command. */
export type CommandIdentity = {
  /** True if the command may be sent under a new identity. False if the caller chose the key. */
  readonly canRenew: boolean;
  /** How long a retry is safe after an attempt that may have taken effect. */
  readonly retryWithinMs: number;
  /** When the command began, if it has a key. */
  readonly start: CallStart | undefined;
  /** True if no other call can have used its key. */
  readonly hasRandomKey: boolean;
  /** Sends the command under a new identity. */
  send(): void;
  /** Returns the request for the next attempt, if it differs from the previous request. */
  updatedRequest?(): ClientRequest | undefined;
  /** Releases the current identity. Idempotent. */
  release(hasSessionEnded: boolean): void;
};

/** When a call gives up. */
export type CallBounds = { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined };

/** If a node has not responded after this time, plus 1 ms for each KiB, another node is tried. */
const HEDGE_MS = 200;
/** The bounds of the pause after a round in which all nodes were tried. */
const PAUSE = { minMs: 25, maxMs: 500 };
/** The longest pause while an attempt is open. An election takes only about 300 ms. */
const MAX_SEARCH_PAUSE_MS = 100;
/** The first rounds of a small request pause for only one tick: an election may be about to end. */
const QUICK = { rounds: 10, maxBytes: 64 * 1024 };

/** Errors of a node that responds but is not the leader. */
const aboutLeader = new Set(["QUORATE_NO_LEADER", "QUORATE_NOT_LEADER", "QUORATE_CLOSED"]);
/** Errors of an overloaded node. The call pauses, because no other node could take it. */
const overloaded = new Set(["QUORATE_BUSY", "QUORATE_RATE_LIMITED", "QUORATE_STORAGE_FULL"]);

export class PendingCall {
  /** Rejects with the final error of a node, or with an error that describes all attempts. */
  readonly result: Promise<CallResult>;
  readonly startedAtMs: number;
  readonly deadlineMs: number;
  /** When the client's timer must call `wake`. */
  wakeAtMs: number;
  /** The key of this call in `ClientCalls`. */
  number = 0;
  /** True if the call has a result or an error. */
  isOver = false;
  /** The prerequisite whose result this call needs before it can be sent. */
  waitsFor: PendingCall | undefined;
  /** Only commands have an identity. */
  identity: CommandIdentity | undefined;
  readonly #calls: ClientCalls;
  readonly #endpoints: Endpoints;
  readonly #kind: CallKind;
  readonly #signal: AbortSignal | undefined;
  #resolve: ((result: CallResult) => void) | undefined;
  #reject: ((error: unknown) => void) | undefined;
  /** Undefined before `send`, and while the command waits for a new identity. */
  #request: EncodedRequest | undefined;
  /** The attempts under the current identity. */
  readonly #attempts: Attempts<Attempt>;
  /** The endpoints that have failed in this round. Created at the first failure. */
  #failed: Set<string> | undefined;
  /** The last error of each endpoint. */
  #errors: Map<string, QuorateError> | undefined;
  #attemptCount = 0;
  #rounds = 0;
  /** Set if a node has interrupted this query, which must then block no further node. */
  #interruption: QuorateError | undefined;
  #quickRounds = 0;
  /** The latest time at which the call had certainly not taken effect. */
  #withoutEffectAtMs = 0;

  constructor(calls: ClientCalls, kind: CallKind, { timeoutMs, signal }: CallBounds) {
    this.#calls = calls;
    this.#endpoints = kind.endpoints ?? calls.endpoints;
    this.#kind = kind;
    this.#attempts = new Attempts(kind.isRetry);
    this.#signal = signal;
    this.startedAtMs = calls.clock.now();
    this.deadlineMs = this.startedAtMs + timeoutMs;
    this.wakeAtMs = this.deadlineMs;
    this.result = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    calls.add(this);
    if (signal?.aborted === true) this.handleEvent();
    else if (!this.isOver) signal?.addEventListener("abort", this);
  }

  /** Starts the first attempt, and returns `result`. Call it once for each identity. */
  send(request: ClientRequest): Promise<CallResult> {
    const { name, needsLeader } = this.#kind;
    this.#request = encodeRequest(request);
    const sizeBytes = this.#request.content.length;
    if (sizeBytes > maxContentBytes) this.end(tooLarge(name, sizeBytes));
    if (this.isOver) return this.result;
    if (needsLeader && sizeBytes <= QUICK.maxBytes) this.#quickRounds = QUICK.rounds;
    const first = this.#endpoints.first(needsLeader);
    // Reading the clock is costly, so a call that has not waited uses its start time.
    const hasWaited = this.waitsFor !== undefined || this.#attemptCount > 0;
    this.#ask(first, hasWaited ? undefined : this.startedAtMs);
    this.waitsFor = undefined;
    // Spread the queries that any node can serve over all nodes.
    if (!needsLeader) this.#endpoints.putLast(first);
    return this.result;
  }

  /** The time until the call gives up, in ms. */
  get leftMs(): number {
    return this.deadlineMs - this.#calls.clock.now();
  }

  /** Ends the call at its deadline. Before that, starts the next attempt. */
  wake(nowMs: number): void {
    // The prerequisite has ended, and is about to continue or end this call.
    if (this.waitsFor?.isOver === true) return;
    if (nowMs >= this.deadlineMs) {
      const waiting = this.waitsFor ?? this;
      this.end(waiting.#timeoutError(nowMs));
      return;
    }
    this.wakeAtMs = this.deadlineMs;
    if (this.#request === undefined) {
      this.identity?.send();
    } else if (this.#mayAskAgain && !this.#isTooLateForRound(nowMs)) {
      this.#askNext({ isHedge: this.#attempts.open.length > 0 });
    }
  }

  /** Sends the call to the new leader, without waiting for its open attempts. */
  onNewLeader(): void {
    const leader = this.#endpoints.first(true);
    if (this.#kind.needsLeader && this.#mayAskAgain && !this.#isOpenAt(leader)) this.#ask(leader);
  }

  /**
   * Handles the abort of the signal. The call is its own listener, which saves a closure per call.
   */
  handleEvent(): void {
    this.#cancel("QUORATE_ABORTED", this.#signal?.reason);
  }

  /** Ends the call because its client was closed, or has reached another cluster. */
  onClientClosed(): void {
    const { failure } = this.#calls;
    if (failure === undefined) this.#cancel("QUORATE_CLOSED");
    else this.end(failure);
  }

  #cancel(code: "QUORATE_ABORTED" | "QUORATE_CLOSED", cause?: unknown): void {
    const reason = code === "QUORATE_CLOSED" ? "ended: the client is closed" : "aborted";
    const message = `${this.#kind.name} was ${reason}`;
    const outcome = this.#isOutcomeUnknown ? "unknown" : "none";
    const hint = this.#isOutcomeUnknown
      ? "it may still take effect: read back before you retry it"
      : "it has no effect";
    this.end(new QuorateError({ code, message, hint, outcome, cause }));
  }

  /** Ends the call without a result. The record of the attempts decides the error's outcome. */
  end(cause: unknown): void {
    if (this.isOver) return;
    const outcome = this.#isOutcomeUnknown ? "unknown" : "none";
    this.#release();
    this.#reject?.(isQuorateError(cause) ? withOutcome(cause, outcome) : cause);
  }

  /** Handles a response. An encoded error, such as a redirect, continues in `onFailure`. */
  onResponse(attempt: Attempt, response: Uint8Array, clusterId: string | undefined): void {
    if (this.isOver) return;
    let result: CallResult;
    try {
      result = decodeResult(response);
    } catch (error) {
      this.onFailure(attempt, asFailure(error, attempt));
      return;
    }
    try {
      this.#checkCluster(clusterId, attempt.endpoint);
    } catch (error) {
      // The attempt stays in doubt, because some cluster has run it.
      this.#continueAfter(attempt, asFailure(error, attempt));
      return;
    }
    // Only Quorate's own rejections have a message. A rejection by the user's command is final,
    // even if it has one of the codes below.
    const rejection =
      result.type === "rejected" && result.message !== undefined ? errorOf(result) : undefined;
    // The leader does not record these rejections, so an earlier attempt may still take effect.
    if (rejection !== undefined && overloaded.has(rejection.code)) {
      this.onFailure(attempt, rejection);
      return;
    }
    this.#calls.onResult(result, this.#kind.effect === "once");
    if (this.#kind.needsLeader && this.#endpoints.first(true) !== attempt.endpoint) {
      this.#endpoints.leader = attempt.endpoint;
      this.#calls.hasNewLeader = true;
    }
    if (rejection?.code === "QUORATE_SESSION_UNKNOWN") {
      this.#onSessionEnded(attempt, rejection);
      return;
    }
    const isDiscarded = rejection?.code === "QUORATE_RESULT_DISCARDED";
    if (isDiscarded && this.#retriesLateKey(attempt, result, rejection)) return;
    // This leader's release lacks the command, but a later leader may have it. The rejection is
    // recorded under the current identity, so the retry needs a new identity.
    if (rejection !== undefined && dependsOnRelease(result) && this.identity?.canRenew) {
      this.#renewAfterPause(attempt, rejection);
      return;
    }
    this.#release();
    this.#resolve?.(result);
  }

  onLost(attempt: Attempt, error: QuorateError): void {
    this.#attempts.onLost(attempt, error);
    this.#continueAfter(attempt, error);
  }

  onFailure(attempt: Attempt, error: QuorateError): void {
    this.#attempts.onFailure(attempt, error);
    this.#continueAfter(attempt, error);
  }

  /** Ends the call if the error is final. Otherwise pauses, or tries another node. */
  #continueAfter({ endpoint }: Attempt, error: QuorateError): void {
    if (this.isOver) return;
    this.#failed ??= new Set();
    this.#failed.add(endpoint);
    this.#errors ??= new Map();
    this.#errors.set(endpoint, error);
    if (error.code === "QUORATE_CLUSTER_CHANGED") this.#calls.onClusterChanged(error, endpoint);
    if (error.code === "QUORATE_POISON_COMMAND") this.#interruption = error;
    // The first attempt has no time limit, and may still get a response.
    if (this.#interruption !== undefined && this.#attempts.open.length > 0) return;
    if (this.#interruption !== undefined || this.#isFinal(error)) {
      this.end(this.#interruption ?? error);
      return;
    }
    if (overloaded.has(error.code)) {
      this.#quickRounds = 0;
      this.#pause();
      return;
    }
    // Another call may have found a newer leader meanwhile.
    if (this.#endpoints.leader === endpoint) this.#endpoints.leader = undefined;
    if (error.code === "QUORATE_UNREACHABLE") this.#endpoints.putLast(endpoint);
    const leader = leaderIn(error, endpoint);
    if (leader !== undefined && !this.#hasTried(leader)) this.#ask(leader);
    else this.#askNext({ isHedge: false });
  }

  /** True if an attempt without a response may have taken effect. */
  get #isOutcomeUnknown(): boolean {
    return this.#kind.effect !== "none" && this.#attempts.outcome !== "none";
  }

  /** False if another attempt could take effect in addition to an open attempt, or do harm. */
  get #mayAskAgain(): boolean {
    if (this.#interruption !== undefined) return false;
    return this.#kind.effect !== "each time" || this.#attempts.open.length === 0;
  }

  /**
   * True shortly before the deadline of a command that has certainly had no effect. An attempt that
   * is open at the deadline would turn that certain failure into an unknown outcome.
   */
  #isTooLateForRound(nowMs: number): boolean {
    if (this.#kind.effect === "none" || this.#isOutcomeUnknown) return false;
    const reserveMs = Math.min(HEDGE_MS, (this.deadlineMs - this.startedAtMs) / 4);
    return nowMs > this.deadlineMs - reserveMs;
  }

  #isOpenAt(endpoint: string): boolean {
    return this.#attempts.open.some((attempt) => attempt.endpoint === endpoint);
  }

  #hasTried(endpoint: string): boolean {
    return this.#isOpenAt(endpoint) || this.#failed?.has(endpoint) === true;
  }

  /** Returns true if a retry would fail in the same way, or could take effect a second time. */
  #isFinal(error: QuorateError): boolean {
    if (!error.retryable) return true;
    return this.#kind.effect === "each time" && (this.#isOutcomeUnknown || isSpecificError(error));
  }

  /** Returns true if the call continues after the leader has found it too late for its key. */
  #retriesLateKey(attempt: Attempt, result: CallResult, rejection: QuorateError): boolean {
    const { start, hasRandomKey } = this.identity ?? {};
    if (start === undefined) return false;
    this.#attempts.ruleOut(attempt);
    if (start.correctBy(result)) {
      this.#calls.seenElapsedMs = Math.max(this.#calls.seenElapsedMs, start.beganMs);
      this.#ask(attempt.endpoint);
      return true;
    }
    const mayRenew = hasRandomKey === true && !this.#isOutcomeUnknown;
    if (mayRenew) this.#renewAfterPause(attempt, rejection);
    return mayRenew;
  }

  #onSessionEnded(attempt: Attempt, error: QuorateError): void {
    this.#attempts.ruleOut(attempt);
    this.identity?.release(true);
    // If an earlier attempt took effect, its result was discarded with the session.
    if (this.#isOutcomeUnknown || this.identity === undefined) this.end(error);
    else this.#renewAfterPause(attempt, error);
  }

  /**
   * Retries under a new identity. No attempt under the current identity may be able to take effect.
   */
  #renewAfterPause({ endpoint }: Attempt, rejection: QuorateError): void {
    this.#discardAttempts();
    this.identity?.release(false);
    this.#request = undefined;
    this.#failed = undefined;
    this.#errors = new Map([[endpoint, rejection]]);
    const waitMs = backoffMs(this.#rounds, { ...PAUSE, random: this.#calls.random });
    this.#rounds += 1;
    // An attempt that is open at the deadline would turn a certain rejection into an unknown
    // outcome.
    if (waitMs + HEDGE_MS >= this.leftMs) this.end(rejection);
    else this.#wakeIn(waitMs);
  }

  /** Starts an attempt, unless a retry is no longer safe: see `CommandIdentity.retryWithinMs`. */
  #ask(endpoint: string, nowMs = this.#calls.clock.now()): void {
    if (this.#request === undefined) return;
    if (!this.#isOutcomeUnknown) this.#withoutEffectAtMs = nowMs;
    if (nowMs - this.#withoutEffectAtMs > (this.identity?.retryWithinMs ?? Infinity)) {
      if (this.#attempts.open.length === 0) this.end(this.#timeoutError(nowMs));
      return;
    }
    const updated = this.identity?.updatedRequest?.();
    if (updated !== undefined) this.#request = encodeRequest(updated);
    const request = this.#markedIfRetry(this.#request);
    const attempt = new Attempt(this, endpoint);
    this.#attemptCount += 1;
    this.#attempts.begin(attempt);
    this.#wakeIn(HEDGE_MS + Math.floor(request.content.length / 1024), nowMs);
    try {
      attempt.sent = this.#calls.send(endpoint, request, attempt);
    } catch (error) {
      // The platform has no sockets.
      this.#attempts.ruleOut(attempt);
      this.end(error);
    }
  }

  /**
   * A command or query may have crashed or blocked a node that did not respond. The mark makes the
   * next node run it under a time limit.
   */
  #markedIfRetry(request: EncodedRequest): EncodedRequest {
    const { history } = this.#attempts;
    if (!history.isRetry) return request;
    if (this.identity === undefined) return markReadAsRetry(request);
    const content = markRetry(request.content, history);
    return { kind: request.kind, content };
  }

  /** Tries the next node. `isHedge` is true if an open attempt may still get a response. */
  #askNext({ isHedge }: { readonly isHedge: boolean }): void {
    const { needsLeader } = this.#kind;
    const first = this.#endpoints.first(needsLeader);
    if (!this.#hasTried(first)) {
      this.#ask(first);
      return;
    }
    const next = this.#endpoints.order.find((endpoint) => !this.#hasTried(endpoint));
    if (next === undefined) {
      this.#pause();
      return;
    }
    // If every call to a hanging leader searched for its successor, the calls would flood the other
    // nodes. So only a few search, and the first that finds the leader wakes the rest.
    if (isHedge && needsLeader && !this.#calls.maySearch()) {
      this.#wakeIn(MAX_SEARCH_PAUSE_MS);
      return;
    }
    this.#ask(next);
  }

  /** Ends a round, because all nodes were tried or the leader is overloaded. */
  #pause(): void {
    this.#failed = undefined;
    if (this.#quickRounds > 0 && this.#calls.maySearch()) {
      this.#quickRounds -= 1;
      this.#wakeIn(0);
      return;
    }
    const maxMs = this.#attempts.open.length > 0 ? MAX_SEARCH_PAUSE_MS : PAUSE.maxMs;
    this.#wakeIn(backoffMs(this.#rounds, { ...PAUSE, maxMs, random: this.#calls.random }));
    this.#rounds += 1;
  }

  #wakeIn(ms: number, nowMs = this.#calls.clock.now()): void {
    this.wakeAtMs = Math.min(nowMs + ms, this.deadlineMs);
  }

  #release(): void {
    this.isOver = true;
    this.#discardAttempts();
    this.#signal?.removeEventListener("abort", this);
    this.#calls.remove(this);
    this.identity?.release(false);
  }

  #discardAttempts(): void {
    for (const { sent } of this.#attempts.open) sent?.discard();
    this.#attempts.reset();
  }

  /** Throws for a result that is not from the client's cluster. */
  #checkCluster(clusterId: string | undefined, endpoint: string): void {
    const { needsLeader, isForAnyCluster = false } = this.#kind;
    if (isForAnyCluster) return;
    // A leader always has a cluster id. If a proxy removes it, the client cannot detect a replaced
    // cluster.
    if (needsLeader && (clusterId ?? this.#calls.clusterId) === undefined) {
      throw missingClusterId(endpoint);
    }
    this.#calls.checkCluster(clusterId, endpoint);
  }

  /** Returns the error that describes all attempts. */
  #timeoutError(nowMs: number): QuorateError {
    const errors = [...(this.#errors?.values() ?? [])];
    const silent = this.#attempts.open.map(({ endpoint }) => `${endpoint} has not responded yet`);
    const reasons = [...errors.map((error) => error.message), ...silent].join("; ");
    const effort = `${Math.round(nowMs - this.startedAtMs)} ms and ${this.#attemptCount} attempts`;
    const message = `${this.#kind.name} had no result within ${effort}: ${reasons}`;
    const fields = { message, details: { attempts: this.#attemptCount }, cause: errors.at(-1) };
    const hint = "read back before you retry it, or give it an idempotency key";
    if (this.#isOutcomeUnknown) {
      return new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", hint, ...fields });
    }
    // The usual hint would advise a retry, which cannot succeed at these endpoints.
    const areAllRemoved = errors.every(({ details }) => details["isRemoved"] === true);
    const remedy = areAllRemoved ? errors[0]?.hint : undefined;
    const code = errors.some((error) => aboutLeader.has(error.code))
      ? "QUORATE_NO_LEADER"
      : "QUORATE_UNREACHABLE";
    return errors.find(isSpecificError) ?? new QuorateError({ code, hint: remedy, ...fields });
  }
}

/** One request to one node. */
class Attempt implements Receiver {
  readonly endpoint: string;
  sent: Sent | undefined;
  readonly #call: PendingCall;

  constructor(call: PendingCall, endpoint: string) {
    this.#call = call;
    this.endpoint = endpoint;
  }

  onResponse(response: Uint8Array, clusterId: string | undefined): void {
    this.#call.onResponse(this, response, clusterId);
  }

  onLost(error: QuorateError): void {
    this.#call.onLost(this, error);
  }
}

function asFailure(error: unknown, { endpoint }: Attempt): QuorateError {
  return isQuorateError(error) ? error : unreadableResponse(endpoint, error);
}

/**
 * Returns true if an error says more than that a node or the leader is missing, for example that a
 * limit was reached.
 */
function isSpecificError({ code }: QuorateError): boolean {
  return code !== "QUORATE_UNREACHABLE" && !aboutLeader.has(code);
}

/** Returns the endpoint of the leader that an error names, with the protocol of `asked`. */
function leaderIn({ code, details }: QuorateError, asked: string): string | undefined {
  if (code !== "QUORATE_NOT_LEADER") return undefined;
  const address = details["address"];
  if (typeof address !== "string") return undefined;
  const url = URL.parse(`${new URL(asked).protocol}//${address}`);
  return url === null ? undefined : baseOf(url);
}
