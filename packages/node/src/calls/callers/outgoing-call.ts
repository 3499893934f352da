// Tracks a call made by this node across all of its attempts, since together they determine the
// `outcome` reported if the call fails. The retry policy lives in own-calls.ts.

import { type Outcome, QuorateError } from "@quorate/contracts";
import { aborted, copyError } from "@quorate/contracts/internal";
import { outcomeUnknown } from "@quorate/raft/internal";
import { Attempts, type CallerSession, type CallStart } from "@quorate/state/internal";
import type { CallRequest, CallResult, RequestId, Request } from "@quorate/state/protocol";
import type { Destination, EncodedResult } from "../submission.ts";
import type { ForwardedSubmission } from "./forwarding.ts";
import { FIRST_ATTEMPT_MS, FIRST_CLIENT_ATTEMPT_MS, MAX_ATTEMPT_MS } from "../../retry.ts";
import type { Wakeable } from "./shared-timer.ts";

/** A request that hasn't been assigned a session and sequence number yet. */
export type Task =
  | Omit<CallRequest, "requestId">
  | { readonly type: "openSession" }
  | { readonly type: "keepSession" };

/** The callbacks through which `OwnCalls` decides what happens to a call next. */
export type CallOwner = {
  /** True if the calls are made on behalf of this node's clients. */
  readonly isForClients?: boolean;
  send(call: OutgoingCall): void;
  onResult(call: OutgoingCall, result: EncodedResult, request: Request): void;
  onFailure(call: OutgoingCall, error: QuorateError): void;
  onDeadline(call: OutgoingCall): void;
  /** Called before `onEnd` if one of the call's attempts may still be queued on a leader. */
  onGivenUp(call: OutgoingCall): void;
  onEnd(call: OutgoingCall, error: QuorateError | undefined): void;
};

/**
 * Called when a call is about to time out after `timeoutMs`. Returns a new deadline on the node's
 * clock, which is ignored if it has already passed.
 */
export type ExtendTimeout = (timeoutMs: number) => number;

/** The start time of a call that has an idempotency key. See `CallStart`. */
export type KeyStart = Pick<CallStart, "beganMs" | "correctBy">;

export class OutgoingCall implements Wakeable {
  readonly task: Task;
  readonly promise: Promise<CallResult>;
  readonly startMs: number;
  deadlineMs: number;
  extendTimeout: ExtendTimeout | undefined;
  wakeAtMs: number;
  /** Identifies this call in the owner's `SharedTimer`. */
  key = 0;
  isOver = false;
  session: CallerSession | undefined;
  requestId: RequestId | undefined;
  /** Only set for calls that have an idempotency key. */
  start: KeyStart | undefined;
  /** For a call made on behalf of a client, returns true once that client has stopped waiting. */
  hasLeft: (() => boolean) | undefined;
  /** The number of failed attempts. */
  failures = 0;
  lastError: QuorateError | undefined;
  /**
   * Attempts made with the current sequence number. Attempts with earlier numbers are known to have
   * had no effect.
   */
  readonly attempts: Attempts<Attempt>;
  readonly #owner: CallOwner;
  readonly #resolve: (result: CallResult) => void;
  readonly #reject: (error: unknown) => void;
  readonly #signal: AbortSignal | undefined;
  /**
   * The latest attempt, unless it was withdrawn. Failures of older attempts don't trigger a retry
   * or end the call.
   */
  #current: Attempt | undefined;
  #attemptMs: number;

  constructor(
    task: Task,
    owner: CallOwner,
    bounds: { startMs: number; timeoutMs: number; signal: AbortSignal | undefined },
  ) {
    const { promise, resolve, reject } = Promise.withResolvers<CallResult>();
    this.task = task;
    this.attempts = new Attempts(task.type === "call" && task.isRetry);
    this.promise = promise;
    this.startMs = bounds.startMs;
    this.deadlineMs = bounds.startMs + bounds.timeoutMs;
    this.wakeAtMs = this.deadlineMs;
    this.#owner = owner;
    this.#attemptMs = owner.isForClients ? FIRST_CLIENT_ATTEMPT_MS : FIRST_ATTEMPT_MS;
    this.#resolve = resolve;
    this.#reject = reject;
    this.#signal = bounds.signal;
    this.#signal?.addEventListener("abort", this);
  }

  /** Withdraws the latest attempt if it's still queued, and returns the call's outcome so far. */
  withdraw(): Outcome {
    const attempt = this.#current;
    this.#current = undefined;
    if (attempt?.destination.withdraw(attempt) === true) this.attempts.ruleOut(attempt);
    // Session requests don't modify any data, so their outcome is always "none".
    return this.task.type === "call" ? this.attempts.outcome : "none";
  }

  /** Starts a new attempt, which may complete synchronously. */
  submitTo(destination: Destination<ForwardedSubmission>, request: Request): void {
    // The node owns the session even when the calls are for clients, so it can use a reserved slot.
    const isFromNode = request.type !== "call" || this.#owner.isForClients !== true;
    const timeoutMs = this.#attemptMs;
    const attempt = new Attempt(this, { destination, request, isFromNode, timeoutMs });
    this.attempts.begin(attempt);
    this.#current = attempt;
    this.wakeAtMs = this.deadlineMs;
    destination.submit(attempt);
  }

  /**
   * Releases the call's sequence number. If the call is going to be retried, this is only safe when
   * no attempt with the old number can still take effect. Otherwise the call could be applied
   * twice.
   */
  dropNumber(): void {
    if (this.requestId !== undefined) this.session?.settle(this.requestId.sequence);
    this.session = undefined;
    this.requestId = undefined;
    this.#current = undefined;
    this.attempts.reset();
  }

  isCurrent(attempt: Attempt): boolean {
    return this.#current === attempt;
  }

  /**
   * Once an attempt has a result, its outcome is no longer in doubt: the result either completes
   * the call or is a rejection that had no effect.
   */
  onResult(attempt: Attempt, result: EncodedResult): void {
    if (!this.attempts.open.includes(attempt)) return;
    this.attempts.ruleOut(attempt);
    this.#owner.onResult(this, result, attempt.request);
  }

  onFailure(attempt: Attempt, error: QuorateError): void {
    this.attempts.onFailure(attempt, error);
    if (this.isCurrent(attempt)) this.#owner.onFailure(this, error);
  }

  onNoResponse(attempt: Attempt, error: QuorateError): void {
    this.attempts.onLost(attempt, error);
    // The leader may just be slow rather than down, so give the next attempt a longer timeout.
    this.#attemptMs = Math.min(2 * this.#attemptMs, MAX_ATTEMPT_MS);
    if (this.isCurrent(attempt)) this.#owner.onFailure(this, error);
  }

  wake(nowMs: number): void {
    if (nowMs < this.deadlineMs) {
      this.#owner.send(this);
      return;
    }
    const laterMs = this.extendTimeout?.(this.deadlineMs - this.startMs) ?? nowMs;
    if (laterMs <= nowMs) {
      this.#owner.onDeadline(this);
      return;
    }
    this.deadlineMs = laterMs;
    this.wakeAtMs = laterMs;
    const isInFlight = this.attempts.open.some((attempt) => this.isCurrent(attempt));
    if (!isInFlight) this.#owner.send(this);
  }

  /**
   * Handles the signal's abort event. Using the call itself as the listener avoids allocating a
   * closure.
   */
  handleEvent(): void {
    this.reject(aborted(this.#signal?.reason, this.withdraw()));
  }

  resolve(result: CallResult): void {
    if (this.#end(undefined)) this.#resolve(result);
  }

  /** Rejects the call with `cause`, adjusting its outcome to account for all of the attempts. */
  reject(cause: QuorateError): void {
    const error = withOutcome(cause, this.withdraw());
    if (this.#end(error)) this.#reject(error);
  }

  /** Cleans up after the call. Returns false if it had already ended. */
  #end(error: QuorateError | undefined): boolean {
    if (this.isOver) return false;
    this.isOver = true;
    this.#signal?.removeEventListener("abort", this);
    if (error?.outcome === "unknown") this.#owner.onGivenUp(this);
    this.dropNumber();
    this.#owner.onEnd(this, error);
    return true;
  }
}

/** A single submission of a call to the leader, which may be this node or a remote one. */
class Attempt implements ForwardedSubmission {
  readonly request: Request;
  readonly isFromNode: boolean;
  readonly timeoutMs: number;
  readonly destination: Destination<ForwardedSubmission>;
  readonly #call: OutgoingCall;

  constructor(
    call: OutgoingCall,
    parts: Pick<Attempt, "destination" | "request" | "isFromNode" | "timeoutMs">,
  ) {
    this.destination = parts.destination;
    this.#call = call;
    this.request = parts.request;
    this.isFromNode = parts.isFromNode;
    this.timeoutMs = parts.timeoutMs;
  }

  get isCancelled(): boolean {
    return !this.#call.isCurrent(this) || this.#call.hasLeft?.() === true;
  }

  onDropped(): void {
    if (this.#call.isCurrent(this)) this.#call.onFailure(this, aborted(undefined, "none"));
  }

  onResult(result: EncodedResult): void {
    this.#call.onResult(this, result);
  }

  onFailure(error: QuorateError): void {
    this.#call.onFailure(this, error);
  }

  onNoResponse(error: QuorateError): void {
    this.#call.onNoResponse(this, error);
  }
}

function withOutcome(cause: QuorateError, outcome: Outcome): QuorateError {
  if (cause.outcome === outcome) return cause;
  if (cause.code === "QUORATE_PROPOSAL_TIMEOUT") {
    const message = "no leader responded in time; the call had no effect";
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause });
  }
  if (outcome === "unknown" && cause.retryable) return outcomeUnknown(cause.message);
  return copyError(cause, { outcome, cause });
}
