// One call of this member, with all of its attempts. It tracks whether any attempt may have taken
// effect, which decides the `outcome` of its error. member-calls.ts decides when to repeat it.

import { type Outcome, QuorateError } from "@quorate/contracts";
import {
  type CallerSession,
  type CallRequest,
  type CallResult,
  type NumberedCall,
  type Request,
  survivalsAfter,
} from "@quorate/state/internal";
import { aborted, outcomeUnknown } from "../../errors.ts";
import { FIRST_ATTEMPT_MS, MAX_ATTEMPT_MS } from "../../raft/repeat.ts";
import type { EncodedResult } from "../submission.ts";
import type { ForwardedSubmission } from "./forwarding.ts";
import type { Wakeable } from "./shared-timer.ts";

/** The request of a call, before it has a session and a number. */
export type Task =
  | Omit<CallRequest, "numbered">
  | { readonly type: "openSession" }
  | { readonly type: "keepSession" };

/** The part of `MemberCalls` that decides how a call continues. */
export type CallOwner = {
  send(call: OutgoingCall): void;
  onResult(call: OutgoingCall, result: EncodedResult, request: Request): void;
  onFailure(call: OutgoingCall, error: QuorateError): void;
  onDeadline(call: OutgoingCall): void;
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
  numbered: NumberedCall | undefined;
  /** The number of failed attempts. */
  failures = 0;
  lastError: QuorateError | undefined;
  /** See `CallName.survivals`. */
  survivals = 0;
  readonly #owner: CallOwner;
  readonly #resolve: (result: CallResult) => void;
  readonly #reject: (error: unknown) => void;
  readonly #signal: AbortSignal | undefined;
  /** The attempts under the current number. Attempts under an earlier number have no effect. */
  #attempts: readonly Attempt[] = [];
  #attemptMs = FIRST_ATTEMPT_MS;

  constructor(
    task: Task,
    owner: CallOwner,
    bounds: { startMs: number; timeoutMs: number; signal: AbortSignal | undefined },
  ) {
    const { promise, resolve, reject } = Promise.withResolvers<CallResult>();
    this.task = task;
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

  /** `unknown` if an attempt may have taken effect, or may still do so. */
  get outcome(): Outcome {
    const mayHaveEffect =
      this.task.type === "call" && this.#attempts.some((each) => each.mayHaveEffect);
    return mayHaveEffect ? "unknown" : "none";
  }

  /**
   * True if an attempt may have stopped a leader, or cost it the leadership. See leader/retries.ts.
   */
  get isRetry(): boolean {
    const wasDropped = this.lastError?.code === "QUORATE_PROPOSAL_DROPPED";
    return wasDropped || this.#attempts.some(({ mayHaveEffect }) => mayHaveEffect);
  }

  /** The number of attempts that have no answer, although a leader may have run them. */
  get lostAttempts(): number {
    return this.#attempts.filter((each) => each.mayHaveEffect && !each.isAnswered).length;
  }

  newAttempt(request: Request): Attempt {
    const attempt = new Attempt(this, request, this.#attemptMs);
    // Forget the attempts that have ended without an effect.
    const relevant = this.#attempts.filter((each) => each.mayHaveEffect || !each.isAnswered);
    this.#attempts = relevant.length === 0 ? [attempt] : [...relevant, attempt];
    this.wakeAtMs = this.deadlineMs;
    return attempt;
  }

  /**
   * Releases the sequence number. Before a further attempt, call this only if no attempt under that
   * number can take effect. Otherwise the call could take effect twice.
   */
  dropNumber(): void {
    if (this.numbered !== undefined) this.session?.settle(this.numbered.sequence);
    this.session = undefined;
    this.numbered = undefined;
    this.#attempts = [];
  }

  isCurrent(attempt: Attempt): boolean {
    return !this.isOver && this.#attempts.at(-1) === attempt;
  }

  onResult(attempt: Attempt, result: EncodedResult): void {
    if (!this.isOver && this.#attempts.includes(attempt)) {
      this.#owner.onResult(this, result, attempt.request);
    }
  }

  onFailure(attempt: Attempt, error: QuorateError): void {
    this.survivals = survivalsAfter(error, this.survivals);
    // The leader may be slow and not lost, so the next attempt waits longer for its response.
    if (!attempt.isAnswered) this.#attemptMs = Math.min(2 * this.#attemptMs, MAX_ATTEMPT_MS);
    if (this.isCurrent(attempt)) this.#owner.onFailure(this, error);
  }

  wake(nowMs: number): void {
    if (nowMs >= this.deadlineMs) this.#owner.onDeadline(this);
    else this.#owner.send(this);
  }

  /** Handles the abort of the signal. The call is its own listener, which saves an allocation. */
  handleEvent(): void {
    this.reject(aborted(this.#signal?.reason, this.outcome));
  }

  resolve(result: CallResult): void {
    if (this.#end(undefined)) this.#resolve(result);
  }

  /** Rejects with `cause`, corrected to the combined outcome of all attempts. */
  reject(cause: QuorateError): void {
    const error = withOutcome(cause, this.outcome);
    if (this.#end(error)) this.#reject(error);
  }

  /** Returns false if the call has already ended. */
  #end(error: QuorateError | undefined): boolean {
    if (this.isOver) return false;
    this.isOver = true;
    this.#signal?.removeEventListener("abort", this);
    this.dropNumber();
    this.#owner.onEnd(this, error);
    return true;
  }
}

/** One submission of a call, to the local leader or to a remote leader. */
class Attempt implements ForwardedSubmission {
  readonly request: Request;
  readonly isOfMember = true;
  readonly timeoutMs: number;
  mayHaveEffect = false;
  isAnswered = false;
  readonly #call: OutgoingCall;

  constructor(call: OutgoingCall, request: Request, timeoutMs: number) {
    this.#call = call;
    this.request = request;
    this.timeoutMs = timeoutMs;
  }

  get isAbandoned(): boolean {
    return !this.#call.isCurrent(this);
  }

  onRun(): void {
    this.mayHaveEffect = true;
  }

  /** A result removes the doubt: either it ends the call, or it is a refusal without effect. */
  onResult(result: EncodedResult): void {
    this.isAnswered = true;
    this.mayHaveEffect = false;
    this.#call.onResult(this, result);
  }

  onFailure(error: QuorateError): void {
    this.isAnswered = true;
    this.onUnanswered(error);
  }

  onUnanswered(error: QuorateError): void {
    this.mayHaveEffect = error.outcome === "unknown";
    this.#call.onFailure(this, error);
  }
}

function withOutcome(cause: QuorateError, outcome: Outcome): QuorateError {
  if (cause.outcome === outcome) return cause;
  if (cause.code === "QUORATE_PROPOSAL_TIMEOUT") {
    const message = "no leader answered in time; the call has no effect";
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, cause });
  }
  if (outcome === "unknown" && cause.retryable) return outcomeUnknown(cause.message);
  const { code, message, hint, retryable, details } = cause;
  return new QuorateError({ code, message, hint, retryable, outcome, details, cause });
}
