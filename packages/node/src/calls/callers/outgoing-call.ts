// One call of this node. The record of its attempts decides the `outcome` of its error.
// own-calls.ts decides when to retry it.

import { type Outcome, QuorateError } from "@quorate/contracts";
import { aborted, copyError } from "@quorate/contracts/internal";
import { outcomeUnknown } from "@quorate/raft/internal";
import { Attempts, type CallerSession, type CallStart } from "@quorate/state/internal";
import type { CallRequest, CallResult, RequestId, Request } from "@quorate/state/protocol";
import type { Destination, EncodedResult } from "../submission.ts";
import type { ForwardedSubmission } from "./forwarding.ts";
import { FIRST_ATTEMPT_MS, MAX_ATTEMPT_MS } from "../../retry.ts";
import type { Wakeable } from "./shared-timer.ts";

/** The request of a call, before it has a session and a number. */
export type Task =
  | Omit<CallRequest, "requestId">
  | { readonly type: "openSession" }
  | { readonly type: "keepSession" };

/** The part of `OwnCalls` that decides how a call continues. */
export type CallOwner = {
  send(call: OutgoingCall): void;
  onResult(call: OutgoingCall, result: EncodedResult, request: Request): void;
  onFailure(call: OutgoingCall, error: QuorateError): void;
  onDeadline(call: OutgoingCall): void;
  /** Called before `onEnd` if an attempt may still wait on a leader. */
  onGivenUp(call: OutgoingCall): void;
  onEnd(call: OutgoingCall, error: QuorateError | undefined): void;
};

export class OutgoingCall implements Wakeable {
  readonly task: Task;
  readonly promise: Promise<CallResult>;
  readonly startMs: number;
  readonly deadlineMs: number;
  wakeAtMs: number;
  /** The key of this call in the owner's `SharedTimer`. */
  key = 0;
  isOver = false;
  session: CallerSession | undefined;
  requestId: RequestId | undefined;
  /** Only a call with an idempotency key has it. */
  start: CallStart | undefined;
  /** The number of failed attempts. */
  failures = 0;
  lastError: QuorateError | undefined;
  /** The attempts under the current number. Attempts under an earlier number have no effect. */
  readonly attempts: Attempts<Attempt>;
  readonly #owner: CallOwner;
  readonly #resolve: (result: CallResult) => void;
  readonly #reject: (error: unknown) => void;
  readonly #signal: AbortSignal | undefined;
  /** The latest attempt, until it is withdrawn. Only its failure decides the next step. */
  #current: Attempt | undefined;
  #attemptMs = FIRST_ATTEMPT_MS;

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
    this.#resolve = resolve;
    this.#reject = reject;
    this.#signal = bounds.signal;
    this.#signal?.addEventListener("abort", this);
  }

  /** Takes the latest attempt back if it still waits in a queue. Returns the call's outcome. */
  withdraw(): Outcome {
    const attempt = this.#current;
    this.#current = undefined;
    if (attempt?.destination.withdraw(attempt) === true) this.attempts.ruleOut(attempt);
    // A request about a session changes no data.
    return this.task.type === "call" ? this.attempts.outcome : "none";
  }

  /** Makes an attempt. It may end before this method returns. */
  submitTo(destination: Destination<ForwardedSubmission>, request: Request): void {
    const attempt = new Attempt(this, { destination, request, timeoutMs: this.#attemptMs });
    this.attempts.begin(attempt);
    this.#current = attempt;
    this.wakeAtMs = this.deadlineMs;
    destination.submit(attempt);
  }

  /**
   * Releases the sequence number. Before a further attempt, call this only if no attempt under that
   * number can take effect. Otherwise the call could take effect twice.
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

  /** A result removes the doubt: either it ends the call, or it is a rejection without effect. */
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
    // The leader may be slow and not lost, so the next attempt waits longer for its response.
    this.#attemptMs = Math.min(2 * this.#attemptMs, MAX_ATTEMPT_MS);
    if (this.isCurrent(attempt)) this.#owner.onFailure(this, error);
  }

  wake(nowMs: number): void {
    if (nowMs >= this.deadlineMs) this.#owner.onDeadline(this);
    else this.#owner.send(this);
  }

  /** Handles the abort of the signal. The call is its own listener, which saves an allocation. */
  handleEvent(): void {
    this.reject(aborted(this.#signal?.reason, this.withdraw()));
  }

  resolve(result: CallResult): void {
    if (this.#end(undefined)) this.#resolve(result);
  }

  /** Rejects with `cause`, corrected to the combined outcome of all attempts. */
  reject(cause: QuorateError): void {
    const error = withOutcome(cause, this.withdraw());
    if (this.#end(error)) this.#reject(error);
  }

  /** Returns false if the call has already ended. */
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

/** One submission of a call, to the local leader or to a remote leader. */
class Attempt implements ForwardedSubmission {
  readonly request: Request;
  readonly isFromNode = true;
  readonly timeoutMs: number;
  readonly destination: Destination<ForwardedSubmission>;
  readonly #call: OutgoingCall;

  constructor(
    call: OutgoingCall,
    { destination, request, timeoutMs }: Pick<Attempt, "destination" | "request" | "timeoutMs">,
  ) {
    this.destination = destination;
    this.#call = call;
    this.request = request;
    this.timeoutMs = timeoutMs;
  }

  get isCancelled(): boolean {
    return !this.#call.isCurrent(this);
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
    const message = "no leader responded in time; the call has no effect";
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause });
  }
  if (outcome === "unknown" && cause.retryable) return outcomeUnknown(cause.message);
  return copyError(cause, { outcome, cause });
}
